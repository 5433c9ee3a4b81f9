package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** An invariant's explanation of a reply replaces only a failure to which that reply has led. */
class CandidateCausesTest {
  private static final int SERVER = 0;
  private static final int CLIENT = 1;
  private static final String EXPLAINED = "explained";

  private final List<TraceEvent> events = new ArrayList<>();
  private final CandidateCauses causes = new CandidateCauses(new RunIndex(events));
  private final TraceEvent call = add(new TraceEvent.Invoke(0, 0, CLIENT, "get", 0, "key", null));

  private TraceEvent add(TraceEvent event) {
    events.add(event);
    causes.on(event);
    return event;
  }

  /** A request of the client, and the reply that it receives. */
  private TraceEvent reply(boolean ok, String value) {
    int id = events.size();
    LabRequest request = new LabRequest(new Value.Struct("GetArgs", List.of()));
    List<Value.Field> fields =
        List.of(
            new Value.Field("ok", new Value.Scalar(ok)),
            new Value.Field("value", new Value.Text(value)));
    LabReply msg = new LabReply(new Value.Struct("GetReply", fields));
    add(new TraceEvent.Send(id, 0, id, CLIENT, SERVER, request, NONE, null));
    add(new TraceEvent.Deliver(id + 1, 0, id, CLIENT, SERVER, id));
    TraceEvent reply = add(new TraceEvent.Reply(id + 2, 0, id, SERVER, CLIENT, msg, id + 1, null));
    add(new TraceEvent.DeliverReply(id + 3, 0, id, SERVER, CLIENT, reply.id()));
    return reply;
  }

  private void explain(TraceEvent reply) {
    causes.add(reply, SERVER, CLIENT, () -> violation(EXPLAINED, reply));
  }

  private static Finding violation(String rule, TraceEvent at) {
    return new Finding(
        ViolatedRule.withId(rule),
        Severity.HARD,
        at.id(),
        at.peer(),
        "Wrong.",
        List.of(at.id()),
        null);
  }

  private Finding wrongResult() {
    return violation(
        "wrong", add(new TraceEvent.Return(events.size(), 0, CLIENT, "get", 0, null, NONE)));
  }

  private Finding stall() {
    return violation("stall", call).at(NONE, CLIENT);
  }

  @Test
  void okReplyExplainsAWrongResultButNoStall() {
    explain(reply(true, "old"));

    assertThat(causes.causeOf(stall())).isEqualTo(stall());
    assertThat(causes.causeOf(wrongResult()).ruleId()).isEqualTo(EXPLAINED);
  }

  @Test
  void rejectionExplainsAStallButNoWrongResult() {
    explain(reply(false, ""));
    assertThat(causes.causeOf(stall()).ruleId()).isEqualTo(EXPLAINED);

    reply(true, "old");
    Finding wrong = wrongResult();
    assertThat(causes.causeOf(wrong)).isEqualTo(wrong);
  }

  @Test
  void noReplyExplainsAResultThatTheClientMadeUp() {
    explain(reply(true, "old"));
    Finding madeUp = wrongResult().because(Cause.MADE_UP);

    assertThat(causes.causeOf(madeUp)).isEqualTo(madeUp);
  }

  @Test
  void exceptionAfterAnExplainedReplyShowsAtItsOwnEvent() {
    TraceEvent earlier = add(new TraceEvent.Timer(events.size(), 0, SERVER, NONE));
    causes.add(earlier, SERVER, CLIENT, () -> violation(EXPLAINED, earlier));
    TraceEvent later = add(new TraceEvent.Timer(events.size(), 0, SERVER, NONE));

    Finding reported = causes.causeOf(violation("exception", later).because(Cause.BAD_INDEX));

    assertThat(reported.ruleId()).isEqualTo(EXPLAINED);
    assertThat(reported.at()).isEqualTo(later.id());
    assertThat(reported.steps()).extracting(Finding.Step::event).endsWith(later.id());
  }
}
