package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PutArgs;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

class SentRequestsTest {
  private static final int CLIENT = 1;

  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void wrongResultIsShownWithTheLastRequestOfEachOperationThatSentOne() {
    events.add(new TraceEvent.Call(0, 0, CLIENT, "put", 0, null, "k", NONE));
    events.add(new TraceEvent.Send(1, 0, 0, CLIENT, 0, new PutArgs("k", "v", "c", 3), 0, "C:5"));
    events.add(new TraceEvent.Send(2, 0, 1, CLIENT, 0, new PutArgs("v", "k", "c", 7), 0, "C:9"));
    events.add(TraceEvent.Result.ofStore(3, 0, CLIENT, "put", 0, null, NONE));
    events.add(new TraceEvent.Call(4, 0, CLIENT, "get", 1, null, "k", NONE));
    events.add(TraceEvent.Result.ofStore(5, 0, CLIENT, "get", 1, null, NONE));
    Finding wrong =
        Finding.of(LabRules.LINEARIZABLE, "Wrong.").at(5, CLIENT).shownBy(List.of(3, 5), null);
    TraceIndex index =
        new TraceIndex(
            new Trace(TraceBuilder.peers(2).trace().header(), List.of(), events, List.of()));

    assertThat(SentRequests.describe(wrong, index))
        .singleElement()
        .asString()
        .contains("key=\"v\"", "opId=7", "C:9");
    assertThat(SentRequests.describe(wrong.because(Cause.LOCAL_READ.id()), index)).isEmpty();
  }
}
