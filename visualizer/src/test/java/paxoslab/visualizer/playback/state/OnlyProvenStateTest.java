package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.LabRules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.TraceBuilder;

/** A diagram doesn't credit a server with what a correct one would have done. */
class OnlyProvenStateTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final String ONE_WORD = "raft/gallery/02-one-word";

  @TempDir Path directory;

  /** A gallery's run, with each line of its file edited. */
  private Timeline edited(String run, UnaryOperator<String> edit) throws IOException {
    List<String> lines = Files.readAllLines(ROOT.resolve("labs/" + run + ".jsonl"));
    Path file = Files.write(directory.resolve("run.jsonl"), lines.stream().map(edit).toList());
    Labs.tryLoad(TraceFile.header(file), ROOT);
    return new Timeline(TraceFile.open(file).trace());
  }

  private Timeline recorded(String run) throws IOException {
    return edited(run, line -> line);
  }

  private static Timeline until(Timeline run, int last, Finding... findings) {
    Trace whole = run.trace();
    return new Timeline(
        new Trace(
            whole.header(), List.of(), whole.events().subList(0, last + 1), List.of(findings)));
  }

  private static String withNumber(String line, String field, int number) {
    return line.replaceFirst(
        "(\"" + field + "\":\\{\"type\":\"int\",\"value\":)\\d+", "$1" + number);
  }

  @Test
  void aNegativeMinIsShownAsReturned() {
    TraceBuilder trace = new TraceBuilder("F01", "min", 2);
    int last = trace.number(0, "min", -1);
    Timeline run = new Timeline(trace.build());
    StateTable table = new StateTable.DoneAndMin(run);

    assertThat(table.at(last, 0, 1)).isEqualTo("-1");
    assertThat(table.at(last, 1, 1)).isEqualTo(StateTable.UNKNOWN);
  }

  @Test
  void aServerThatRepliesInItsOldTermHasNotAdoptedTheNewOne() throws IOException {
    Timeline run =
        edited(
            ONE_WORD,
            line ->
                line.matches(".*\"reply\",\"rpc\":\\d+,\"from\":1,.*")
                    ? withNumber(line, "term", 0)
                    : line);
    int lastReply = run.where(e -> e instanceof TraceEvent.Reply r && r.from() == 1).length() - 1;
    assertThat(Roles.of(run).at(lastReply, 1).epoch()).isZero();
    assertThat(Roles.of(run).at(lastReply, 2).epoch()).isEqualTo(1);
  }

  @Test
  void aReplyWithALowerTermLowersTheShownTerm() throws IOException {
    Timeline run =
        edited(
            ONE_WORD,
            line ->
                line.matches(".*\"reply\",\"rpc\":\\d+,\"from\":1,.*EntriesReply.*")
                    ? withNumber(line, "term", 0)
                    : line);
    BitSet replies = run.where(e -> e instanceof TraceEvent.Reply r && r.from() == 1);

    assertThat(Roles.of(run).at(replies.nextSetBit(0), 1).epoch()).as("its vote").isEqualTo(1);
    assertThat(Roles.of(run).at(replies.length() - 1, 1).epoch()).isZero();
  }

  @Test
  void aTermThatAServerNeitherSendsNorWritesIsNotAdopted() throws IOException {
    Timeline run = recorded(ONE_WORD);
    int arrives = Roles.of(run).changes(1).getFirst();
    int writes = run.where(e -> e instanceof TraceEvent.Disk d && d.peer() == 1).nextSetBit(0);

    assertThat(Roles.of(until(run, arrives)).at(arrives, 1).epoch()).isNegative();
    assertThat(Roles.of(until(run, writes)).at(arrives, 1).epoch()).isEqualTo(1);
  }

  @Test
  void aTermAndAVoteCountOnceTheyAreWrittenUnderAnyName() throws IOException {
    Timeline whole =
        edited(
            "raft/gallery/04-split-vote",
            line -> line.replace("currentTerm", "a").replace("votedFor", "b"));
    int asks =
        IntStream.range(0, whole.size())
            .filter(ServerTable.of(whole)::asksForVote)
            .filter(i -> Roles.of(whole).at(i, whole.lane(i)).epoch() == 2)
            .findFirst()
            .orElseThrow();
    int lane = whole.lane(asks);

    ServerTable table = ServerTable.of(until(whole, asks - 1));

    assertThat(table.at(asks - 1, lane, 0)).isEqualTo("2");
    assertThat(table.at(asks - 1, lane, 1)).isEqualTo(whole.laneName(lane));
  }

  @Test
  void aVoteIsUnknownIfNoMessageShowsWhereItIsSaved() throws IOException {
    Timeline whole = recorded(ONE_WORD);
    int asks =
        whole.where(e -> e instanceof TraceEvent.Send && !whole.isClient(e.peer())).nextSetBit(0);

    assertThat(ServerTable.of(until(whole, asks - 1)).at(asks - 1, whole.lane(asks), 0))
        .isEqualTo(StateTable.UNKNOWN);
  }

  @Test
  void aTermInAnIgnoredReplyIsNotAdopted() throws IOException {
    Timeline run =
        edited(
            ONE_WORD,
            line -> line.contains("\"EntriesReply\"") ? withNumber(line, "term", 7) : line);
    int leader = run.lane(Roles.of(run).leadershipStarts(run).findFirst().orElseThrow());

    assertThat(Roles.of(run).at(run.size(), leader).leads()).isTrue();
  }

  @Test
  void aScriptedServerHasNoRole() throws IOException {
    Timeline real =
        edited(
            ONE_WORD,
            line -> line.contains("\"EntriesReply\"") ? withNumber(line, "term", 7) : line);
    int begins = Roles.of(real).leadershipStarts(real).findFirst().orElseThrow();
    int leader = real.lane(begins);
    List<TraceEvent> events = new ArrayList<>(real.trace().events());
    events.set(0, new TraceEvent.Scripted(real.event(0).id(), 0, List.of(real.laneName(leader))));
    Timeline run = new Timeline(new Trace(real.trace().header(), List.of(), events, List.of()));
    int told =
        run.where(e -> e instanceof TraceEvent.DeliverReply r && r.to() == leader).length() - 1;

    assertThat(Roles.of(run).at(begins, leader).leads()).isFalse();
    assertThat(Roles.of(run).at(told, leader)).isEqualTo(Roles.Role.NONE);
  }

  @Test
  void aScriptedServerHasNoCommitIndex() throws IOException {
    Timeline real = recorded(ONE_WORD);
    TraceEvent.Send stale =
        (TraceEvent.Send)
            real.event(Roles.of(real).leadershipStarts(real).findFirst().orElseThrow());
    int last = real.size() - 1;
    int id = real.event(last).id() + 1;
    List<TraceEvent> events = new ArrayList<>(real.trace().events());
    events.set(
        0, new TraceEvent.Scripted(real.event(0).id(), 0, List.of(real.laneName(stale.from()))));
    events.add(
        new TraceEvent.Send(
            id, real.time(last), id, stale.from(), stale.to(), stale.msg(), -1, null));
    LogHistory log =
        ServerTable.of(new Timeline(new Trace(real.trace().header(), List.of(), events, List.of())))
            .log();

    assertThat(log.commitIndex(last + 1, stale.from())).isZero();
  }

  @Test
  void entriesThatAServerNeitherAcknowledgesNorWritesAreNotInItsLog() throws IOException {
    Timeline run = recorded(ONE_WORD);
    LogHistory log = ServerTable.of(run).log();
    int arrives =
        IntStream.range(0, run.size())
            .filter(i -> !log.at(i, 1).isEmpty())
            .findFirst()
            .orElseThrow();
    assertThat(ServerTable.of(until(run, arrives)).log().at(arrives, 1)).isEmpty();
  }

  @Test
  void aServerIsSaidToAddAnEntryOnlyIfItWritesIt() throws IOException {
    Timeline written = recorded(ONE_WORD);
    Timeline unwritten =
        edited(ONE_WORD, line -> line.contains("\"disk\"") ? line.replace("Entry", "Own") : line);

    assertThat(labels(written)).anyMatch(label -> label.startsWith("adds"));
    assertThat(labels(unwritten))
        .noneMatch(label -> label.startsWith("adds"))
        .anyMatch(label -> label.startsWith("sends"))
        .anyMatch(label -> label.startsWith("acknowledges"));
  }

  private static List<String> labels(Timeline run) {
    return IntStream.range(0, run.size()).mapToObj(ServerTable.of(run)::actionLabel).toList();
  }

  @Test
  void aFollowerCommitsNothingBeyondTheEntriesOfTheRequest() throws IOException {
    Timeline run = edited(ONE_WORD, line -> withNumber(line, "leaderCommit", 9));
    LogHistory log = ServerTable.of(run).log();
    assertThat(log.commitIndex(run.size(), 1)).isPositive().isEqualTo(log.at(run.size(), 1).size());
  }

  @Test
  void aCommitIndexBeyondTheLogCommitsNoParticularEntry() throws IOException {
    Timeline run =
        edited(
            ONE_WORD,
            line ->
                line.replace(
                    "\"leaderCommit\":{\"type\":\"int\",\"value\":1",
                    "\"leaderCommit\":{\"type\":\"int\",\"value\":9"));
    LogHistory log = ServerTable.of(run).log();
    BitSet sends = run.where(TraceEvent.Send.class::isInstance);

    assertThat(sends.stream().mapToObj(i -> log.updateAt(i, run.lane(i)).action()))
        .doesNotContain(LogHistory.Action.COMMITS);
  }

  @Test
  void aViolationThatIsOnlyDetectedAtAResultDoesNotMakeThatResultWrong() throws IOException {
    Timeline run = recorded("counter/gallery/01-one-client");
    TimelineOperation last = Operations.of(run).all().get(1);
    int at = last.result();
    Finding inside =
        new Finding(ViolatedRule.withId("save-restore"), Severity.HARD, at, 0, "", List.of(), null);
    Finding wrong = Finding.of(LabRules.LINEARIZABLE, "").at(at, last.client());
    assertThat(last.isWrong(until(run, last.result(), inside))).isFalse();
    assertThat(last.isWrong(until(run, last.result(), wrong))).isTrue();
  }

  @Test
  void theValuesOfAnObjectAreShownOnlyIfTheRepliesAccountForAll() throws IOException {
    // Here "y" is executed, but its client gets no reply.
    assertThat(ObjectHistory.of(recorded("multipaxos/gallery/02-hole")).values()).isEmpty();
    assertThat(ObjectHistory.of(recorded("multipaxos/gallery/01-steady-state")).values())
        .extracting(ObjectHistory.Version::value)
        .containsExactly("", "\"a\"", "\"ab\"");
  }
}
