package paxoslab.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static paxoslab.debug.DebuggedRun.named;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** What the debugger shows. In the counter's test Z01, client 1 adds 5 and then 2 at server 0. */
@Tag("slow")
class RecordingTest {
  private static final DebuggedRun COUNTER = DebuggedRun.of("counter", "Z01");
  private static final String FIELD = "private int sum;";
  private static final String ADDITION = "sum += args.by();";

  @Test
  void aStepHasItsLinesWithTheirLocalValuesAndChanges() throws DebugException {
    int second = COUNTER.events(TraceEvent.Reply.class, 0).get(1);

    NodeStep step = COUNTER.debugger().record(0).step(second).orElseThrow();

    assertThat(step.event()).isEqualTo(COUNTER.events(TraceEvent.Deliver.class, 0).get(1));
    assertThat(step.lines())
        .extracting(line -> COUNTER.code(line.place()))
        .containsSubsequence(ADDITION, "return done.reply();");
    assertThat(step.lines().getFirst().locals())
        .contains(new LineValue("args", "AddArgs(clientId=0, opId=2, by=2)", List.of()));
    assertThat(step.changes().get(0).text()).isEqualTo("sum 5 → 7");
    assertThat(COUNTER.code(step.changes().get(0).place())).isEqualTo(ADDITION);
    assertThat(step.changes().get(1).path()).isEqualTo("latest[0]");
  }

  @Test
  void eachExecutionOfALineHasItsValuesEvenIfAnEarlierLineHadThem() throws DebugException {
    Recording server = COUNTER.debugger().record(0);

    assertThat(server.executions(server.history("sum").get(1).place()))
        .extracting(ExecutedLine::locals)
        .containsExactly(
            List.of(new LineValue("args.by()", "5", List.of())),
            List.of(new LineValue("args.by()", "2", List.of())));
  }

  @Test
  void fieldsCanBeQueriedForEventsInAnyOrder() throws DebugException {
    Recording server = COUNTER.debugger().record(0);
    List<Integer> arrivals = COUNTER.events(TraceEvent.Deliver.class, 0);

    assertThat(named(server.fields(arrivals.get(1)), "sum").text()).isEqualTo("7");
    assertThat(named(server.fields(0), "sum").text()).isEqualTo("0");
    assertThat(named(server.fields(arrivals.get(0)), "sum").changed()).isTrue();
    assertThat(server.values("sum"))
        .extracting(VariableSample::text)
        .containsExactly("0", "5", "7");
    assertThat(server.history("latest[0].reply.sum"))
        .extracting(RecordingTest::after)
        .containsExactly("5", "7");
  }

