package paxoslab.diagnose.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.KvResult;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** Three servers, one client; what a run doesn't prove isn't said. */
class StalledOperationTest {
  private static final int C0 = 3;
  private static final int NONE = TraceEvent.NONE;
  private static final Header HEADER = header("", "s0", "s1", "s2", "c0", "c1");

  private final List<TraceEvent> events = new ArrayList<>();
  private long now;

  /** Of a run whose clients have names that begin with a c. */
  static Header header(String lab, String... names) {
    List<Header.Node> nodes =
        Stream.of(names)
            .map(name -> new Header.Node(name, name.startsWith("c") ? Node.CLIENT : Node.SERVER))
            .toList();
    Map<String, String> params = lab.isEmpty() ? Map.of() : Map.of(Header.LAB, lab);
    return new Header("T01", "", 1, params, nodes, null, null, Header.RPC_TIMEOUT_MICROS);
  }

  @Test
  void clientThatAsksOnlyAServerThatIsCutOffIsToBlame() {
    calls();
    asks(0);
    start(0, 4);
    after(100);
    add(new TraceEvent.Partition(id(), now, "0 3 | 1 2"));
    after(4_000);
    asks(0);

    assertThat(diagnosis())
        .hasValueSatisfying(
            why -> {
              assertThat(why.text())
                  .isEqualTo(
                      "c0 asks only s0, which is cut off: after the partition at 100 ms, it now"
                          + " reaches only 1 of 3 servers, itself included");
              assertThat(why.peer()).isEqualTo(C0);
            });
  }

  @Test
  void undecidedInstanceOfAServerWithAMajorityIsNamedWithoutAReason() {
    calls();
    asks(0);
    start(0, 4);
    add(new TraceEvent.Partition(id(), now, "0 1 3 | 2"));
    after(4_000);
    asks(1);

    expect(
        Cause.SERVER_UNDECIDED,
        "s0 has no decision for instance 4, the last one that it started, nor has any other"
            + " server");
  }

  @Test
  void instanceThatIsForgottenComesBeforeOtherReasons() {
    calls();
    asks(0);
    asks(1);
    start(0, 5);
    start(1, 4);
    status(0, 5, Fate.CHOSEN);
    after(1_500);
    status(1, 4, Fate.CHOSEN);
    status(1, 4, Fate.FORGOTTEN);
    after(4_000);
    asks(0);

    expect(
        Cause.SERVER_FORGOT,
        "s1 has reported instance 4, the last one that it started, as FORGOTTEN since 1.5 s");
  }

  @Test
  void decisionThatAServerKnowsOrMissedIsTold() {
    calls();
    asks(1);
    start(1, 4);
    after(1_200);
    status(0, 4, Fate.CHOSEN);
    after(4_000);
    asks(0);
    expect(
        Cause.SERVER_BEHIND,
        "s1 hasn't learned the decision of instance 4, the last one that it started, although"
            + " another server knew it at 1.2 s");

    status(1, 4, Fate.CHOSEN);
    assertThat(diagnosis()).as("it has only just learned it").isEmpty();
    after(2_000);
    asks(0);
    expect(
        Cause.SERVER_STOPPED,
        "s1's peer had learned the decision of instance 4, the last one that it started, by 5.2 s");
  }

  @Test
  void serverThatStartedNothingIsNamed() {
    calls();
    asks(2);
    after(3_000);
    asks(1);

    expect(Cause.SERVER_IDLE, "s2 received the request at 0 s but has started no instance");
  }

  @Test
  void requestsThatNeverArriveAreCounted() {
    calls();
    for (int i = 0; i < 3; i++) {
      AppendArgs request = new AppendArgs("k", "a", "c0", 1);
      add(new TraceEvent.Send(id(), now, id(), C0, 1, request, NONE, "KvStoreClient.java:40"));
      after(600);
    }

    assertThat(diagnosis())
        .hasValueSatisfying(
            why ->
                assertThat(why.where()).as("the client's line").isEqualTo("KvStoreClient.java:40"));
    expect(Cause.REQUESTS_LOST, "c0 asks only s1; none of its 3 requests arrived");
  }

