package paxoslab.diagnose.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.Fate;
import paxoslab.api.KvResult;
import paxoslab.check.store.OperationProgress;
import paxoslab.check.store.OperationProgress.Stage;
import paxoslab.check.store.StoreOperationIndex;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Place;
import paxoslab.wire.Value;

/**
 * Tests the diagnoses for a stalled operation, on constructed traces of three servers and one
 * client.
 */
class StalledOperationTest {
  private static final int C0 = 3;
  private static final int NONE = TraceEvent.NONE;
  private static final Header HEADER = header("", "s0", "s1", "s2", "c0", "c1");

  private final List<TraceEvent> events = new ArrayList<>();
  private final Map<Integer, List<TaskSnapshot>> tasks = new HashMap<>();
  private final Set<Integer> scripted = new HashSet<>();
  private long now;
  private Header header = HEADER;

  /** The header of a run in which the nodes whose names begin with c are clients. */
  static Header header(String lab, String... names) {
    List<Header.Node> nodes =
        Stream.of(names)
            .map(name -> new Header.Node(name, name.startsWith("c") ? Node.CLIENT : Node.SERVER))
            .toList();
    Map<String, String> params = lab.isEmpty() ? Map.of() : Map.of(Header.LAB, lab);
    return new Header("T01", "", 1, params, nodes, null, null, Header.RPC_TIMEOUT_MICROS);
  }

  @Test
  void progressFollowsAnOperationThroughTheLog() {
    calls();
    assertThat(progress().stage()).isEqualTo(Stage.UNDELIVERED);
    asks(0);
    assertThat(progress().stage()).isEqualTo(Stage.UNPROPOSED);
    start(0, 0, "an encoding without ids");
    assertThat(progress().stage()).isEqualTo(Stage.UNKNOWN);
    start(0, 1, "append k a c0 1");
    assertThat(progress().stage()).isEqualTo(Stage.UNCHOSEN);
    chosen(2, 1, "append k a c0 1");
    chosen(2, 3, "append k a c0 1");

    assertThat(progress().stage()).isEqualTo(Stage.CHOSEN);
    assertThat(progress().decisions()).extracting(TraceEvent.StatusIs::seq).containsExactly(1, 3);
  }

  private OperationProgress progress() {
    StoreOperationIndex store = StoreOperationIndex.of(HEADER, events);
    return store.progressOf(store.pendingOperationOf(C0).orElseThrow());
  }

  @Test
  void deadServersAndCallsInProgressAreNotBlamed() {
    calls();
    asks(0);
    start(0, 4);
    add(new TraceEvent.Kill(id(), now, 0));
    after(3_000);
    asks(1);
    start(1, 4);

    assertThat(diagnosis()).isEmpty();
  }

