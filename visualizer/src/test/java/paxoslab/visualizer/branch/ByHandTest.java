package paxoslab.visualizer.branch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.Placement;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveStep;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.WhatIfChange.Kind;

class ByHandTest {
  private static final Solution REFERENCE = Runs.reference();

  @TempDir Path directory;

  private static WhatIf begin() throws NoWhatIfException {
    return WhatIf.startManualRun(REFERENCE, 3);
  }

  private static List<String> waiting(Branch run) {
    return run.optionsAt(run.lastStep()).waiting().stream().map(InFlightMessage::text).toList();
  }

  private static WhatIfChange end(InFlightMessage message, Kind kind) {
    return message.fates().stream().filter(end -> end.kind() == kind).findFirst().orElseThrow();
  }

  private static InFlightMessage find(Branch run, String text) {
    return run.optionsAt(run.lastStep()).waiting().stream()
        .filter(message -> message.text().equals(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError(text + " is not among " + waiting(run)));
  }

  private static Branch deliver(WhatIf live, Branch run, String... messages) {
    Branch last = run;
    for (String message : messages) {
      last = live.branchFrom(last, end(find(last, message), Kind.DELIVER));
    }
    return last;
  }

  private static boolean isDecided(Branch run, int peer) {
    return run.trace().events().stream()
        .anyMatch(e -> e instanceof TraceEvent.StatusIs r && r.peer() == peer && r.value() != null);
  }

  /** Asserts that the earlier events are unchanged. */
  private static void assertExtendsParent(Branch after, Branch before) {
    List<TraceEvent> events = before.trace().events();
    assertThat(after.trace().events().subList(0, events.size())).isEqualTo(events);
  }

  @Test
  void manualRunStartsWithNewPeers() throws Exception {
    Branch nothing = begin().original();
    assertThat(nothing.trace().events()).noneMatch(e -> e instanceof TraceEvent.Send);
    assertThat(nothing.title()).isEqualTo("nothing has happened");
    assertThat(waiting(nothing)).isEmpty();
    assertThat(LiveRun.now(nothing.trace())).isZero();
  }

  @Test
  void deliveringAMajoritysMessagesDecidesTheValue() throws Exception {
    WhatIf live = begin();
    Branch started = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    assertThat(started.title()).isEqualTo("p0 start(0, \"x\")");
    assertThat(waiting(started))
        .as("what p0 sends to itself has arrived")
        .containsExactly("prepare 3 from p0 to p1", "prepare 3 from p0 to p2");
    Branch run =
        deliver(
            live,
            started,
            "prepare 3 from p0 to p2",
            "promise 3 from p2 to p0",
            "accept 3 \"x\" from p0 to p2");
    assertThat(isDecided(run, 0)).isFalse();
    run = deliver(live, run, "the reply \"accepted\" from p2 to p0");
    assertExtendsParent(run, started);
    assertThat(isDecided(run, 0)).as(waiting(run).toString()).isTrue();
    assertThat(LiveRun.now(run.trace())).as("a microsecond a message").isEqualTo(4);
    assertThat(waiting(run)).contains("prepare 3 from p0 to p1");
  }

  @Test
  void aDroppedMessageNeverArrives() throws Exception {
    WhatIf live = begin();
    Branch started = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    Branch run = live.branchFrom(started, end(find(started, "prepare 3 from p0 to p1"), Kind.DROP));
    assertThat(run.title()).isEqualTo("drop prepare 3 from p0 to p1");
    assertThat(waiting(run)).containsExactly("prepare 3 from p0 to p2");
    assertThat(run.trace().events()).anyMatch(e -> e instanceof TraceEvent.Drop);
  }

  @Test
  void aDelayedMessageComesWhenTimePasses() throws Exception {
    WhatIf live = begin();
    Branch started = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    Branch run =
        live.branchFrom(started, end(find(started, "prepare 3 from p0 to p1"), Kind.DELAY));
    assertThat(run.title()).isEqualTo("delay prepare 3 from p0 to p1 by 1 s");
    assertThat(waiting(run)).as("it is still under way").hasSize(2);
    assertThat(run.trace().events()).isEqualTo(started.trace().events());
    for (int timeouts = 0; timeouts < 20 && LiveRun.now(run.trace()) < 1_000_000; timeouts++) {
      run = live.waitForNextEvent(run).orElseThrow();
    }
    assertThat(run.trace().events())
        .anyMatch(e -> e instanceof TraceEvent.Deliver d && d.to() == 1 && d.t() == 1_000_000);
  }

  @Test
  void aRequestCanArriveTwice() throws Exception {
    WhatIf live = begin();
    Branch started = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    Branch run =
        live.branchFrom(started, end(find(started, "prepare 3 from p0 to p1"), Kind.TWICE));
    assertExtendsParent(run, started);
    assertThat(run.trace().events())
        .filteredOn(e -> e instanceof TraceEvent.Deliver d && d.to() == 1)
        .hasSize(2);
    assertThat(waiting(run)).contains("prepare 3 from p0 to p2").anyMatch(s -> s.contains("p1 to"));
    Branch on = live.branchFrom(run, end(find(run, "prepare 3 from p0 to p2"), Kind.DELIVER));
    assertExtendsParent(on, run);
  }

  @Test
  void overACutLinkNothingArrivesUntilItHeals() throws Exception {
    WhatIf live = begin();
    Branch run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    run = live.branchFrom(run, LiveStep.cutOff(2));
    assertThat(run.title()).isEqualTo("cut off p2");
    assertThat(waiting(run)).containsExactly("prepare 3 from p0 to p1");
    assertThat(run.optionsAt(run.lastStep()).obstacles())
        .contains("prepare 3 from p0 to p2 can't arrive now: the link is cut.");
    run = live.branchFrom(run, LiveStep.heal());
    assertThat(waiting(run)).hasSize(2);
    run = live.branchFrom(run, LiveStep.cut(0, 1));
    assertThat(waiting(run)).containsExactly("prepare 3 from p0 to p2");
    Trace trace = run.trace();
    assertThat(
            TraceDiff.first(
                trace, Scenario.of(trace.header(), REFERENCE, Placement.THIS_JVM).run(trace)))
        .isEmpty();
  }

  @Test
  void waitingAdvancesTimeToTheNextTimeout() throws Exception {
    WhatIf live = begin();
    Branch started = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    Branch run = live.waitForNextEvent(started).orElseThrow();
    assertThat(LiveRun.now(run.trace())).isEqualTo(500_000);
    assertThat(run.title()).isEqualTo("500 ms pass");
    assertExtendsParent(run, started);
    assertThat(run.trace().events()).anyMatch(e -> e instanceof TraceEvent.Timeout);
    assertThat(waiting(run)).as("a request may come late").contains("prepare 3 from p0 to p1");
  }

  @Test
  void waitingCreatesNoBranchIfNothingIsDue() throws Exception {
    WhatIf live = begin();
    assertThat(live.waitForNextEvent(live.original())).isEmpty();
    assertThat(live.tree()).as("looking is no branch").hasSize(1);
  }

  @Test
  void deliveringAllMessagesKeepsTheirOrder() throws Exception {
    WhatIf live = begin();
    Branch run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    run =
        live.branchFrom(run, WhatIfChange.deliverAll(run, run.optionsAt(run.lastStep()).waiting()));
    assertThat(run.title()).isEqualTo("deliver all 2 messages");
    assertThat(waiting(run)).containsExactly("promise 3 from p1 to p0", "promise 3 from p2 to p0");
    while (!(isDecided(run, 0) && isDecided(run, 1) && isDecided(run, 2))) {
      assertThat(waiting(run)).isNotEmpty();
      run =
          live.branchFrom(
              run, WhatIfChange.deliverAll(run, run.optionsAt(run.lastStep()).waiting()));
    }
  }

  @Test
  void userCanKillAPeerAndCallDone() throws Exception {
    WhatIf live = begin();
    Branch run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    run = live.branchFrom(run, LiveStep.kill(1));
    assertThat(waiting(run)).containsExactly("prepare 3 from p0 to p2");
    assertThat(run.optionsAt(run.lastStep()).obstacles()).contains("p1 has stopped.");
    run = live.branchFrom(run, LiveStep.done(2, 0));
    assertThat(run.trace().events()).anyMatch(e -> e instanceof TraceEvent.Done && e.peer() == 2);
  }

  @Test
  void earlierStateCanBeContinuedWithADifferentStep() throws Exception {
    WhatIf live = begin();
    Branch started = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    Branch toP1 = deliver(live, started, "prepare 3 from p0 to p1");
    Branch toP2 = deliver(live, started, "prepare 3 from p0 to p2");
    assertThat(toP1.parent()).contains(started);
    assertThat(toP2.parent()).contains(started);
    assertThat(live.tree()).containsExactly(live.original(), started, toP1, toP2);
  }

  @Test
  void violationEndsTheRun() throws Exception {
    WhatIf live = WhatIf.startManualRun(Runs.faulty("proposer-counts-lost-promises"), 3);
    Branch run = live.branchFrom(live.original(), LiveStep.start(0, 0, "x"));
    run = live.waitForNextEvent(run).orElseThrow();
    assertThat(run.trace().failure().orElseThrow().ruleId()).isEqualTo("quorum-before-accept");
    assertThat(waiting(run)).isEmpty();
  }

  @Test
  void savedRunCanBeReplayedAndContinued() throws Exception {
    WhatIf live = begin();
    Branch run = live.branchFrom(live.original(), LiveStep.start(1, 4, "a/b \"c\""));
    run = deliver(live, run, waiting(run).getFirst());
    run = live.branchFrom(run, end(find(run, waiting(run).getFirst()), Kind.DROP));
    run = live.waitForNextEvent(run).orElseThrow();
    run = live.branchFrom(run, LiveStep.start(0, 4, ""));
    Path file = directory.resolve("live.jsonl.gz");
    TraceWriter.write(file, run.trace());
    Trace read = TraceReader.read(file).trace();
    assertThat(TraceDiff.first(run.trace(), read)).isEmpty();
    Trace replayed = Scenario.of(read.header(), REFERENCE, Placement.THIS_JVM).run(read);
    assertThat(TraceDiff.first(read, replayed)).isEmpty();
    WhatIf back = WhatIf.of(read, REFERENCE);
    Branch reopened = back.original();
    assertThat(waiting(reopened)).isEqualTo(waiting(run));
    Branch on = back.branchFrom(reopened, Runs.changes(reopened, reopened.lastStep()).getFirst());
    assertExtendsParent(on, run);
  }

  @Test
  void rejectedSolutionCannotStartAManualRun() {
    assertThatThrownBy(() -> WhatIf.startManualRun(REFERENCE, 10))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("peers must be 1 to 9, not 10");
  }
}
