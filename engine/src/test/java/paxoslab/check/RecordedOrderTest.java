package paxoslab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.history.Model;
import paxoslab.history.Operation;
import paxoslab.history.ServiceChecks;
import paxoslab.rules.Cause;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** In a run many events share a microsecond: their order tells which operation came first. */
class RecordedOrderTest {
  private static final long ONE_TIME = 7_000;
  private static final int C0 = 1;
  private static final int C1 = 2;

  private final List<TraceEvent> events = new ArrayList<>();

  private void call(int client, String op, String value) {
    Value text = value == null ? null : new Value.Text(value);
    events.add(new TraceEvent.Invoke(events.size(), ONE_TIME, client, op, 0, "greeting", text));
  }

  private void done(int client, String op, String read) {
    Value text = read == null ? null : new Value.Text(read);
    events.add(
        new TraceEvent.Return(events.size(), ONE_TIME, client, op, 0, text, TraceEvent.NONE));
  }

  private static Header header(Map<String, String> params) {
    List<Header.Node> nodes =
        List.of(
            new Header.Node("s0", Header.Node.SERVER),
            new Header.Node("c0", Header.Node.CLIENT),
            new Header.Node("c1", Header.Node.CLIENT));
    return new Header("K00", "hand-made", 1, params, nodes, null, null, 500_000);
  }

  private List<String> ofStore() {
    List<String> rules = new ArrayList<>();
    Checks checks = new Checks(header(Map.of()), finding -> rules.add(finding.ruleId()));
    events.forEach(checks::on);
    checks.end();
    rules.remove("kv-answered"); // No server takes part here.
    return rules;
  }

  @Test
  void getThatIsCalledAfterAPutWasAnsweredMustShowIt() {
    call(C0, "put", "hello");
    done(C0, "put", null);
    call(C1, "get", null);
    done(C1, "get", "");

    assertThat(ofStore()).containsExactly("kv-linearizable");
  }

  @Test
  void getThatIsCalledBeforeAPutIsAnsweredMayMissIt() {
    call(C0, "put", "hello");
    call(C1, "get", null);
    done(C0, "put", null);
    done(C1, "get", "");

    assertThat(ofStore()).isEmpty();
  }

  @Test
  void resultsInOtherLabsAreAlsoCheckedInEventOrder() {
    call(C0, "write", "hello");
    done(C0, "write", null);
    call(C1, "read", null);
    done(C1, "read", "");
    assertThat(ofRegister()).containsExactly("linearizable");

    events.clear();
    call(C0, "write", "hello");
    call(C1, "read", null);
    done(C0, "write", null);
    done(C1, "read", "");
    assertThat(ofRegister()).isEmpty();
  }

  @Test
  void wrongResultComesBeforeTheUnsentOperationThatExplainsIt() {
    call(C0, "write", "hello");
    done(C0, "write", null);
    call(C1, "read", null);
    done(C1, "read", "");
    assertThat(findingsOfRegister().getFirst().text())
        .containsSubsequence("read(", "c0's write(", "no request");

    events.clear();
    call(C1, "read", null);
    done(C1, "read", "hello");
    assertThat(findingsOfRegister().getFirst().text()).containsSubsequence("hello", "no request");
  }

  @Test
  void unsentOperationIsReportedInsteadOfAPossibleRepeat() {
    call(C0, "write", "old");
    int sent = events.size();
    LabRequest write = new LabRequest(new Value.Struct("Write", List.of()));
    events.add(new TraceEvent.Send(sent, ONE_TIME, 0, C0, 0, write, TraceEvent.NONE, null));
    events.add(new TraceEvent.Deliver(events.size(), ONE_TIME, 0, C0, 0, sent));
    events.add(new TraceEvent.Deliver(events.size(), ONE_TIME, 0, C0, 0, sent));
    done(C0, "write", null);
    call(C1, "write", "new");
    done(C1, "write", null);
    call(C1, "read", null);
    done(C1, "read", "old");

    assertThat(findingsOfRegister().getFirst().cause()).isEqualTo(Cause.MADE_UP);
  }

  @Test
  void unwrittenResultIsShownWithTheWriteOfTheCorrectValue() {
    served(C0, "write", "old", null);
    int write = events.size();
    served(C0, "write", "new", null);
    served(C1, "read", null, "oldnew");

    assertThat(findingsOfRegister().getFirst().evidence()).startsWith(write);
  }

  @Test
  void allNodesThatCrashTogetherAreInTheEvidence() {
    served(C0, "write", "old", null);
    int crash = events.size();
    events.add(new TraceEvent.Kill(crash, ONE_TIME, 0));
    events.add(new TraceEvent.Kill(crash + 1, ONE_TIME, C0));
    served(C1, "read", null, "");

    assertThat(findingsOfRegister().getFirst().evidence()).contains(crash, crash + 1);
  }

