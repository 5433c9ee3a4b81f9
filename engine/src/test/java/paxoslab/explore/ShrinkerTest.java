package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.explore.Shrinker.Experiment;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.sim.Choices;
import paxoslab.sim.DroppableMessages;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Tests the shrinker on fake scenarios, in which each choice or step just adds a note to the trace.
 */
class ShrinkerTest {
  private static final Header HEADER =
      new Header("T", "t", 1, Map.of(), List.of(new Header.Node("p0", "peer")), null, null, 1);

  /** Choices a0 to a29, each worth an event, and steps s0 to s29, each worth one too. */
  private static Experiment scenario(Function<List<String>, String> breaks) {
    return (choices, _) -> {
      List<String> happens = new ArrayList<>();
      List<Choice> made = new ArrayList<>();
      List<String> steps = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        if (choices.getOrDefault("a" + i, 0L) != 0) {
          happens.add("a" + i);
        }
        if (choices.containsKey("omit/s" + i)) {
          made.add(new Choice("omit/s" + i, 1));
        } else {
          happens.add("s" + i);
          steps.add("omit/s" + i);
        }
      }
      choices.forEach((key, value) -> made.add(new Choice(key, value)));
      List<TraceEvent> events = new ArrayList<>();
      happens.forEach(
          text -> events.add(new TraceEvent.Caption(events.size(), events.size(), text)));
      String rule = breaks.apply(happens);
      List<Finding> findings = rule.isEmpty() ? List.of() : List.of(finding(rule));
      List<Choice> once = made.stream().distinct().toList();
      return new RunResult(new Trace(HEADER, once, events, findings), steps);
    };
  }

  private static Finding finding(String rule) {
    Severity severity = rule.equals("rpc-budget") ? Severity.BOUND : Severity.HARD;
    return new Finding(ViolatedRule.withId(rule), severity, 0, 0, "It broke.", List.of(), null);
  }

  private static RunResult run(
      Map<String, Long> choices, List<TraceEvent> events, List<Finding> findings) {
    List<Choice> made = new ArrayList<>();
    choices.forEach((key, value) -> made.add(new Choice(key, value)));
    return new RunResult(new Trace(HEADER, made, events, findings), List.of());
  }

  private static RunResult runWithAllChoices(Experiment experiment) {
    Map<String, Long> all = new java.util.LinkedHashMap<>();
    for (int i = 0; i < 30; i++) {
      all.put("a" + i, 1000L);
    }
    return experiment.run(all, Integer.MAX_VALUE);
  }

  private static List<String> noteTexts(ShrinkResult shrunk) {
    return shrunk.trace().events().stream().map(e -> ((TraceEvent.Caption) e).text()).toList();
  }

  /**
   * Five cycles of 200 numbered messages. The run fails if cycle 4 loses its last message, and the
   * seed loses all of that cycle's. As in a swarm, skipping a cycle changes the numbers of later
   * messages, so the recorded losses miss them.
   */
  private record Cycles(String rule) implements Experiment {
    @Override
    public RunResult run(Map<String, Long> choices, int mostEvents) {
      return run(choices, false);
    }

    @Override
    public RunResult redraw(Map<String, Long> choices, int mostEvents) {
      return run(choices, true);
    }

    private RunResult run(Map<String, Long> choices, boolean redrawn) {
      List<Choice> made = new ArrayList<>();
      List<String> parts = new ArrayList<>();
      List<TraceEvent> events = new ArrayList<>();
      for (int cycle = 0; cycle < 5; cycle++) {
        String part = "skip/cycle/" + cycle;
        if (choices.containsKey(part)) {
          made.add(new Choice(part, 1));
          continue;
        }
        parts.add(part);
        for (int i = 0; i < 200; i++) {
          String drop = "drop/" + events.size();
          if (redrawn ? cycle == 4 : choices.containsKey(drop)) {
            made.add(new Choice(drop, 1));
          }
          events.add(new TraceEvent.Caption(events.size(), events.size(), part));
        }
      }
      Choice lastLost = new Choice("drop/" + (events.size() - 1), 1);
      boolean fails = parts.contains("skip/cycle/4") && made.contains(lastLost);
      Trace trace = new Trace(HEADER, made, events, fails ? List.of(finding(rule)) : List.of());
      return new RunResult(trace, List.of(), List.of(parts), null);
    }
  }

  @Test
  void wholeCyclesAreRemovedBeforeSingleChoicesUseUpTheBudget() {
    for (String rule : List.of("promise-kept", "rpc-budget")) {
      Experiment cycles = new Cycles(rule);
      Trace shrunk =
          Shrinker.shrink(cycles, cycles.redraw(Map.of(), 0), new EventBudget(3_000, () -> 0))
              .trace();

      assertThat(shrunk.length()).as(rule).isEqualTo(200);
      assertThat(cycles.run(shrunk.choiceValues(), 0).trace()).isEqualTo(shrunk);
    }
  }

  @Test
  void onlyTheChoicesAndStepsThatTheViolationNeedsRemain() {
    List<String> needed = List.of("a3", "s4", "a17", "s29");
    Experiment experiment = scenario(happens -> happens.containsAll(needed) ? "promise-kept" : "");
    ShrinkResult shrunk = shrink(experiment, runWithAllChoices(experiment));
    assertThat(noteTexts(shrunk)).containsExactlyElementsOf(needed);
    assertThat(shrunk.complete()).isTrue();
  }

  @Test
  void aChoiceThatOnlyAnOmittedStepNeededIsResetToo() {
    Experiment experiment =
        scenario(happens -> {
          boolean disturbed = happens.contains("s2") && !happens.contains("a1");
          return happens.contains("s9") && !disturbed ? "promise-kept" : "";
        });

    assertThat(noteTexts(shrink(experiment, runWithAllChoices(experiment)))).containsExactly("s9");
  }

  @Test
  void aPeerFallsSilentRightAfterTheLastMessageThatTheViolationNeeds() {
    String silent = Choices.SILENT + "/0";
    Experiment experiment =
        (choices, most) -> {
          long until = choices.getOrDefault(silent, Long.MAX_VALUE);
          List<TraceEvent> events = new ArrayList<>();
          for (long time = 0; time <= 1_000 && time < until; time += 100) {
            events.add(new TraceEvent.Caption(events.size(), time, "sends"));
          }
          boolean fails = until > 700 && events.size() <= most;
          return run(choices, events, fails ? List.of(finding("promise-kept")) : List.of());
        };

    ShrinkResult shrunk = shrink(experiment, experiment.run(Map.of(), Integer.MAX_VALUE));

    assertThat(shrunk.trace().choices()).containsExactly(new Choice(silent, 701));
  }

  @Test
  void messagesThatTheViolationDoesNotNeedAreLost() {
    List<TraceEvent> sends = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      sends.add(
          new TraceEvent.Send(id, 0, id, 0, 1, new PrepareArgs(0, id), TraceEvent.NONE, null));
    }
    List<String> losses =
        DroppableMessages.list(sends).stream().map(DroppableMessages.Loss::key).toList();
    Experiment experiment =
        (choices, _) -> {
          List<TraceEvent> events = new ArrayList<>(sends);
          for (int id = 0; id < 3; id++) {
            if (!choices.containsKey(losses.get(id))) {
              events.add(new TraceEvent.Deliver(events.size(), 0, id, 0, 1, id));
            }
          }
          boolean fails = !choices.containsKey(losses.get(1));
          return run(choices, events, fails ? List.of(finding("promise-kept")) : List.of());
        };

    ShrinkResult shrunk = shrink(experiment, experiment.run(Map.of(), Integer.MAX_VALUE));

    assertThat(shrunk.trace().choiceValues()).containsOnlyKeys(losses.get(0), losses.get(2));
  }

  @Test
  void missedLimitMustKeepItsCauseButAViolatedInvariantNeedNot() {
    assertThat(causeAfterShrinking("rpc-budget")).isEqualTo("original");
    assertThat(causeAfterShrinking("promise-kept")).isEqualTo("other");
  }

  /** The rule is violated in every run, but for another cause once the only choice is reset. */
  private static String causeAfterShrinking(String rule) {
    Experiment experiment =
        (choices, _) -> {
          String cause = choices.containsKey("a0") ? "original" : "other";
          return run(
              choices,
              List.of(),
              List.of(finding(rule).because(cause == null ? null : ViolationCause.withId(cause))));
        };
    RunResult failing = experiment.run(Map.of("a0", 1L), Integer.MAX_VALUE);
    return shrink(experiment, failing).trace().failure().orElseThrow().cause().id();
  }

  @Test
  void longValuesAddToTheCostOfAReplay() {
    assertThat(priceOfProposing("v")).isEqualTo(1);
    assertThat(priceOfProposing("v".repeat(12_800))).isEqualTo(101);
  }

  private static long priceOfProposing(String text) {
    Value value = new Value.Text(text);
    TraceEvent call = new TraceEvent.Start(0, 0, 0, 0, value, TraceEvent.NONE, null);
    return Shrinker.replayCost(run(Map.of(), List.of(call), List.of()).trace());
  }

  @Test
  void shorterRunThatViolatesAnotherRuleIsDiscarded() {
    Experiment experiment =
        scenario(happens -> happens.contains("s7") ? "promise-kept" : "promise-rises");
    ShrinkResult shrunk = shrink(experiment, runWithAllChoices(experiment));
    assertThat(noteTexts(shrunk)).containsExactly("s7");
    assertThat(shrunk.trace().findings().getFirst().ruleId()).isEqualTo("promise-kept");
  }

  @Test
  void valuesBecomeAsSmallAsTheRuleAllows() {
    Experiment experiment =
        (choices, _) -> {
          long value = choices.getOrDefault("latency/x", 0L);
          List<Finding> findings = value >= 300 ? List.of(finding("one-choice")) : List.of();
          List<Choice> made = List.of(new Choice("latency/x", value));
          return new RunResult(new Trace(HEADER, made, List.of(), findings), List.of());
        };
    RunResult failing = experiment.run(Map.of("latency/x", 999_999L), Integer.MAX_VALUE);
    ShrinkResult shrunk = shrink(experiment, failing);
    assertThat(shrunk.trace().choices().getFirst().value()).isBetween(300L, 599L);
  }

  @Test
  void noStepIsOmittedFromARunThatMissedALimit() {
    Experiment experiment = scenario(_ -> "rpc-budget");
    ShrinkResult shrunk = shrink(experiment, runWithAllChoices(experiment));
    assertThat(noteTexts(shrunk)).as("no fault is left, every step is").hasSize(30).contains("s0");
  }

  @Test
  void noStepIsOmittedFromARandomizedRunThatMissedALimit() {
    Experiment plain = scenario(_ -> "rpc-budget");
    Experiment withParts =
        (choices, most) -> {
          RunResult run = plain.run(choices, most);
          return new RunResult(run.trace(), run.steps(), List.of(List.of("skip/cycle/0")), null);
        };

    assertThat(noteTexts(shrink(withParts, runWithAllChoices(withParts)))).hasSize(30);
  }

  @Test
  void resultIsIncompleteIfTheBudgetRunsOut() {
    List<TraceEvent> many = new ArrayList<>();
    for (int i = 0; i < 400_000; i++) {
      many.add(new TraceEvent.Caption(i, i, "x"));
    }
    List<Choice> made = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      made.add(new Choice("a" + i, 1));
    }
    RunResult failing =
        new RunResult(new Trace(HEADER, made, many, List.of(finding("stable"))), List.of());
    RunResult passing = new RunResult(new Trace(HEADER, made, many, List.of()), List.of());
    ShrinkResult shrunk = shrink((_, _) -> passing, failing);
    assertThat(shrunk.complete()).isFalse();
    assertThat(shrunk.runs()).isEqualTo(3);
    assertThat(shrunk.trace()).isSameAs(failing.trace());
  }

  @Test
  void passingRunIsRejected() {
    Experiment experiment = scenario(_ -> "");
    RunResult passed = runWithAllChoices(experiment);
    assertThatThrownBy(() -> shrink(experiment, passed))
        .isInstanceOf(IllegalArgumentException.class);
  }

  static ShrinkResult shrink(Experiment experiment, RunResult failing) {
    return Shrinker.shrink(
        experiment, failing, new EventBudget(Shrinker.DEFAULT_BUDGET_EVENTS, () -> 0));
  }
}
