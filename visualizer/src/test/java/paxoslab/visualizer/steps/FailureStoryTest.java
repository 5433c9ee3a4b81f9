package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.layout.ProofContents;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

/** Which steps a story keeps, of a run in which p1 contradicts an earlier event of p0. */
class FailureStoryTest {
  private final TraceBuilder run = new TraceBuilder("T", "test", 3);

  private int disagree(int first) {
    int second = run.after(1_000_000).chosen(1, 0, "y", NONE);
    run.finding(
        "agreement",
        second,
        1,
        "They disagree.",
        List.of(first, second),
        new Finding.Step(first, "p0 acts"),
        new Finding.Step(second, "p1 learns y"));
    return second;
  }

  private List<Integer> story() {
    Trace trace = run.build();
    return new FailureStory(trace.failure().orElseThrow(), new Timeline(trace))
        .steps().stream().map(ActionGroup::index).toList();
  }

  @Test
  void otherInstancesAndLaterEventsAreLeftOut() {
    int start = run.start(2, 0, "x");
    run.start(1, 1, "other");
    int first = run.chosen(0, 0, "x", NONE);
    int second = disagree(first);
    run.after(1_000).kill(2);

    assertThat(story()).containsExactly(start, first, second);
  }

  @Test
  void aLongRunKeepsOnlyItsEvidenceAndThePartitionBetween() {
    int first = run.chosen(0, 0, "x", NONE);
    int partition = run.after(1_000).partition("0 | 1 2");
    for (int ballot = 0; ballot < 30; ballot++) {
      run.after(1_000).send(2, 0, new AcceptArgs(0, ballot, new Value.Text("z")), NONE);
    }
    int second = disagree(first);

    assertThat(story()).containsExactly(first, partition, second);
  }

  @Test
  void replyThatIsEvidenceIsShownWithItsPhase() {
    int request = run.send(2, 0, new PrepareArgs(0, 2), NONE);
    int reply = run.reply(run.after(1_000).deliver(request), new PrepareReply(true, 2, -1, null));
    int arrival = run.after(1_000).deliverReply(reply);
    int second = disagree(reply);

    assertThat(story()).containsExactly(arrival, second);
  }

  @Test
  void evidenceInARequestToItsSenderBelongsToTheBroadcast() {
    int timer = run.timer(0, NONE);
    int own = run.send(0, 0, new PrepareArgs(0, 3), timer);
    int other = run.send(0, 1, new PrepareArgs(0, 3), timer);
    int second = disagree(own);

    assertThat(story()).containsExactly(other, second);
  }

  @Test
  void aPromiseInAnotherInstanceIsCounted() {
    int first = run.chosen(0, 0, "x", NONE);
    int request = run.after(1_000).send(0, 2, new PrepareArgs(1, 9), NONE);
    run.deliverReply(
        run.reply(run.after(1_000).deliver(request), new PrepareReply(true, 9, -1, null)));
    int second = disagree(first);
    Timeline timeline = new Timeline(run.build());
    ProofContents proof = ProofContents.of(timeline.trace().findings().getFirst(), timeline);
    assertThat(proof.omittedMessages(first)).isZero();
    assertThat(proof.omittedMessages(second)).isEqualTo(2);
  }
}
