package paxoslab.debug;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.diagnose.Hints;
import paxoslab.trace.TraceEvent;

/** The step that the debugger opens for a failure. */
@Tag("slow")
class FailingStepTest {
  private static DebuggedRun incompleteRestore() {
    return DebuggedRun.of("kv", "J02", "saved.latest().forEach(", "List.<Done>of().forEach(");
  }

  private static NodeStep step(Debugger debugger, Position at) throws DebugException {
    return debugger.record(at.node()).step(at.event()).orElseThrow();
  }

  @Test
  void theTwinCheckBeginsWithTheRestoreThatFailedAndIsNoPartOfAHistory() throws DebugException {
    DebuggedRun run = incompleteRestore();
    Debugger debugger = run.debugger();

    Position at = debugger.failingStep().orElseThrow().at();

    ExecutedLine first = step(debugger, at).lines().getFirst();
    assertThat(first.method()).isEqualTo("restore");
    assertThat(first.locals().getFirst().text()).contains("latest=[Done(");
    Recording server = debugger.record(at.node());
    Variable twin = DebuggedRun.named(server.fields(at.event()), "Values");
    assertThat(DebuggedRun.named(twin.children(), "latest").text()).isEqualTo("{}");
    assertThat(server.executions(first.place())).last().isEqualTo(first);
    assertThat(server.history("Values.values"))
        .isNotEmpty()
        .allMatch(change -> change.event() <= run.lastEvent());
  }

  @Test
  @Tag("ci")
  void theSandboxShowsTheSameTwinCheck() throws DebugException {
    DebuggedRun run = incompleteRestore();
    Position at = run.debugger().failingStep().orElseThrow().at();

    assertThat(step(run.debugger(true, Hints.FULL), at)).isEqualTo(step(run.debugger(), at));
  }

  @Test
  void aWrongReplyFromRestoredStateShowsTheReplyAndTheRestart() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "multipaxos",
            "H20",
            "results.put(result.clientId(), result)",
            "results.put(result.clientId(), new Result(result.clientId(), result.opId(), \"\"))");

    FailingStep failing = run.debugger().failingStep().orElseThrow();

    assertThat(failing.fields()).containsExactly("replica.results");
    int server = failing.at().node();
    assertThat(run.events(TraceEvent.Reply.class, server)).contains(failing.at().event());
    assertThat(failing.at().event()).isGreaterThan(failing.restore().event());
    assertThat(run.events(TraceEvent.Restart.class, server))
        .last()
        .isEqualTo(failing.restore().event());
  }

  @Test
  void aLineThatReadsNoFieldListsTheFieldsItsMethodReadEarlier() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of("counter", "Z01", "sum += args.by();", "int copy = sum;\ncopy = 1 / copy;");

    assertThat(run.debugger().failingStep().orElseThrow().fields()).startsWith("sum");
  }

  @Test
  @Tag("ci")
  void aFailureThatAScriptedServerNoticesShowsTheStudentsReply() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "multipaxos",
            "H19",
            "new AcceptReply(true, args.ballot())",
            "new AcceptReply(snapshot.lastSlot() == 0, args.ballot())");

    Position at = run.debugger().failingStep().orElseThrow().at();

    assertThat(at.node()).isZero();
    assertThat(run.events(TraceEvent.Reply.class, 0)).last().isEqualTo(at.event());
  }
}
