package paxoslab.visualizer.playback.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

class EventQueryTest {
  private final Timeline run = new Timeline(Samples.brokenPromise());

  private List<Integer> find(String text) {
    return EventQuery.parse(text, run).matches();
  }

  private List<String> captions(String text) {
    Captions captions = new Captions(run);
    return find(text).stream().map(captions::at).toList();
  }

  @Test
  void kindMatchesEventTypesAndMessageTypes() {
    assertThat(find("kind:send"))
        .isNotEmpty()
        .allMatch(i -> run.event(i) instanceof TraceEvent.Send);
    assertThat(find("kind:deliver-reply"))
        .isNotEmpty()
        .allMatch(i -> run.event(i) instanceof TraceEvent.DeliverReply);
    assertThat(captions("kind:promise kind:reply"))
        .isNotEmpty()
        .allMatch(caption -> caption.contains("promises ballot"));
    assertThat(captions("kind:accept kind:deliver"))
        .isNotEmpty()
        .allMatch(caption -> caption.contains("gets accept"));
  }

  @Test
  void kindMatchesAMessagesTypeRegardlessOfItsLabel() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/05-duel.jsonl");
    Timeline duel = new Timeline(TraceFile.open(file).trace());
    for (String kind : List.of("prepare", "accept", "choose", "promise", "accepted", "reject")) {
      assertThat(EventQuery.parse("kind:" + kind, duel).matches()).as(kind).isNotEmpty();
    }
    assertThat(EventQuery.parse("kind:reject kind:reply", duel).matches())
        .isNotEmpty()
        .allMatch(i -> new Captions(duel).at(i).contains("rejects"));
    assertThat(EventQuery.parse("kind:accepted kind:reply", duel).matches())
        .isNotEmpty()
        .allMatch(i -> duel.carries(i) instanceof AcceptReply reply && reply.ok());
  }

  @Test
  void peerMatchesItsOwnEventsAndThoseOfItsMessages() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int sent = b.send(1, 0, new PrepareArgs(0, 4), -1);
    int arrived = b.deliver(sent);
    int elsewhere = b.start(2, 0, "v");
    Timeline small = new Timeline(b.build());

    assertThat(EventQuery.parse("peer:p1", small).matches()).containsExactly(sent, arrived);
    assertThat(EventQuery.parse("peer:p0", small).matches()).containsExactly(arrived);
    assertThat(EventQuery.parse("peer:p2", small).matches()).containsExactly(elsewhere);
  }

  @Test
  void anOperationIsFoundByItsClientKeyAndKind() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 2);
    int put = b.asks(3, "put", 1, "a", "v");
    int get = b.asks(4, "get", 1, "b", null);
    Timeline store = new Timeline(b.build());

    assertThat(EventQuery.parse("client:c1", store).matches()).containsExactly(get);
    assertThat(EventQuery.parse("key:a", store).matches()).containsExactly(put);
    assertThat(EventQuery.parse("kind:get", store).matches()).containsExactly(get);
    assertThatThrownBy(() -> EventQuery.parse("client:s0", store)).hasMessageEndingWith(" c0, c1");
  }

  @Test
  void timesAreInMilliseconds() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    int early = b.after(4_000).start(0, 0, "a");
    int late = b.after(1_000).start(1, 0, "b");
    Timeline small = new Timeline(b.build());

    assertThat(EventQuery.parse("t<4.5", small).matches()).containsExactly(early);
    assertThat(EventQuery.parse("t=5", small).matches()).containsExactly(late);
  }

  @Test
  void numbersAreCompared() {
    assertThat(find("n=5")).isNotEmpty().doesNotContainAnyElementsOf(find("n=3"));
    assertThat(find("n>=4")).isEqualTo(find("n>3"));
    assertThat(find("n<=3").size() + find("n>3").size()).isEqualTo(find("n>=0").size());
    assertThat(find("seq=0")).isNotEmpty();
    assertThat(find("seq!=0")).isEmpty();
  }

  @Test
  void allTermsMustHold() {
    assertThat(find("peer:p1 kind:accept n=3"))
        .isNotEmpty()
        .isSubsetOf(find("peer:p1"))
        .isSubsetOf(find("kind:accept"))
        .isSubsetOf(find("n=3"));
  }

  @Test
  void aPlainWordMatchesCaptions() {
    assertThat(captions("PROMISES nothing"))
        .isNotEmpty()
        .allMatch(c -> c.contains("nothing accepted"));
    assertThat(find("nobodysaysthis")).isEmpty();
  }

  @Test
  void keywordsMatchViolationsAndDroppedMessages() {
    assertThat(find("finding")).containsExactly(run.eventOf(run.trace().findings().getFirst()));
    Timeline busy = new Timeline(Samples.busy());
    assertThat(EventQuery.parse("dropped", busy).matches())
        .isNotEmpty()
        .allMatch(i -> busy.event(i) instanceof TraceEvent.Drop);
  }

  @Test
  void theSearchWrapsAround() {
    BitSet found = new BitSet();
    IntStream.of(0, 3, 5).forEach(found::set);
    EventQuery query = new EventQuery(run, found);

    assertThat(IntStream.of(-1, 0, 3, 4, 5).map(query::next)).containsExactly(0, 3, 5, 5, 0);
    assertThat(IntStream.of(6, 5, 3, 1, 0).map(query::previous)).containsExactly(5, 3, 0, 0, 5);
    assertThat(EventQuery.parse("", run).next(3)).isEqualTo(-1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer:p9", "kind:nonsense", "n>>3", "t<"})
  void anInvalidTermIsRejectedByName(String term) {
    assertThatThrownBy(() -> find(term))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(term + ": ");
  }
}