  /**
   * Each call is an outcome and a server: Lost, Unanswered, done Too late, Rejected, rejected
   * Slowly, rejected by a scriPt, or Done.
   */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # lab, fault, earlier calls, repeated calls, cause, node
          '', kill, U0, L1, REQUESTS_LOST, 3
          '', kill, U0, L1 L2, REQUESTS_LOST, 3
          '', kill, L0, L0 L1 L2, ,
          '', 0 3 | 1 2, L1, U0, ,
          '', 0 | 1 2, L1, U0, REQUESTS_LOST, 3
          '', 0 | 1 2, L1, R0, REQUESTS_LOST, 3
          '', 0 | 1 2, L1, U0 L1 L2, ,
          '', , D0, R0, DONE_IGNORED, 3
          '', , R0, R0, SERVER_REFUSES, 0
          '', , R0, U2, SERVER_SILENT, 2
          any, , R1, R1, REQUESTS_LOST, 3
          any, 0 | 1 2, L1, R0, REQUESTS_LOST, 3
          any, , R0, S1, SERVER_REFUSES, 1
          any, , R0, R0 R1 R2, SERVER_REFUSES, 0
          any, , R0, R0 S1 R2, SERVER_REFUSES, 1
          any, , R0, R0 P1 P2, SERVER_REFUSES, 0
          any, , R0, R0 U1 R2, SERVER_SILENT, 1
          any, , R0, R0 T1 R2, SERVER_SILENT, 1
          any, , R0 R0, L0 L1 L2, ,
          """)
  void blamesTheNodeThatHoldsTheOperationUp(
      String lab, String fault, String earlier, String repeated, Cause cause, Integer node) {
    header = header(lab, "s0", "s1", "s2", "c0");
    calls();
    if (fault != null) {
      add(
          fault.equals("kill")
              ? new TraceEvent.Kill(id(), now, 1)
              : new TraceEvent.Partition(id(), now, fault));
    }
    Stream.of((earlier + (" " + repeated).repeat(8)).split(" ")).forEach(this::finishes);

    assertThat(diagnosis().map(Diagnosis::cause).orElse(null)).isEqualTo(cause);
    assertThat(diagnosis().map(Diagnosis::peer).orElse(null)).isEqualTo(node);
  }

  @Test
  void headlineOfRepeatedRejectionsSaysThatTheyRepeat() {
    header = header("any", "s0", "s1", "s2", "c0");
    calls();
    Stream.of("R0 R1 R2 ".repeat(8).split(" ")).forEach(this::finishes);

    assertThat(diagnosis().orElseThrow().text()).startsWith("s0 keeps rejecting");
  }

  @ParameterizedTest
  @CsvSource({"R0, 3000, 0", "U0, 3000, 0", "U0, 20000, 0", "R0, 20000, 3"})
  void backoffIsBlamedOnlyIfItIsTooLongAndNoHandlerHangs(String call, long millis, int node) {
    calls();
    finishes(call);
    finishes(call);
    waits(C0, State.SLEEP, millis, "Client.java:29");
    after(2_500);

    assertThat(diagnosis().map(Diagnosis::peer)).contains(node);
  }

  @ParameterizedTest
  @CsvSource({"1 2, 2", "1 0, 1"})
  void chainOfForwardedRequestsEndsAtItsLastNewServer(String route, int lastServer) {
    calls();
    int caller = C0;
    List<TraceEvent.Send> requests = new ArrayList<>();
    for (String receiver : ("0 " + route).split(" ", -1)) {
      int server = Integer.parseInt(receiver);
      var request =
          new TraceEvent.Send(
              id(),
              now,
              id(),
              caller,
              server,
              new AppendArgs("k", "a", "c0", 1),
              NONE,
              Location.parse("Node.java:9"));
      requests.add(request);
      add(request);
      add(new TraceEvent.Deliver(id(), now, request.id(), caller, server, request.id()));
      waits(server, State.FUTURE, 0, "Node.java:1" + server, 0);
      after(1);
      caller = server;
    }
    after(500);
    requests.forEach(
        send -> add(new TraceEvent.Timeout(id(), now, send.id(), send.from(), send.id())));

    assertThat(diagnosis().map(Diagnosis::peer)).contains(lastServer);
    assertThat(diagnosis().map(Diagnosis::where))
        .contains(Location.parse("Node.java:1" + lastServer));
  }

  @Test
  void clientThatFellSilentIsNamed() {
    calls();
    finishes("U2");
    after(3_000);

    assertThat(diagnosis().map(Diagnosis::cause)).contains(Cause.CLIENT_IDLE);
  }

  @Test
  void rejectionsOfAnEarlierOperationDoNotCount() {
    calls();
    finishes("R0");
    finishes("R0");
    calls();
    finishes("L0");

    assertThat(diagnosis()).isEmpty();
  }

  @Test
  void aGapIsAHoleOnlyIfEverythingBelowItIsDone() {
    add(new TraceEvent.Done(id(), now, 0, 5, NONE, Location.parse("KvServer.java:59")));
    chosen(0, 6, "a");
    chosen(1, 7, "b");
    chosen(0, 8, "c");
    TraceIndex unapplied =
        new TraceIndex(new Trace(HEADER, List.of(), List.copyOf(events), List.of()));
    UndecidedInstance behind = UndecidedInstance.awaitedBy(0, unapplied, 5_000_000).orElseThrow();
    assertThat(behind.text()).contains("instance 6").doesNotContain("hole");
    assertThat(behind.evidence()).extracting(TraceEvent::id).containsOnly(1);
  }

  @Test
  void firstUndecidedInstanceFollowsThoseThatAreDoneOrKnownAtThatServer() {
    add(new TraceEvent.Done(id(), now, 0, 5, NONE, Location.parse("KvServer.java:59")));
    chosen(0, 6, "a");
    chosen(1, 7, "b");
    chosen(0, 8, "c");
    add(new TraceEvent.Done(id(), now, 0, 6, NONE, Location.parse("KvServer.java:59")));

    TraceIndex run = new TraceIndex(new Trace(HEADER, List.of(), events, List.of()));
    UndecidedInstance hole = UndecidedInstance.awaitedBy(0, run, 5_000_000).orElseThrow();

    assertThat(hole.seq()).isEqualTo(7);
    assertThat(hole.evidence()).extracting(TraceEvent::id).containsOnly(3);
    assertThat(UndecidedInstance.awaitedBy(2, run, 5_000_000)).isEmpty();
  }

  private void finishes(String call) {
    char outcome = call.charAt(0);
    int server = call.charAt(1) - '0';
    int send = id();
    asks(server);
    if (outcome == 'U') {
      waits(server, State.FUTURE, 0, "KvServer.java:70");
    } else if (outcome == 'P') {
      scripted.add(server);
    } else if (outcome == 'L') {
      events.set(send + 1, new TraceEvent.Drop(send + 1, now, send, TraceEvent.Why.LOSS));
    }
    if (outcome == 'L' || outcome == 'U' || outcome == 'T') {
      after(500);
      add(new TraceEvent.Timeout(id(), now, send, C0, send));
      if (outcome == 'T') {
        add(
            new TraceEvent.Reply(
                id(), now, send, server, C0, new AppendReply(KvResult.DONE), send + 1, null));
      }
      return;
    }
    after(outcome == 'S' ? 300 : 0);
    Record result = new AppendReply(outcome == 'D' ? KvResult.DONE : KvResult.RETRY);
    Location line = outcome == 'P' ? Location.Scripted.BY_TEST : new Place("KvServer.java", 80);
    int reply = add(new TraceEvent.Reply(id(), now, send, server, C0, result, send + 1, line));
    add(new TraceEvent.DeliverReply(id(), now, send, server, C0, reply));
    after(500);
  }

  private Optional<Diagnosis> diagnosis() {
    StalledNodes nodes =
        new StalledNodes(
            header, events, scripted::contains, node -> tasks.getOrDefault(node, List.of()));
    return StalledOperation.find(events, C0, header, now)
        .flatMap(stall -> WaitChain.follow(stall, nodes));
  }

  /** Adds a task that begins to wait now, in a handler unless it is the client's. */
  private void waits(int node, State state, long millis, String line, Integer... calls) {
    String handles = node == C0 ? null : "AppendArgs";
    tasks
        .computeIfAbsent(node, _ -> new ArrayList<>())
        .add(
            new TaskSnapshot(
                handles,
                state,
                List.of(Location.parse(line)),
                now,
                1,
                now,
                now,
                1_000 * millis,
                List.of(calls)));
  }

  private int id() {
    return events.size();
  }

  private int add(TraceEvent event) {
    events.add(event);
    return event.id();
  }

  private void after(long millis) {
    now += 1_000 * millis;
  }

  private void calls() {
    add(new TraceEvent.Invoke(id(), now, C0, "append", 0, "k", new Value.Text("a")));
  }

  private void asks(int server) {
    AppendArgs request = new AppendArgs("k", "a", "c0", 1);
    int send = add(new TraceEvent.Send(id(), now, id(), C0, server, request, NONE, null));
    add(new TraceEvent.Deliver(id(), now, send, C0, server, send));
  }

  private int start(int server, int seq) {
    return start(server, seq, "op");
  }

  private int start(int server, int seq, String value) {
    return add(new TraceEvent.Start(id(), now, server, seq, new Value.Text(value)));
  }

  private void chosen(int server, int seq, String value) {
    Value chosen = new Value.Text(value);
    add(new TraceEvent.StatusIs(id(), now, server, seq, Fate.CHOSEN, chosen, NONE, null));
  }
}
