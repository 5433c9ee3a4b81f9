package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.scenario.Bounds;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.wire.Decoder;

/** What a law's {@code stalls} does to the points of a test that fails an expectation. */
class StallCreditTest {
  private final Trace trace = TraceBuilder.peers(3).prepare(0, 1, 5).trace();
  private final Law idle =
      Law.of("idle", "Nobody idles.").stalls(end -> end.breaksByItself("{p} idles."));

  /** Of 10 points, if one seed passes and the other fails an expectation. */
  private int earned(boolean partial, Law... laws) throws NoSuchMethodException {
    Decoder decoder = new Decoder(getClass().getClassLoader());
    FailureCauses causes =
        new FailureCauses(trace.header(), List.of(laws), decoder, false, trace.events());
    Finding reported = causes.causeOf(Finding.of(Rules.LESSON, "no leader"));
    LessonMethod lesson =
        new LessonMethod(
            "T01",
            "A test",
            "Topic",
            1,
            10,
            2,
            partial,
            List.of(3),
            0,
            Bounds.USUAL,
            Set.of(),
            Object.class.getMethod("toString"),
            null);
    return new LessonResult(lesson, List.of(run(), run(reported))).earned();
  }

  private SeedRun run(Finding... findings) {
    return new SeedRun(
        new Trace(trace.header(), List.of(), trace.events(), List.of(findings)), 1, 0);
  }

  @Test
  void explainedExpectationAllowsPartialCredit() throws NoSuchMethodException {
    assertThat(earned(true)).isZero();
    assertThat(earned(true, idle)).isEqualTo(5);
  }

  @Test
  void withoutPartialCreditAnExplainedExpectationEarnsNothing() throws NoSuchMethodException {
    assertThat(earned(false)).isZero();
    assertThat(earned(false, idle)).isZero();
  }
}
