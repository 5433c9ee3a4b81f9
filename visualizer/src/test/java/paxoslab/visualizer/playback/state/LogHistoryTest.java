package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

class LogHistoryTest {
  private final LogHistory log = new LogHistory("log", "term");

  private static List<Value> entries(String... words) {
    return Arrays.stream(words).map(word -> (Value) new Value.Text(word)).toList();
  }

  private static Value write(int opId) {
    return new Value.Struct(
        "Entry",
        List.of(
            new Value.Field("clientId", new Value.Text("c0")),
            new Value.Field("opId", new Value.Scalar(opId))));
  }

  private List<String> texts(int index, int lane) {
    return log.at(index, lane).stream().map(LogHistory.Entry::text).toList();
  }

  @Test
  void aConflictingEntryTruncatesTheLog() {
    log.put(1, 0, 0, 0, entries("a", "b", "c"));
    log.put(2, 0, 1, 1, entries("x"));
    assertThat(texts(1, 0)).containsExactly("a", "b", "c");
    assertThat(texts(2, 0)).containsExactly("a", "x");
    assertThat(log.updateAt(2, 0).label()).isEqualTo("\"x\" replaces \"b\"");
  }

  private record Entry(int term, String word) {}

  @Test
  void aSnapshotSurvivesACrashThatErasesLaterEntries() {
    log.put(1, 0, 0, 0, entries("a", "b"));
    log.recordSnapshot(2, 0, 2);
    log.recordSnapshot(3, 1, 2);
    log.put(4, 1, 0, 2, entries("c"));
    log.recordCrash(5, 1, List.of());
    assertThat(texts(4, 1)).containsExactly("a", "b", "c");
    assertThat(log.updateAt(3, 1).label()).isEqualTo("snapshot up to 2");
    assertThat(texts(5, 1)).containsExactly("a", "b");
  }

  @Test
  void aCrashKeepsEntriesSavedInACustomFormat() {
    Value a = Encoder.encode(new Entry(1, "a"));
    List<Value> both = List.of(a, Encoder.encode(new Entry(1, "b")));
    log.put(1, 0, 0, 0, both);
    log.put(1, 1, 1, 0, both);
    Value stale = new Value.Sequence(List.of(a, Encoder.encode(new Entry(0, "b"))));

    log.recordCrash(
        2, 0, List.of(new ReconstructedDisks.Entry("log", new Value.Text("1:a"), null, 1)));
    log.recordCrash(2, 1, List.of(new ReconstructedDisks.Entry("log", stale, null, 1)));

    assertThat(texts(2, 0)).containsExactly("a");
    assertThat(texts(2, 1)).containsExactly("a");
  }

  @Test
  void aSavedVoteIsNotMistakenForAnEntryWithEmptyText() {
    log.put(1, 0, 0, 0, List.of(Encoder.encode(new Entry(1, ""))));
    var vote = new ReconstructedDisks.Entry("vote", new Value.Text("s0"), null, 1);

    log.recordCrash(
        2,
        0,
        List.of(vote, new ReconstructedDisks.Entry("log", new Value.Sequence(List.of()), null, 1)));

    assertThat(texts(2, 0)).isEmpty();
  }

  @Test
  void repeatedEntriesDoNotTruncateTheLog() {
    log.put(1, 0, 0, 0, entries("a", "b"));
    log.put(2, 0, 1, 0, entries("a"));
    assertThat(texts(2, 0)).containsExactly("a", "b");
    assertThat(log.updateAt(2, 0).label()).isEmpty();
  }

  @Test
  void aPreviousIndexOfMinusOneStartsTheLog() {
    log.put(1, 0, 0, -1, entries("a", "b"));
    assertThat(texts(1, 0)).containsExactly("a", "b");
  }

  @Test
  void missingEarlierEntriesAreCopiedFromTheSendersLog() {
    log.put(1, 0, 0, 0, entries("a", "b"));
    log.put(2, 1, 0, 1, entries("b"));
    assertThat(texts(2, 1)).containsExactly("a", "b");
  }

  @Test
  void aLateMessageDoesNotLowerTheCommitIndex() {
    log.learnCommit(3, 1, 2);
    log.learnCommit(4, 1, 0);
    assertThat(log.commitIndex(4, 1)).isEqualTo(2);
  }

  @Test
  void announcingALearnedCommitIndexIsNotANewCommit() {
    log.put(1, 0, 0, 0, entries("a"));
    log.put(2, 1, 0, 0, entries("a"));
    log.announceCommit(3, 0, 1);
    log.learnCommit(4, 1, 1);
    log.announceCommit(5, 1, 1);
    assertThat(log.updateAt(3, 0).label()).isEqualTo("commits \"a\"");
    assertThat(log.updateAt(5, 1).label()).isEmpty();
    assertThat(log.commitIndex(5, 1)).isEqualTo(1);
  }

  @Test
  void aReplyToAClientCommitsItsEntryAndNoLaterOne() {
    List<Value> writes = List.of(write(1), write(2), write(3));
    log.put(1, 0, 0, 0, writes);
    log.put(2, 1, 0, 0, writes.subList(0, 2));
    log.inferCommitFromReply(
        2, 0, new RequestedOperation.Id("c0", 3), List.of(0, 1, 2), 1); // No majority has it.
    log.inferCommitFromReply(3, 0, new RequestedOperation.Id("c0", 1), List.of(0, 1, 2), 1);
    assertThat(log.commitIndex(2, 0)).isZero();
    assertThat(log.commitIndex(3, 0)).isEqualTo(1);
  }
}