  @Test
  void requestsThatNeverArriveHaveTheirDropAsEvidence() {
    calls();
    int drop = NONE;
    for (int i = 0; i < 3; i++) {
      int send = id();
      add(
          new TraceEvent.Send(
              send, now, send, C0, 1, new AppendArgs("k", "a", "c0", 1), NONE, null));
      drop = i == 0 ? id() : drop;
      add(new TraceEvent.Drop(id(), now, send, TraceEvent.Why.PARTITION));
      after(600);
    }

    assertThat(diagnosis().orElseThrow().evidence()).contains(drop);
  }

  @Test
  void serverThatLetAnInstanceBeForgottenBeforeItKnewTheDecisionIsToldSo() {
    after(4_102);
    done(0, 1);
    calls();
    asks(0);
    start(0, 1);
    status(0, 1, Fate.FORGOTTEN);
    after(4_000);
    asks(0);

    expect(
        Cause.SERVER_DONE_EARLY,
        "c0 asks only s0; s0 called done(1) at 4.1 s, before it had learned the decision of"
            + " instance 1");
    assertThat(diagnosis())
        .hasValueSatisfying(why -> assertThat(why.where()).isEqualTo("KvServer.java:55"));
  }

  @Test
  void doneThatCameTooEarlyIsToldAfterAShortWaitIfTheInstanceIsForgotten() {
    done(0, 1);
    calls();
    asks(0);
    start(0, 1, "k a c0 1");
    after(400);
    status(0, 0, Fate.FORGOTTEN);
    assertThat(diagnosis()).as("the decision may still come").isEmpty();

    status(0, 1, Fate.FORGOTTEN);
    assertThat(diagnosis().map(Diagnosis::cause)).contains(Cause.SERVER_DONE_EARLY);
  }

  @Test
  void serverThatWasDoneWithAnInstanceMayStillWaitForIt() {
    status(0, 1, Fate.CHOSEN);
    done(0, 1);
    calls();
    asks(0);
    start(0, 1);
    status(0, 1, Fate.FORGOTTEN);
    after(4_000);
    asks(0);

    assertThat(diagnosis())
        .hasValueSatisfying(why -> assertThat(why.cause()).isEqualTo(Cause.SERVER_FORGOT));
  }

  @Test
  void taskThatIsLeftAfterItsOperationWasChosenOwesAReplyWhateverWasForgottenSince() {
    calls();
    asks(0);
    start(0, 0, "append k a c0 1");
    chosen(0, 0, "append k a c0 1");
    done(0, 0);
    add(TraceEvent.Result.number(id(), now, 0, "min", 1, NONE));
    after(4_000);
    calls();
    isSentAway(); // That is another operation.

    assertThat(StalledOperation.forgotten(events, HEADER).map(Diagnosis::cause))
        .contains(Cause.UNANSWERED);
  }

  @Test
  void operationThatLostItsInstanceAndWasNotProposedAgainIsNamedWithTheWinner() {
    calls();
    asks(0);
    AppendArgs other = new AppendArgs("k", "b", "c1", 7);
    add(new TraceEvent.Send(id(), now, id(), C0 + 1, 1, other, NONE, null));
    start(0, 12, "append k a c0 1");
    chosen(0, 12, "append k b c1 7");
    after(4_000);
    asks(0);

    expect(
        Cause.OPERATION_LOST,
        "s0 last proposed the operation in instance 12, which chose c1's append(k, \"b\") #7");

    start(0, 13, "append k a c0 1");
    assertThat(diagnosis()).as("it is proposed again").isEmpty();
  }

