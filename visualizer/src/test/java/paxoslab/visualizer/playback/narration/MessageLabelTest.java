package paxoslab.visualizer.playback.narration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

class MessageLabelTest {
  @Test
  void theNameOfAMessageWithSeveralValuesIsPlural() {
    RecordLabels.register("LabelTestArgs", "entry {words}");

    assertThat(label(request("a")).name()).isEqualTo("entry");
    assertThat(label(request("a", "b")).name()).isEqualTo("entries");
  }

  @Test
  void aLongLabelIsNotCutInsideANumber() {
    RecordLabels.register("LabelTestSlots", "chosen: slots 26, 27, 28, {next}");
    Value.Field next = new Value.Field("next", new Value.Scalar(2900));
    LabRequest request = new LabRequest(new Value.Struct("LabelTestSlots", List.of(next)));

    assertThat(label(request).text()).endsWith("28, …");
  }

  @Test
  void aPromiseWithTheWrongBallotIsNotLabelledAsPromisingThatBallot() {
    TraceBuilder b = new TraceBuilder("T", "test", 2);
    int got = b.deliver(b.send(0, 1, new PrepareArgs(0, 3), b.start(0, 0, "x")));
    int reply = b.reply(got, new PrepareReply(true, -1, -1, null));
    Timeline run = new Timeline(b.build());

    assertThat(run.arrows().leaving(reply).map(arrow -> MessageLabel.of(arrow, run).text()))
        .singleElement()
        .asString()
        .contains("-1")
        .doesNotContain("promise -1");
  }

  @Test
  void aReplyWithOnlyATermIsNotPositive() {
    assertThat(Replies.isPlainYes(reply("term", 3))).isFalse();
    assertThat(Replies.isPlainYes(reply("ok", true))).isTrue();
  }

  private static MessageLabel label(Record message) {
    return MessageLabel.of(message, new Timeline(new TraceBuilder("T", "test", 2).build()));
  }

  private static LabRequest request(String... words) {
    Value list = new Value.Sequence(Stream.of(words).<Value>map(Value.Text::new).toList());
    return new LabRequest(
        new Value.Struct("LabelTestArgs", List.of(new Value.Field("words", list))));
  }

  private static LabReply reply(String name, Object value) {
    Value.Field field = new Value.Field(name, new Value.Scalar(value));
    return new LabReply(new Value.Struct("LabelTestReply", List.of(field)));
  }

  @Test
  void aNumericValueNeverDirectlyFollowsItsBallot() {
    Value number = new Value.Scalar(111);
    for (Record message :
        List.of(new AcceptArgs(0, 6, number), new PrepareReply(true, 9, 6, number))) {
      assertThat(label(message).text()).containsPattern("6\\W+[a-z]+ 111");
    }
  }
}
