package paxoslab.check.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.Fate;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Request;
import paxoslab.check.Checks;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.wire.Location;
import paxoslab.wire.Locations;
import paxoslab.wire.Value;

/** Two servers (0 and 1) and two clients (2 and 3) that get wrong answers for different reasons. */
class WrongReadExplainerTest {
  private static final int C0 = 2;
  private static final int C1 = 3;
  private static final int NONE = TraceEvent.NONE;

  private final List<TraceEvent> events = new ArrayList<>();
  private List<String> servers = List.of("s0", "s1");
  private long now;

  @Test
  void replyMeantForAnotherClientIsReportedWithBothOperations() {
    append(C0, 1, "(a)", 0, 0);
    append(C0, 2, "(b)", 0, 1);
    int asked = calls(C1, new GetArgs("k", "c1", 2), 1);
    start(1, 1, op("get", "c1", 2, ""));
    done(1, 1);
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect(
        "answers-another",
        "s1 answered c1's get(k) op 2, but instance 1 had chosen c0's append(k, \"(b)\") op 2.",
        "Apply.java:9");
  }

  @Test
  void retriedGetWithADifferentResultIsReportedWithItsInstances() {
    append(C0, 1, "(a)", 0, 0);
    get(C0, 2, "(a)", 0, 1);
    int asked = calls(C1, new GetArgs("k", "c1", 1), 1);
    chosen(0, 2, op("get", "c1", 1, ""));
    chosen(1, 4, op("get", "c1", 1, ""));
    done(1, 4);
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect(null, "get(k) returned", "KvServer.java:5");
    assertThat(history()).containsSubsequence("instance 2", "get", "instance 4", "again");
  }

  @Test
  void appendProposedAsAPutIsReportedWithTheOverwrittenValue() {
    append(C0, 1, "(a)", 0, 0);
    int asked = calls(C1, new AppendArgs("k", "(b)", "c1", 1), 1);
    start(1, 1, op("put", "c1", 1, "(b)"));
    chosen(1, 1, op("put", "c1", 1, "(b)"));
    answers(asked, 1, new AppendReply(KvResult.DONE));
    get(C0, 2, "(b)", 0, 2);

    expect(
        "append-as-put",
        "To execute c1's append(k, \"(b)\") op 1, s1 proposed a put of \"(b)\", which overwrote"
            + " \"(a)\".",
        "KvServer.java:5");
  }

  @Test
  void writeMissingAfterItsServerCalledDoneIsReportedAsLost() {
    append(C0, 1, "(a)", 0, 0);
    get(C0, 2, "", 0, 1);

    expect(
        "write-lost",
        "s0 called done(0), but its reply to the get doesn't reflect the operation chosen in"
            + " instance 0: c0's append(k, \"(a)\") op 1.",
        "Apply.java:9");
  }

  @Test
  void serverThatCalledDoneBeforeLearningTheDecisionIsBlamed() {
    append(C0, 1, "(a)", 0, 0);
    int asked = calls(C1, new GetArgs("k", "c1", 1), 1);
    done(1, 0);
    add(new TraceEvent.MinIs(id(), now, 1, 1, NONE, null));
    start(1, 0, op("get", "c1", 1, ""));
    start(1, 1, op("get", "c1", 1, ""));
    chosen(1, 1, op("get", "c1", 1, ""));
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect(
        "server-done-early",
        "s1 called done(0) without knowing the decision of instance 0",
        "Apply.java:9");
  }

  @Test
  void putThatIsChosenAgainAfterAnotherOneIsNamedWithItsInstances() {
    put(C0, "(a)", 0);
    put(C1, "(b)", 1);
    get(C1, 2, "(b)", 0, 2);
    chosen(0, 3, op("put", "c0", 1, "(a)"));
    done(0, 3);
    get(C1, 3, "(a)", 0, 4);

    expect(null, "get(k) returned", "KvServer.java:5");
    assertThat(history())
        .containsSubsequence(
            "instance 0", "(a)", "instance 1", "(b)", "instance 3", "(a)", "again");
  }

  @Test
  void putThatSharesABatchWithTheWriteThatItLaterOverwritesIsListedTwice() {
    int put = calls(C0, new PutArgs("k", "(a)", "c0", 1), 0);
    int append = calls(C1, new AppendArgs("k", "(b)", "c1", 1), 0);
    chosen(
        0, 0, new Value.Sequence(List.of(op("put", "c0", 1, "(a)"), op("append", "c1", 1, "(b)"))));
    done(0, 0);
    answers(put, 0, new PutReply(KvResult.DONE));
    answers(append, 0, new AppendReply(KvResult.DONE));
    get(C1, 2, "(a)(b)", 0, 1);
    chosen(0, 2, op("put", "c0", 1, "(a)"));
    done(0, 2);

    get(C1, 3, "(a)", 0, 3);

    expect(null, "get(k) returned", "KvServer.java:5");
    assertThat(history())
        .containsSubsequence("done(2)", "instance 0", "put", "instance 2", "put", "again");
  }