  @Test
  void oneOfSeveralCrashesIsNotSingledOut() {
    served(C0, "write", "old", null);
    int crash = events.size();
    events.add(new TraceEvent.Kill(crash, ONE_TIME - 1, 0));
    events.add(new TraceEvent.Restart(crash + 1, ONE_TIME - 1, 0, false));
    events.add(new TraceEvent.Kill(crash + 2, ONE_TIME, 0));
    served(C1, "read", null, "");

    assertThat(findingsOfRegister().getFirst().evidence()).doesNotContain(crash, crash + 2);
  }

  @Test
  void oldValueIsAStaleReadAlthoughItsWriteArrivedTwice() {
    served(C0, "write", "old", null);
    events.add(new TraceEvent.Deliver(events.size(), ONE_TIME, 1, C0, 0, 1));
    served(C1, "write", "new", null);
    int written = events.size() - 1;
    served(C0, "read", null, "old");
    Finding found = findingsOfRegister().getFirst();

    assertThat(found.ruleId()).isEqualTo("linearizable");
    assertThat(found.facts().anomaly()).isEqualTo(Anomaly.STALE_READ);
    assertThat(found.marks()).containsExactly(written, found.at());
  }

  @Test
  void oldValueIsADuplicateIfItsWriteArrivedAgainAfterTheNewOne() {
    served(C0, "write", "old", null);
    served(C1, "write", "new", null);
    events.add(new TraceEvent.Deliver(events.size(), ONE_TIME, 1, C0, 0, 1));
    served(C0, "read", null, "old");
    Finding found = findingsOfRegister().getFirst();

    assertThat(found.ruleId()).isEqualTo("once");
    assertThat(found.text()).as("the history allows both").contains("stale");
  }

  @Test
  void rejectedLateDuplicateIsNotReportedAsExecutedTwice() {
    served(C0, "write", "old", null);
    served(C1, "write", "new", null);
    int copy = events.size();
    Value.Field no = new Value.Field("ok", new Value.Scalar(false));
    LabReply rejection = new LabReply(new Value.Struct("Any", List.of(no)));
    events.add(new TraceEvent.Deliver(copy, ONE_TIME, 1, C0, 0, 1));
    events.add(new TraceEvent.Reply(copy + 1, ONE_TIME, 1, 0, C0, rejection, copy, null));
    served(C0, "read", null, "old");

    assertThat(findingsOfRegister().getFirst().facts().anomaly()).isEqualTo(Anomaly.STALE_READ);
  }

  @Test
  void readOfAnUnwrittenValueIsNotClassifiedAsAnAnomaly() {
    served(C0, "write", "old", null);
    served(C1, "read", null, "other");

    assertThat(findingsOfRegister().getFirst().facts().anomaly()).isEqualTo(Anomaly.NONE);
  }

  private void served(int client, String op, String value, String read) {
    call(client, op, value);
    int sent = events.size();
    Value.Struct body = new Value.Struct("Any", List.of());
    events.add(
        new TraceEvent.Send(sent, ONE_TIME, sent, client, 0, new LabRequest(body), sent - 1, null));
    events.add(new TraceEvent.Deliver(sent + 1, ONE_TIME, sent, client, 0, sent));
    events.add(
        new TraceEvent.Reply(
            sent + 2, ONE_TIME, sent, 0, client, new LabReply(body), sent + 1, null));
    events.add(new TraceEvent.DeliverReply(sent + 3, ONE_TIME, sent, 0, client, sent + 2));
    done(client, op, read);
  }

  private List<String> ofRegister() {
    return findingsOfRegister().stream().map(Finding::ruleId).toList();
  }

  private List<Finding> findingsOfRegister() {
    Model register = () -> new Holds("");
    List<Finding> findings = new ArrayList<>();
    ServiceChecks checks =
        new ServiceChecks(
            header(Map.of(Header.LAB, "register")),
            new RunIndex(events),
            register,
            findings::add,
            _ -> {});
    events.forEach(checks::on);
    return findings;
  }

  /** A register that holds one text; its key is an argument. */
  private record Holds(String text) implements Model.State {
    @Override
    public Model.State after(Operation operation) {
      if (operation.op().equals("write")) {
        return new Holds(((Value.Text) operation.arguments().get(1)).text());
      }
      return operation.answer() == null || operation.answer().equals(new Value.Text(text))
          ? this
          : null;
    }

    @Override
    public Value answer(Operation operation) {
      return new Value.Text(text);
    }
  }
}