  @Test
  void operationThatLosesInstanceAfterInstanceIsToldWithItsRival() {
    calls();
    asks(0);
    for (int seq = 0; seq < 30; seq++) {
      after(200);
      start(0, seq, "append k a c0 1");
      start(1, seq, "nothing");
      chosen(0, seq, "nothing");
    }
    asks(0);

    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.peer()).isEqualTo(1);
    assertThat(why.text()).contains("30 instances", "instance 28");
  }

  @Test
  void operationThatIsProposedAgainAfterItWasChosenIsNamed() {
    calls();
    asks(0);
    for (int seq = 3; seq < 6; seq++) {
      start(0, seq, "append k a c0 1");
      after(20);
      chosen(0, seq, "append k a c0 1");
    }
    after(4_000);
    asks(0);

    expect(
        Cause.OPERATION_REPEATED,
        "s0 learned at 20 ms that instance 3 chose c0's append(k, \"a\") #1, but proposed it again:"
            + " 3 instances have chosen it");
  }

  @Test
  void serverThatNeverProposedAnOperationIsNotBlamedForOthersThatDidTwice() {
    calls();
    asks(0);
    start(0, 2);
    for (int seq = 3; seq < 5; seq++) {
      start(1, seq, "append k a c0 1");
      chosen(1, seq, "append k a c0 1");
      chosen(0, seq, "append k a c0 1");
    }
    after(4_000);
    asks(0);

    assertThat(diagnosis())
        .hasValueSatisfying(why -> assertThat(why.cause()).isNotEqualTo(Cause.OPERATION_REPEATED));
  }

  @Test
  void clientThatHasItsAnswerIsToBlameAndNoServer() {
    calls();
    asks(0);
    start(0, 4);
    int reply =
        add(new TraceEvent.Reply(id(), now, 1, 0, C0, new AppendReply(KvResult.DONE), 2, null));
    add(new TraceEvent.DeliverReply(id(), now, 1, 0, C0, reply));
    after(4_000);
    asks(0);

    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.cause()).isEqualTo(Cause.DONE_IGNORED);
    assertThat(events.get(why.steps().get(0).event())).isInstanceOf(TraceEvent.DeliverReply.class);
  }

  @Test
  void serverThatKnowsTheDecisionAndStillSaysRetryIsNamed() {
    calls();
    asks(0);
    start(0, 0, "append k a c0 1");
    start(1, 1, "append k b c1 7");
    after(3_166); // Rounded up, it might lie after some of the later requests.
    chosen(0, 0, "append k a c0 1");
    for (int i = 0; i < 3; i++) {
      after(1_500);
      isSentAway();
    }

    expect(
        Cause.ANSWERED_RETRY,
        "by 3.166 s, s0's peer had learned all decisions up to instance 0, which chose the operation, but s0 has replied RETRY 3"
            + " times to later requests, without delay");
    assertThat(diagnosis())
        .hasValueSatisfying(why -> assertThat(why.where()).isEqualTo("KvServer.java:80"));
  }

  @Test
  void serverThatForgotItsLastInstanceAsItShouldIsSaidToHaveStartedNoneSinceItWasAsked() {
    start(0, 4);
    status(0, 4, Fate.CHOSEN);
    status(0, 4, Fate.FORGOTTEN);
    after(500);
    calls();
    asks(0);
    after(3_000);
    asks(1);

    expect(
        Cause.SERVER_IDLE, "s0 received the request at 500 ms and has started no instance since");
  }

  @Test
  void serverThatSendsClientsAwayWithoutProposingIsNamed() {
    calls();
    isSentAway();
    after(3_000);
    isSentAway();
    String text =
        "c0 asks only s0; s0 has replied RETRY 2 times, without delay, and has never proposed the"
            + " operation";
    expect(Cause.SERVER_IDLE, text);

    start(0, 0, "append k b c1 7");
    assertThat(diagnosis()).as("that may be this operation").isEmpty();
    AppendArgs other = new AppendArgs("k", "b", "c1", 7);
    add(new TraceEvent.Send(id(), now, id(), C0 + 1, 1, other, NONE, null));
    expect(Cause.SERVER_IDLE, text);
  }

  @Test
  void serverThatKnowsTheDecisionAndDoesNotAnswerIsNamedIfNoEarlierOneIsMissing() {
    calls();
    asks(0);
    start(1, 1, "append k a c0 1");
    after(20);
    chosen(0, 1, "append k a c0 1");
    after(3_000);
    asks(1);
    expect(
        Cause.UNANSWERED,
        "by 20 ms, s0's peer had learned all decisions up to instance 1, which chose the operation, but s0 has not replied to the"
            + " request that arrived at 0 s");

    start(1, 0, "append k b c1 7");
    assertThat(diagnosis())
        .as("it must apply instance 0 first")
        .hasValueSatisfying(why -> assertThat(why.cause()).isEqualTo(Cause.SERVER_IDLE));
  }

  @Test
  void decisionOnAnotherRequestWithTheSameIdsIsNotTakenForTheOperation() {
    AppendArgs alike = new AppendArgs("k", "b", "c0", 1);
    add(new TraceEvent.Send(id(), now, id(), C0 + 1, 0, alike, NONE, null));
    start(0, 0, "append k b c0 1");
    chosen(0, 0, "append k b c0 1");
    calls();
    for (int i = 0; i < 3; i++) {
      after(1_500);
      isSentAway();
    }

    assertThat(diagnosis().map(Diagnosis::cause)).contains(Cause.NUMBER_REUSED);
  }

  @Test
  void instanceIsForgottenSinceMinPassedItAndNotSinceItWasAskedFor() {
    add(TraceEvent.Result.number(id(), now, 0, "min", 1, NONE));
    after(300);
    calls();
    asks(0);
    start(0, 0, "append k a c0 1");
    status(0, 0, Fate.FORGOTTEN);
    start(0, 1);
    after(3_000);
    asks(1);

    assertThat(diagnosis().orElseThrow().text()).endsWith("since 0 s");
  }

  @Test
  void serverThatAnnouncedADecisionHadLearnedIt() {
    calls();
    asks(0);
    start(0, 0, "append k a c0 1");
    ChooseArgs choose = new ChooseArgs(0, new Value.Text("append k a c0 1"));
    add(new TraceEvent.Send(id(), now, id(), 0, 1, choose, NONE, null));
    done(0, 0);
    after(3_000);
    asks(1);

    assertThat(diagnosis().map(Diagnosis::cause)).contains(Cause.UNANSWERED);
  }

  @Test
  void operationThatServersProposeAgainAndAgainFillsARun() {
    calls();
    for (int seq = 0; seq < 20; seq++) {
      asks(seq % 3);
      start(seq % 3, seq, "append k a c0 1");
      after(500);
      assertThat(StalledOperation.busy(events, C0, HEADER).map(Diagnosis::cause))
          .isNotEqualTo(Optional.of(Cause.PROPOSED_IN_MANY));
    }
    chosen(2, 0, "append k a c0 1");
    asks(1);
    start(1, 20, "append k a c0 1");

    assertThat(StalledOperation.busy(events, C0, HEADER))
        .hasValueSatisfying(
            why -> {
              assertThat(why.text())
                  .isEqualTo(
                      "the servers have proposed c0's append(k, \"a\") #1 in at least 21 instances; at least 1 had"
                          + " chosen it when s1 proposed it once more in instance 20");
              assertThat(why.evidence()).hasSize(3).endsWith(events.size() - 1);
            });
  }

  @Test
  void clientThatKeepsToAServerThatIsDeadIsNamed() {
    calls();
    asks(0);
    add(new TraceEvent.Kill(id(), now, 1));
    after(300);
    for (int i = 0; i < 4; i++) {
      AppendArgs request = new AppendArgs("k", "a", "c0", 1);
      add(new TraceEvent.Send(id(), now, id(), C0, 1, request, NONE, "KvStoreClient.java:40"));
      after(500);
    }

    expect(Cause.REQUESTS_LOST, "c0 keeps asking s1 although s1 was killed at 0 s");
  }

  @Test
  void clientThatNeverReachedItsDeadServerIsNamedWithTheReason() {
    add(new TraceEvent.Kill(id(), now, 1));
    calls();
    for (int i = 0; i < 4; i++) {
      AppendArgs request = new AppendArgs("k", "a", "c0", 1);
      add(new TraceEvent.Send(id(), now, id(), C0, 1, request, NONE, "KvStoreClient.java:40"));
      after(500);
    }

    expect(Cause.REQUESTS_LOST, "c0 keeps asking s1 although s1 was killed at 0 s");
  }

  @ParameterizedTest
  @CsvSource({"3, SERVER_IDLE", "30, REQUESTS_LOST"})
  void lostRequestsBlameTheClientOnlyIfTheyFillMostOfTheWait(int lost, Cause cause) {
    calls();
    asks(0);
    after(10_000);
    for (int i = 0; i < lost; i++) {
      AppendArgs request = new AppendArgs("k", "a", "c0", 1);
      add(new TraceEvent.Send(id(), now, id(), C0, 1, request, NONE, null));
      after(500);
    }

    assertThat(diagnosis().orElseThrow().cause()).isEqualTo(cause);
  }

  @Test
  void clientThatFellSilentIsNamed() {
    calls();
    asks(2);
    after(3_000);

    assertThat(diagnosis())
        .hasValueSatisfying(
            why -> {
              assertThat(why.text()).isEqualTo("c0 asked s2 at 0 s and has asked no server since");
              assertThat(why.peer()).isEqualTo(C0);
            });
  }

  @Test
  void nothingIsSaidOfDeadServersNorOfWhatIsGoingOn() {
    calls();
    asks(0);
    start(0, 4);
    add(new TraceEvent.Kill(id(), now, 0));
    after(3_000);
    asks(1);
    start(1, 4);

    assertThat(diagnosis()).isEmpty();
  }

  private Optional<Diagnosis> diagnosis() {
    add(new TraceEvent.Note(id(), now, "the bound is missed"));
    return StalledOperation.in(events, C0, HEADER);
  }

  private void expect(Cause cause, String text) {
    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.text()).isEqualTo(text);
    assertThat(why.cause()).isEqualTo(cause);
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
    add(new TraceEvent.Call(id(), now, C0, "append", 0, new Value.Text("a"), "k", NONE));
  }

  private void asks(int server) {
    AppendArgs request = new AppendArgs("k", "a", "c0", 1);
    int send = add(new TraceEvent.Send(id(), now, id(), C0, server, request, NONE, null));
    add(new TraceEvent.Deliver(id(), now, send, C0, server, send));
  }

  private void isSentAway() {
    asks(0);
    Record retry = new AppendReply(KvResult.RETRY);
    add(new TraceEvent.Reply(id(), now, id() - 2, 0, C0, retry, id() - 1, "KvServer.java:80"));
  }

  private int start(int server, int seq) {
    return start(server, seq, "op");
  }

  private int start(int server, int seq, String value) {
    return add(new TraceEvent.Call(id(), now, server, "start", seq, new Value.Text(value)));
  }

  private void chosen(int server, int seq, String value) {
    Value chosen = new Value.Text(value);
    add(TraceEvent.Result.status(id(), now, server, seq, Fate.CHOSEN, chosen, NONE));
  }

  private void done(int server, int seq) {
    add(new TraceEvent.Call(id(), now, server, "done", seq, null, null, NONE, "KvServer.java:55"));
  }

  private void status(int server, int seq, Fate fate) {
    Value value = fate == Fate.CHOSEN ? new Value.Text("op") : null;
    add(TraceEvent.Result.status(id(), now, server, seq, fate, value, NONE));
  }
}