  private void put(int client, String text, int seq) {
    String name = "c" + (client - C0);
    int asked = calls(client, new PutArgs("k", text, name, 1), 0);
    start(0, seq, op("put", name, 1, text));
    chosen(0, seq, op("put", name, 1, text));
    done(0, seq);
    answers(asked, 0, new PutReply(KvResult.DONE));
  }

  @Test
  void staleGetThatWasNeverChosenIsReportedAsALocalRead() {
    expectLocalReadOfAStaleGet();
  }

  private void expectLocalReadOfAStaleGet() {
    append(C0, 1, "(a)", 0, 0);
    int asked = calls(C1, new GetArgs("k", "c1", 1), 1);
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect(
        "local-read",
        "s1 answered c1's get(k) op 1 immediately, without the operation chosen in"
            + " instance 0: c0's append(k, \"(a)\") op 1.",
        "KvServer.java:5");
  }

  @Test
  void explanationUsesTheServerNamesOfTheRun() {
    servers = List.of("north", "south");
    append(C0, 1, "(a)", 0, 0);
    int asked = calls(C1, new GetArgs("k", "c1", 1), 1);
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect("local-read", "south answered c1's get(k) op 1 immediately", "KvServer.java:5");
  }

  @Test
  void doneWithANegativeInstanceIsNotReportedAsEarly() {
    done(0, -1);
    expectLocalReadOfAStaleGet();
  }

  @Test
  void staleGetIsFoundThoughOnlyALaterOneShowsIt() {
    int put = calls(C1, new PutArgs("k", "(p)", "c1", 1), 0);
    chosen(0, 0, op("put", "c1", 1, "(p)"));
    append(C0, 1, "(a)", 0, 1);
    int asked = calls(C0, new GetArgs("k", "c0", 2), 1);
    answers(asked, 1, new GetReply(KvResult.DONE, "(p)"));
    get(C0, 3, "(p)(a)", 0, 2);
    answers(put, 0, new PutReply(KvResult.DONE));

    expect(
        "local-read",
        "s1 answered c0's get(k) op 2 immediately, without the operation chosen in"
            + " instance 1: c0's append(k, \"(a)\") op 1.",
        "KvServer.java:5");
  }

  @Test
  void valueReadBeforeTheGetWasChosenIsReportedAsReadTooSoon() {
    append(C0, 1, "(a)", 0, 0);
    int asked = calls(C1, new GetArgs("k", "c1", 1), 1);
    after(5);
    start(1, 1, op("get", "c1", 1, ""));
    chosen(1, 1, op("get", "c1", 1, ""));
    done(1, 1);
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect(
        "read-too-soon",
        "s1's reply to c1's get(k) op 1, which was chosen in instance 1, doesn't reflect the"
            + " operation chosen in instance 0: c0's append(k, \"(a)\") op 1.",
        "KvServer.java:5");
  }

  @Test
  void noCauseIsReportedIfChosenValuesMatchNoOperation() {
    int write = calls(C0, new AppendArgs("k", "(a)", "c0", 1), 0);
    chosen(0, 0, new Value.Scalar(17));
    done(0, 0);
    answers(write, 0, new AppendReply(KvResult.DONE));
    int asked = calls(C1, new GetArgs("k", "c1", 1), 1);
    answers(asked, 1, new GetReply(KvResult.DONE, ""));

    expect(null, "get(k) returned", "KvServer.java:5");
  }

  @Test
  void serverIsNotBlamedForAValueThatItDidNotReply() {
    append(C0, 1, "(a)", 0, 0);
    get(C0, 2, "(a)", 0, 1);
    events.remove(id() - 1);
    add(new TraceEvent.Return(id(), now, C0, "get", 0, new Value.Text(""), NONE));

    expect("done-ignored", "s0 replied \"(a)\" to c0's get(k) op 2.", null);
  }

  @Test
  void instanceIsNotAttributedToAnotherOperationWithTheSameIds() {
    append(C0, 1, "(a)", 0, 0);
    answers(calls(C1, new AppendArgs("k", "(b)", "c0", 1), 0), 0, new AppendReply(KvResult.DONE));
    get(C0, 2, "(a)", 0, 1);

    expect("number-reused", "have the same clientId and opId", null);
  }

  @Test
  void recordWithAFalsePutFlagIsNotAPut() {
    Value.Field flag = new Value.Field("put", new Value.Scalar(false));

    assertThat(OperationMatcher.isPut(new Value.Struct("Write", List.of(flag)))).isFalse();
  }

