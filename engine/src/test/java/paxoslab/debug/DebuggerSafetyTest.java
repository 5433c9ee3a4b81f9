package paxoslab.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.debug.DebuggedRun.named;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.diagnose.Hints;
import paxoslab.trace.TraceEvent;

/** Recording doesn't affect the student's code, and a notice explains anything omitted. */
@Tag("slow")
class DebuggerSafetyTest {
  private static final DebuggedRun COUNTER = DebuggedRun.of("counter", "Z01");
  private static final String FIELD = "private int sum;";
  private static final String ADDITION = "sum += args.by();";

  /** Each method of these classes would show in the sum if it ran. */
  private static final String UNUSUAL_FIELDS =
      """
      private int sum;
      class Noisy {
        Noisy next = this;
        public String toString() { sum += 100; return ""; }
        public int hashCode() { sum += 100; return 1; }
        public boolean equals(Object other) { sum += 100; return false; }
      }
      class Lazy extends java.util.AbstractList<Integer> {
        public Integer get(int i) { return sum += 100; }
        public int size() { sum += 100; return 1; }
      }
      class Counting extends java.util.ArrayList<Integer> {
        public java.util.Iterator<Integer> iterator() { sum += 100; return super.iterator(); }
      }
      Noisy noisy = new Noisy();
      Object inList = List.of(noisy);
      Object lazy = new Lazy();
      Object wrapped = java.util.Collections.unmodifiableCollection(new Lazy());
      Object counting = new Counting();
      int[] huge = new int[100_000];
      String escape = "\\u001b[2J";
      """;

  private static List<DebugNotice.Kind> kinds(List<DebugNotice> notices) {
    return notices.stream().map(DebugNotice::kind).toList();
  }

  private static DebugNotice.Kind noticeOf(Variable variable) {
    return variable.notice().orElseThrow().kind();
  }

  @Tag("ci")
  @Test
  void noticeForAServerScriptedFromTheStartNamesNoEvent() throws DebugException {
    Recording scripted = DebuggedRun.of("multipaxos", "H19").debugger().record(2);

    assertThat(scripted.notices())
        .singleElement()
        .matches(notice -> !notice.text().contains("event"));
  }

  @Test
  void readingRunsNoStudentMethodAndSaysWhatItLeavesOut() throws DebugException {
    DebuggedRun run = DebuggedRun.of("counter", "Z01", FIELD, UNUSUAL_FIELDS);

    Recording server = run.debugger().record(0);
    List<Variable> fields = server.fields(run.lastEvent());

    assertThat(server.values("sum"))
        .extracting(VariableSample::text)
        .containsExactly("0", "5", "7");
    assertThat(noticeOf(named(fields, "wrapped"))).isEqualTo(DebugNotice.Kind.UNREADABLE);
    assertThat(noticeOf(named(fields, "counting"))).isEqualTo(DebugNotice.Kind.UNREADABLE);
    assertThat(noticeOf(named(fields, "huge"))).isEqualTo(DebugNotice.Kind.HUGE_COLLECTION);
    Variable next = named(named(fields, "noisy").children(), "next");
    assertThat(noticeOf(next)).isEqualTo(DebugNotice.Kind.CYCLE);
    assertThat(next.children()).isEmpty();
    assertThat(named(fields, "inList").text()).isEqualTo("[Noisy(<cycle>)]");
    assertThat(named(fields, "escape").text()).isEqualTo("\"\\u001b[2J\"");
  }

  @Test
  void readingDoesNotReorderAnAccessOrderedMap() throws DebugException {
    DebuggedRun run =
        DebuggedRun.of(
            "counter",
            "Z01",
            FIELD,
            FIELD + " Map<Integer, Integer> used = new java.util.LinkedHashMap<>(4, 1, true);",
            ADDITION,
            ADDITION + " used.put(9, 0); used.put(sum, 0); used.get(9);");

    assertThat(named(run.debugger().record(0).fields(run.lastEvent()), "used").text())
        .isEqualTo("{5=0, 7=0, 9=0}");
  }

  @Test
  void anEndlessLoopShowsItsLinesWithANotice() throws DebugException {
    DebuggedRun run = DebuggedRun.of("counter", "Z01", ADDITION, "while (sum >= 0) { sum |= 1; }");
    Debugger debugger = run.debugger();

    NodeStep step = debugger.record(0).step(debugger.failingEvent().orElseThrow()).orElseThrow();

    assertThat(kinds(step.notices())).containsExactly(DebugNotice.Kind.TRUNCATED);
    assertThat(run.code(step.lines().getLast().place())).startsWith("while");
  }

  @Test
  void codeWithANewLogLineShowsTheWholeRunUnderItsRecordedIds() throws DebugException {
    DebuggedRun run =
        COUNTER.thenEdited(
            "int me, Env env) {}",
            "int me, Env env) { this.env = env; } Env env;",
            ADDITION,
            ADDITION + " env.log(\"sum \" + sum);");
    Debugger debugger = run.debugger();

    assertThat(kinds(debugger.notices())).containsExactly(DebugNotice.Kind.CHANGED_CODE);
    assertThat(debugger.record(0).notices()).isEmpty();
    assertThat(debugger.record(0).values("sum"))
        .isEqualTo(COUNTER.debugger().record(0).values("sum"));
  }

  @Test
  void divergingCodeShowsOnlyTheEventsBeforeTheDivergence() throws DebugException {
    Recording server = COUNTER.thenEdited(ADDITION, "sum = args.by();").debugger().record(0);
    List<Integer> replies = COUNTER.events(TraceEvent.Reply.class, 0);

    assertThat(kinds(server.notices())).containsExactly(DebugNotice.Kind.DIVERGES);
    assertThat(server.step(replies.get(0))).isPresent();
    assertThat(server.covers(replies.get(1))).isFalse();
    assertThat(server.fields(replies.get(1))).isEmpty();
  }

  @Test
  void withoutHintsNoFailingStepIsSelectedButAllStepsAreAvailable() throws DebugException {
    DebuggedRun run = DebuggedRun.of("counter", "Z01", ADDITION, "sum += 1 / sum;");
    Debugger withheld = run.debugger(false, Hints.NONE);

    assertThat(run.code(run.debugger().failingLine().orElseThrow())).isEqualTo("sum += 1 / sum;");
    assertThat(withheld.failingEvent()).isEmpty();
    assertThat(withheld.failingLine()).isEmpty();
    assertThat(kinds(withheld.notices())).containsExactly(DebugNotice.Kind.HINTS);
    assertThat(withheld.record(0).step(run.lastEvent()).orElseThrow().lines()).isNotEmpty();
  }

  @Test
  void theSandboxShowsTheSameSteps() throws DebugException {
    Recording here = COUNTER.debugger().record(0);

    Recording there = COUNTER.debugger(true, Hints.FULL).record(0);

    assertThat(there.notices()).isEmpty();
    assertThat(there.steps()).hasSizeGreaterThan(1).isEqualTo(here.steps());
    here.steps().forEach(event -> assertThat(there.step(event)).isEqualTo(here.step(event)));
  }
}
