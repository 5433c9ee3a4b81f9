package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

class ServerTableTest {
  private static final Value ENTRY =
      new Value.Struct("Entry", List.of(part("term", 1), part("word", new Value.Text("a"))));

  private final List<TraceEvent> events = new ArrayList<>();

  private static Value.Field part(String name, Object value) {
    return new Value.Field(name, value instanceof Value v ? v : new Value.Scalar(value));
  }

  /** The leader s1 sends the entries that follow the given log index. */
  private int send(int before, Value... entries) {
    List<Value.Field> parts =
        List.of(
            part("term", 1),
            part("leaderId", new Value.Text("s1")),
            part("prevLogIndex", before),
            part("entries", new Value.Sequence(List.of(entries))),
            part("leaderCommit", 0));
    LabRequest request = new LabRequest(new Value.Struct("EntriesArgs", parts));
    int id = events.size();
    events.add(
        new TraceEvent.Send(
            id, id, id, 1, 0, request, TraceEvent.NONE, Location.parse("A.java:1")));
    return id;
  }

  private int answer(int send, boolean ok) {
    int id = events.size();
    events.add(new TraceEvent.Deliver(id, id, send, 1, 0, send));
    LabReply reply =
        new LabReply(new Value.Struct("EntriesReply", List.of(part("term", 1), part("ok", ok))));
    events.add(
        new TraceEvent.Reply(id + 1, id + 1, send, 0, 1, reply, id, Location.parse("A.java:2")));
    return id;
  }

  /** The follower s0 writes a list while it handles a request. */
  private int write(int arrival, String name, Value... entries) {
    int id = events.size();
    Value list = new Value.Sequence(List.of(entries));
    long now = events.get(id - 1).t();
    events.add(new TraceEvent.Disk(id, now, 0, TraceEvent.DiskOp.WRITE, name, list, arrival, null));
    return id;
  }

  private static Value entry(int term, String word) {
    return new Value.Struct(
        "Entry", List.of(part("term", term), part("word", new Value.Text(word))));
  }

  private List<String> words(int index) {
    return log().at(index, 0).stream().map(LogHistory.Entry::text).toList();
  }

  @Test
  void aSavedLogTakesPrecedenceOverAcknowledgedEntries() {
    int first = write(answer(send(0, ENTRY), true), "log");
    int second = write(answer(send(0, ENTRY), true), "log", ENTRY, ENTRY);

    assertThat(words(first)).isEmpty();
    assertThat(words(second)).containsExactly("a", "a");
    assertThat(ServerTable.of(run(List.of())).isLogFromDisk(0)).isTrue();
  }

  @Test
  void aDiskThatLacksAcknowledgedEntriesDoesNotShowTheLog() {
    write(answer(send(0, ENTRY), true), "log", ENTRY);
    int unsaved = answer(send(1, entry(1, "b")), true);
    int crash = events.size();
    events.add(new TraceEvent.Kill(crash, crash, 0));
    events.add(new TraceEvent.Restart(crash + 1, crash + 1, 0, /* memory= */ false));

    assertThat(words(unsaved)).containsExactly("a", "b");
    assertThat(words(crash)).containsExactly("a");
  }

  @Test
  void aRepeatedOrRejectedRequestNeedsNoWrite() {
    write(answer(send(0, ENTRY), true), "log", ENTRY);
    answer(send(0, ENTRY), true);
    answer(send(5, ENTRY), false);

    assertThat(ServerTable.of(run(List.of())).isLogFromDisk(0)).isTrue();
  }

  @Test
  void aScriptedServerDoesNotHaveTheEntriesThatItSends() {
    events.add(new TraceEvent.Scripted(0, 0, List.of("s1")));
    int wrote = write(answer(send(0, ENTRY), true), "log", ENTRY);

    assertThat(log().at(wrote, 1)).isEmpty();
    assertThat(ServerTable.of(run(List.of())).isLogFromDisk(1)).isFalse();
  }

  @Test
  void aDummyAtIndexZeroIsNoEntry() {
    int wrote = write(answer(send(0, ENTRY), true), "log", entry(0, ""), ENTRY);

    assertThat(words(wrote)).containsExactly("a");
  }

  @Test
  void aLogSavedInSeveralFilesIsInferredFromAcknowledgements() {
    write(answer(send(0, ENTRY), true), "log-1", ENTRY);
    int wrote = write(answer(send(1, entry(1, "b")), true), "log-2", entry(1, "b"));

    assertThat(words(wrote)).containsExactly("a", "b");
    assertThat(ServerTable.of(run(List.of())).isLogFromDisk(0)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void aServerThatCrashesKeepsOnlyItsDisksEntriesOrItsMemory(boolean memory, int kept) {
    answer(send(0, ENTRY), true);
    int crash = events.size();
    events.add(new TraceEvent.Kill(crash, crash, 0));
    assertThat(log().at(crash, 0)).as("it doesn't come back").hasSize(1);
    events.add(new TraceEvent.Restart(crash + 1, crash + 1, 0, memory));
    assertThat(log().at(crash, 0)).hasSize(kept);
  }

  @Test
  void theRequestOfAProofShowsTheFieldsThatItsInvariantNames() {
    send(0, ENTRY);
    int got = answer(send(1), true);
    RuleEntry law =
        RuleEntry.ofLab(Severity.HARD, "law", "A law.", "", "Which leaderCommit is it?");
    Finding broken = Finding.of(law, "s0 said yes.").by(law).at(got + 1, 0);
    Trace adapted = run(List.of(broken)).trace();
    Finding parsed = adapted.findings().getFirst();
    List<String> fields = List.of("prevLogIndex");
    Finding named =
        parsed.with(new Facts("", List.of(), List.of(), List.of(), fields, 0, 0, false, false));
    Timeline run = new Timeline(new Trace(adapted.header(), List.of(), events, List.of(named)));
    Diagram diagram = new Diagram(run, (text, _) -> text.length() * 7);
    Drawing picture = diagram.draw(DrawingOptions.of(1920, 1080, Theme.DARK), got + 1);
    assertThat(picture.marks(Mark.Words.class))
        .extracting(Mark.Words::text)
        .anyMatch(words -> words.endsWith(", prevLogIndex 1"))
        .noneMatch(words -> words.contains("leaderCommit"));
  }

  private LogHistory log() {
    return ServerTable.of(run(List.of())).log();
  }

  private Timeline run(List<Finding> findings) {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    List<Header.Node> nodes =
        List.of(
            new Header.Node("s0", Header.Node.SERVER), new Header.Node("s1", Header.Node.SERVER));
    Header header = new Header("T", "test", 1, Map.of("lab", "raft"), nodes, "hand", "", 500_000);
    return new Timeline(Samples.adapted(new Trace(header, List.of(), events, findings)));
  }
}