  private Trace checked() {
    List<Header.Node> nodes = new ArrayList<>();
    servers.forEach(name -> nodes.add(new Header.Node(name, "server")));
    List.of("c0", "c1").forEach(name -> nodes.add(new Header.Node(name, "client")));
    Header header = new Header("K00", "hand-made", 1, Map.of(), nodes, null, null, 500_000);
    List<Finding> findings = new ArrayList<>();
    Checks checks = new Checks(header, findings::add);
    events.forEach(checks::on);
    checks.end();
    return new Trace(header, List.of(), events, findings);
  }

  private String history() {
    Trace run = checked();
    Finding wrong = run.findings().getLast();
    String text = Explanation.of(wrong, run, new Heading("K00", "", "", 1)).text();
    return text.substring(text.indexOf("  Log  "));
  }

  /** Expects one violation with this cause, whose text starts with the given one. */
  private void expect(String cause, String text, String where) {
    // These runs have decisions without accepts, so ignore the violations of other rules.
    assertThat(checked().findings())
        .filteredOn(finding -> finding.ruleId().startsWith("kv-"))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.text()).matches("(c\\d's )?get\\(k\\) returned .*").contains(text);
          assertThat(finding.cause())
              .isEqualTo(cause == null ? null : ViolationCause.withId(cause));
          assertThat(finding.where()).isEqualTo(Locations.of(where));
        });
  }

  /** An append that a server agrees on, applies and acknowledges. */
  private void append(int client, long number, String text, int server, int seq) {
    Value operation = op("append", "c" + (client - C0), number, text);
    int asked = calls(client, new AppendArgs("k", text, "c" + (client - C0), number), server);
    start(server, seq, operation);
    chosen(server, seq, operation);
    done(server, seq);
    answers(asked, server, new AppendReply(KvResult.DONE));
  }

  /** A get that a server agrees on and answers. */
  private void get(int client, long number, String read, int server, int seq) {
    Value operation = op("get", "c" + (client - C0), number, "");
    int asked = calls(client, new GetArgs("k", "c" + (client - C0), number), server);
    start(server, seq, operation);
    chosen(server, seq, operation);
    answers(asked, server, new GetReply(KvResult.DONE, read));
  }

  private static Value op(String kind, String client, long number, String text) {
    return new Value.Struct(
        "Op",
        List.of(
            new Value.Field("kind", new Value.Text(kind)),
            new Value.Field("key", new Value.Text("k")),
            new Value.Field("text", new Value.Text(text)),
            new Value.Field("client", new Value.Text(client)),
            new Value.Field("number", new Value.Scalar(number))));
  }

  /** A client is called and asks a server; returns the event of the request's arrival. */
  private int calls(int client, Request<?> request, int server) {
    after(1);
    Value text = null;
    if (request instanceof AppendArgs append) {
      text = new Value.Text(append.value());
    } else if (request instanceof PutArgs put) {
      text = new Value.Text(put.value());
    }
    add(new Invoke(id(), now, client, name(request), id(), "k", text));
    int send = add(new TraceEvent.Send(id(), now, id(), client, server, request, NONE, null));
    after(1);
    return add(new TraceEvent.Deliver(id(), now, send, client, server, send));
  }

  private void answers(int asked, int server, Record msg) {
    TraceEvent.Deliver request = (TraceEvent.Deliver) events.get(asked);
    int client = request.from();
    int reply =
        add(
            new TraceEvent.Reply(
                id(),
                now,
                request.rpc(),
                server,
                client,
                msg,
                asked,
                Location.parse("KvServer.java:5")));
    after(1);
    add(new TraceEvent.DeliverReply(id(), now, request.rpc(), server, client, reply));
    Value read = msg instanceof GetReply get ? new Value.Text(get.value()) : null;
    add(new TraceEvent.Return(id(), now, client, name(msg), 0, read, NONE));
  }

  /** Such as {@code get} for a GetArgs or a GetReply. */
  private static String name(Object msg) {
    return msg.getClass().getSimpleName().replaceAll("Args|Reply", "").toLowerCase(Locale.ROOT);
  }

  private void start(int server, int seq, Value value) {
    add(new Start(id(), now, server, seq, value, NONE, Location.parse("KvServer.java:7")));
  }

  private void chosen(int server, int seq, Value value) {
    after(1);
    add(new TraceEvent.StatusIs(id(), now, server, seq, Fate.CHOSEN, value, NONE, null));
  }

  private void done(int server, int seq) {
    add(new Done(id(), now, server, seq, NONE, Location.parse("Apply.java:9")));
  }

  private void after(int millis) {
    now += 1_000L * millis;
  }

  private int id() {
    return events.size();
  }

  private int add(TraceEvent event) {
    events.add(event);
    return event.id();
  }
}
