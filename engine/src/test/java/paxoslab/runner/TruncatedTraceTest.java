package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TruncatedTrace;

/** A run that reached a limit leaves a small trace. */
class TruncatedTraceTest {
  @Test
  void runThatLogsTooMuchKeepsItsBeginning() {
    String code =
        """
        public void start(int seq, Object value) {
          while (true) env.log("x".repeat(1_000));
        }
        """;
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(PeerSource.peer(code), pool).run(OneStart.LESSON, 1);
      Finding failure = run.failure().orElseThrow();
      assertThat(failure.ruleId()).isEqualTo("run-limits");
      assertThat(run.printed()).isGreaterThan(4_000);
      assertThat(run.trace().events()).hasSizeBetween(100, 300);
      TraceEvent last = run.trace().events().getLast();
      assertThat(failure.at()).isLessThanOrEqualTo(last.id());
    }
  }

  /** Otherwise a student would be asked about loops. */
  @Test
  void violationOfATruncatedRunKeepsItsCause() {
    String code =
        "public void start(int seq, Object value) { throw new OutOfMemoryError(\"as if\"); }";
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(PeerSource.peer(code), pool).run(OneStart.LESSON, 1);
      Finding failure = run.failure().orElseThrow();
      assertThat(failure.ruleId()).isEqualTo("run-limits");
      assertThat(failure.cause()).isEqualTo(Cause.MEMORY_FILLED);
    }
  }

  @Test
  void truncationEndsBetweenStepsAndMovesTheViolationToASimilarRequest() {
    TraceBuilder run = TraceBuilder.peers(4);
    while (run.last() < 10_200) {
      run.tick(0).sendPrepare(0, 1, 4);
      run.sendPrepare(0, 2, 4);
      run.duplicate(run.sendPrepare(0, 3, 4));
      run.sendPrepare(0, 3, 8);
    }
    run.sendPrepare(0, 1, 4);
    Trace whole = run.trace();
    Finding limit = Finding.of(HostRules.RUN_LIMITS, "too many").at(run.last(), 0);

    Trace cut =
        TruncatedTrace.truncateIfRunTooLong(
            new Trace(whole.header(), List.of(), whole.events(), List.of(limit)));

    assertThat(TruncatedTrace.isTruncated(cut)).isTrue();
    assertThat(whole.events().get(cut.events().size())).isInstanceOf(TraceEvent.Timer.class);
    assertThat(cut.events().get(cut.failure().orElseThrow().at()))
        .isInstanceOfSatisfying(TraceEvent.Send.class, send -> assertThat(send.to()).isEqualTo(1));
  }
}
