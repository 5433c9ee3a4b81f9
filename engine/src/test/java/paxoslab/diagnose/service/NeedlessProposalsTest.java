package paxoslab.diagnose.service;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

class NeedlessProposalsTest {
  private static final Header HEADER = StalledOperationTest.header("", "s0", "s1", "c0");

  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void instancesThatNobodyWaitsForAreCountedByServer() {
    events.add(new TraceEvent.Invoke(0, 0, 2, "get", 0, "k", null));
    events.add(new TraceEvent.Return(1, 0, 2, "get", 0, null, NONE));
    start(0, 0);
    assertThat(NeedlessProposals.detect(events, HEADER)).as("one may be an accident").isEmpty();

    start(1, 1);
    assertThat(text())
        .isEqualTo(
            "s1 was the first to start 1 instance after the last client operation had completed");

    start(1, 2);
    start(1, 0);
    assertThat(text())
        .isEqualTo(
            "s1 was the first to start 2 instances after the last client operation had completed");
  }

  @Test
  void runWithoutOperationsIsDescribedWithoutALastOperation() {
    start(0, 0);
    start(0, 1);
    assertThat(text()).contains("2 instances").doesNotContain("completed");
  }

  private void start(int server, int seq) {
    Value value = new Value.Scalar(seq);
    events.add(new TraceEvent.Start(events.size(), 0, server, seq, value));
  }

  private String text() {
    return NeedlessProposals.detect(events, HEADER).orElseThrow().text();
  }
}