  @Test
  void aDurationEverSetToThePastIsNotTreatedAsATimeout() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z01",
            FIELD,
            FIELD + "java.time.Duration backOff = java.time.Duration.ofHours(1), due;",
            ADDITION,
            ADDITION
                + "due = java.time.Duration.ofSeconds(sum);"
                + "backOff = sum == 5 ? java.time.Duration.ofNanos(1_000) : due.plusHours(1);");
    Recording server = run.debugger().record(0);

    NodeTimeouts found =
        new NodeTimeouts(server, new NodeFields(server), new RunIndex(run.trace().events()));

    assertThat(found.at(run.lastEvent()).map(NodeTimeouts.Countdown::end)).hasValue(7_000_000L);
  }

  @Test
  void theLastStepsChangeComesFirstEvenIfItRestoresAnEarlierValue() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z01",
            FIELD,
            FIELD + "int idle, once, back = 3;",
            ADDITION,
            ADDITION + "once = 1; back = sum == 5 ? 4 : 3;");
    Recording server = run.debugger().record(0);
    NodeFields fields = new NodeFields(server);
    int restored = server.values("back").get(2).event();

    assertThat(fields.rowsAt(restored, Set.of()))
        .map(value -> value.path() + " was " + value.before())
        .containsSubsequence("back was 4", "once was null", "idle was null");
    assertThat(fields.hasChanged("back", restored)).isTrue();
    assertThat(fields.hasChanged("once", restored)).isFalse();
  }

  @Test
  void aWaitingTaskIsListedWithItsLineUntilItResumes() throws DebugException {
    Recording client = COUNTER.debugger().record(1);

    List<Wait> waits = client.waits(COUNTER.events(TraceEvent.Send.class, 1).getFirst());

    assertThat(waits).extracting(Wait::kind).containsExactly(Wait.Kind.REPLY);
    assertThat(COUNTER.code(waits.getFirst().stack().getFirst())).contains(".await()");
    assertThat(client.waits(COUNTER.lastEvent())).isEmpty();
  }

  @Test
  void aChangeThroughAViewOrAnArrayIsAttributedToItsLine() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z01",
            FIELD,
            FIELD + " int[] last = {0}; Map<Integer, String> m = new HashMap<>(Map.of(5, \"v\"));",
            ADDITION,
            ADDITION + "\nlast[0] = sum;\nm.keySet().remove(sum);");

    Recording server = run.debugger().record(0);

    assertThat(server.history("last[0]"))
        .extracting(RecordingTest::after)
        .containsExactly("0", "5", "7");
    VariableChange removal = server.history("m[5]").get(1);
    assertThat(after(removal)).isNull();
    assertThat(run.code(removal.place())).isEqualTo("m.keySet().remove(sum);");
  }

  @Test
  @Tag("ci")
  void aLocalVariablesChangeIsShownAtTheLineThatMadeIt() throws DebugException {
    String code =
        """
        int pause = 10;
        pause = 2 * pause;
        List<Integer> some = new java.util.ArrayList<>(List.of(1));
        some.add(2);
        for (int one : some) {
          pause += one;
        }
        """;
    DebuggedRun run = DebuggedRun.of("counter", "Z01", ADDITION, ADDITION + "\n" + code);
    int first = run.events(TraceEvent.Deliver.class, 0).getFirst();

    assertThat(run.debugger().record(0).step(first).orElseThrow().lines())
        .flatMap(line ->
            line.locals().stream()
                .map(value -> tuple(run.code(line.place()), value.describe()))
                .toList())
        .containsSubsequence(
            tuple("pause = 2 * pause;", "pause 10 → 20"),
            tuple("some.add(2);", "some [1] → [1, 2]"),
            tuple("for (int one : some) {", "one = 1"),
            tuple("for (int one : some) {", "one = 2"));
  }

  @Test
  @Tag("ci")
  void aPatternAfterElseIsListedOnlyIfItIsTested() throws DebugException {
    String pattern = "} else if (any instanceof Integer number) {";
    String code =
        """
        Object any = args.opId() == 1 ? "text" : 7;
        if (any instanceof String text) {
          boolean some = !text.isEmpty();
          if (some) {
            text.length();
          }
        %s
          number.intValue();
        }
        """
            .formatted(pattern);
    DebuggedRun run = DebuggedRun.of("counter", "Z01", ADDITION, ADDITION + "\n" + code);
    List<Integer> requests = run.events(TraceEvent.Deliver.class, 0);
    Recording server = run.debugger().record(0);

    assertThat(server.step(requests.get(0)).orElseThrow().lines())
        .noneMatch(line -> run.code(line.place()).equals(pattern));
    assertThat(server.step(requests.get(1)).orElseThrow().lines())
        .filteredOn(line -> run.code(line.place()).equals(pattern))
        .flatMap(ExecutedLine::locals)
        .contains(new LineValue("number", "7", List.of()));
  }

  @Test
  void aChangeShowsAValueThatNoLocalVariableHeld() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z01",
            FIELD,
            FIELD
                + " record Key(int n) {} Map<Key, List<Key>> m = new java.util.LinkedHashMap<>();",
            ADDITION,
            ADDITION
                + " m.put(new Key(1), List.of(new Key(sum))); m.put(new Key(1), List.of(new Key(sum)));");

    assertThat(run.debugger().record(0).history("m[Key(1)]"))
        .extracting(RecordingTest::after)
        .containsExactly("[Key(5)]", "[Key(7)]");
  }

  @Test
  void aHistoryContinuesAcrossCrashes() throws DebugException {
    DebuggedRun run = DebuggedRun.of("raft", "T21");

    List<VariableChange> history = run.debugger().record(1).history("currentTerm");

    assertThat(history.stream().filter(VariableChange::restart).map(VariableChange::event))
        .isNotEmpty()
        .containsExactlyElementsOf(run.events(TraceEvent.Restart.class, 1));
    assertThat(history)
        .filteredOn(change -> change.differences().getFirst().before() != null)
        .isNotEmpty()
        .allMatch(change -> run.code(change.place()).equals("currentTerm = term;"));
  }

  @Test
  void eachOperationLeadsToTheStepInWhichTheStateMachineAppliedIt() throws DebugException {
    DebuggedRun run = DebuggedRun.of("kv", "J01");
    Debugger debugger = run.debugger();
    List<Integer> results = run.events(TraceEvent.Result.class, run.trace().header().peers());

    assertThat(results).hasSizeGreaterThan(1);
    for (int i = 0; i < results.size(); i++) {
      AppliedOperation applied = debugger.findAppliedOperation(results.get(i)).orElseThrow();
      int opId = i + 1;
      NodeStep step = debugger.record(applied.node()).step(applied.event()).orElseThrow();

      assertThat(applied.exact()).isTrue();
      assertThat(applied.place().file()).isEqualTo("Values.java");
      assertThat(step.changes())
          .extracting(VariableChange::text)
          .anyMatch(text -> text.matches(".*latest.*opId(=| \\d+ → )%d\\b.*".formatted(opId)));
    }
  }

  @Test
  void aServersReplyLeadsToTheStepInWhichItsOwnMachineAppliedTheRequest() throws DebugException {
    DebuggedRun run = DebuggedRun.of("kv", "J01");
    Debugger debugger = run.debugger();
    TraceEvent.Reply reply =
        run.trace().events().stream()
            .filter(event ->
                event instanceof TraceEvent.Reply one && one.to() >= run.trace().header().peers())
            .map(TraceEvent.Reply.class::cast)
            .reduce((_, later) -> later)
            .orElseThrow();

    AppliedOperation applied = debugger.findAppliedOperation(reply.id()).orElseThrow();

    assertThat(applied.node()).isEqualTo(reply.from());
    assertThat(applied.event()).isLessThan(reply.id());
    assertThat(applied.place().file()).isEqualTo("Values.java");
    assertThat(applied.exact()).isTrue();
  }

  private static @Nullable String after(VariableChange change) {
    return change.differences().getFirst().after();
  }
}
