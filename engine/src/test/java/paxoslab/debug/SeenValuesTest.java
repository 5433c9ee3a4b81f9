package paxoslab.debug;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.local.LocalHosts;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.trace.Finding;
import paxoslab.trace.SeenValues;
import paxoslab.trace.SeenValues.Reading;
import paxoslab.trace.SeenValues.Scene;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** The values that a report shows of the failing code. */
@Tag("slow")
class SeenValuesTest {
  private static final String ADD = "sum += args.by();";

  private static DebuggedRun overflowInBackoff() {
    return DebuggedRun.of(
        "counter",
        "Z01",
        "AddArgs request =",
        """
        for (int attempt = 0; ; attempt++) {
          { int gone = 7; env.sleep(java.time.Duration.ofMillis(gone)); }
          int limit = 20 << (27 * attempt);
          env.sleep(java.time.Duration.ofMillis(env.random().nextInt(limit)));
          if (attempt == 5) break;
        }
        AddArgs request =\
        """);
  }

  private static SeenValues valuesOf(DebuggedRun run) throws DebugException {
    return new FailureInspector(run.debugger()).seenValues().orElseThrow();
  }

  private static Reading keyReading(SeenValues values) {
    return values.readings().stream().filter(Reading::isKey).findFirst().orElseThrow();
  }

  private static String code(DebuggedRun run, Reading reading) {
    return run.code(reading.line().place().orElseThrow());
  }

  private static Trace graded(DebuggedRun run, HostFactory factory) {
    try (CarrierPool pool = new CarrierPool();
        HostFactory hosts = factory) {
      LessonRunner runner = new LessonRunner(run.solution(), pool, hosts);
      LessonResult result =
          runner.run(run.lesson(), RunOptions.seeds(Map.of(run.lesson().id(), List.of(1L))));
      return runner.withSeenValues(result).told().orElseThrow();
    }
  }

  @Test
  void exceptionShowsTheLocalVariablesInScopeWithTheirLastValues() throws DebugException {
    SeenValues values = valuesOf(overflowInBackoff());

    assertThat(values.scene()).isEqualTo(Scene.STOPPED);
    assertThat(keyReading(values).text()).isEqualTo("limit = -1610612736");
    assertThat(values.readings().getLast().text())
        .contains("attempt = 1", "by = 5")
        .doesNotContain("gone", "limit");
  }

  @Test
  void waitingLoopShowsTheLinesThatAConditionSkipsAndWhoSetItsField() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z01",
            "private int operations;",
            "private int operations;\nprivate final int[] gates = {0, 0};",
            "AddArgs request =",
            """
            gates[me] = 4;
            gates[1] = 9;
            while (operations == 0) {
              if (gates[me] == 5) {
                gates[me] = 0;
                operations++;
                operations++;
              }
              if (by < 0) {
                return 0;
              }
              env.sleep(java.time.Duration.ofSeconds(1));
            }
            AddArgs request =\
            """);

    SeenValues values = valuesOf(run);

    assertThat(values.scene()).isEqualTo(Scene.LOOP);
    assertThat(values.readings())
        .anySatisfy(reading -> {
          int line = reading.line().place().orElseThrow().line();
          assertThat(code(run, reading)).isEqualTo("if (gates[me] == 5) {");
          assertThat(reading.text())
              .contains("gates[me] = 4")
              .endsWith((line + 1) + "–" + (line + 3));
        });
    assertThat(values.changes())
        .extracting(SeenValues.FieldChange::text)
        .containsExactly("gates[0] 0 → 4");
    assertThat(run.debugger().failingStep().orElseThrow().at())
        .isEqualTo(
            new Position(values.node(), values.event(), values.waitsAt().place().orElseThrow()));
  }

  @Test
  void timeoutThatRunsNoCallbackIsNamedAtTheLineOfTheCall() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z03",
            "Optional<AddReply> reply = env.call(servers.get(0), request).await();",
            """
            var outcome = new java.util.concurrent.CompletableFuture<Optional<AddReply>>();
            env.call(servers.get(0), request).thenApply(Optional::of).thenAccept(outcome::complete);
            Optional<AddReply> reply = outcome.join();\
            """);
    int timeout = run.events(TraceEvent.Timeout.class, 1).getFirst();

    Reading key = keyReading(valuesOf(run));

    assertThat(code(run, key)).startsWith("env.call(");
    assertThat(key.text()).contains("timed out at event " + timeout);
  }

  @Test
  void editedCodeHasNoValues() throws DebugException {
    DebuggedRun edited = overflowInBackoff().thenEdited(ADD, ADD + " // edited");

    assertThat(new FailureInspector(edited.debugger()).seenValues()).isEmpty();
  }

  @Test
  void onlyHintsThatShowTheRunShowItsValues() {
    DebuggedRun run = overflowInBackoff();
    Trace trace = graded(run, new LocalHosts(run.solution()));
    Finding failure = trace.failure().orElseThrow();
    Explanation explanation = Explanation.of(failure, trace, new Heading("Z01", "", "", 1));

    assertThat(explanation.at(Hints.FULL).text()).contains("limit = -1610612736");
    assertThat(explanation.at(Hints.RULE).text()).doesNotContain("limit =");
    assertThat(explanation.at(Hints.STEPS).steps().getFirst()).doesNotContain("limit =");
    assertThat(failure.withoutLines().facts().seen()).isNull();
  }

  @Test
  @Tag("ci")
  void childProcessGivesTheSameValues() throws DebugException {
    DebuggedRun run = overflowInBackoff();

    Trace trace = graded(run, new ChildHosts(run.solution(), Jail.best(), ChildLimits.DEFAULT));

    assertThat(trace.failure().orElseThrow().facts().seen()).isEqualTo(valuesOf(run));
  }
}
