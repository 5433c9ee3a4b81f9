package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseReply;
import paxoslab.api.GetArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.check.TraceBuilder;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

class EventTextTest {
  private final TraceBuilder run = TraceBuilder.peers(3);

  private List<String> sentences() {
    Trace trace = run.trace();
    EventText words = new EventText(new TraceIndex(trace));
    return trace.events().stream().map(words::sentence).toList();
  }

  private static String alone(TraceEvent event) {
    return new EventText(new TraceIndex(TraceBuilder.peers(3).trace())).sentence(event);
  }

  @Test
  void anEnumInAnEncodedCommandIsShownWithoutItsTypeAndQuotedTextStays() {
    RecordLabels.register("SubmitJobArgs", "submit {job}");
    Value job = new Value.Text("Job(Job$Kind.RUN, '\"', \"(A$B.C)\", [p.Job$Mode.FAST])");
    var request =
        new LabRequest(new Value.Struct("SubmitJobArgs", List.of(new Value.Field("job", job))));

    assertThat(new EventText(new TraceIndex(run.trace())).request(request))
        .isEqualTo("submit \"Job(RUN, '\"', \"(A$B.C)\", [FAST])\"");
  }

  @Test
  void exchangeIsToldPartByPart() {
    run.start(0, "x").prepare(0, 1, 3);
    assertThat(sentences())
        .containsExactly(
            "the application calls start(0, \"x\") at p0",
            "p0 sends prepare 3 to p1",
            "p1 gets prepare 3 from p0",
            "p1 promises ballot 3 to p0 and reports nothing accepted",
            "p0 gets p1's reply to prepare 3: promised 3");
  }

  @Test
  void promiseTellsWhatWasAccepted() {
    run.prepare(0, 1, 3, 2, "y");
    assertThat(sentences())
        .contains("p1 promises ballot 3 to p0 and reports ballot 2 with \"y\" as accepted");
  }

  @Test
  void promiseThatReportsAValueWithoutABallotIsToldSo() {
    int prepare = run.sendPrepare(0, 1, 3);
    PrepareReply reply = new PrepareReply(true, 3, -1, new Value.Text("y"));
    run.deliver(prepare).reply(prepare, reply);
    assertThat(sentences())
        .contains(
            "p1 promises ballot 3 to p0 and reports nothing accepted, and yet the value \"y\"");
  }

  @Test
  void refusalTellsTheBallot() {
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).reply(prepare, new PrepareReply(false, 5, -1, null)).receive(prepare);
    int accept = run.sendAccept(0, 1, 3, "x");
    run.deliver(accept).reply(accept, new AcceptReply(false, -1));
    assertThat(sentences())
        .contains("p1 rejects prepare 3 from p0, and reports ballot 5")
        .contains("p0 gets p1's reply to prepare 3: rejected with n = 5")
        .contains("p1 rejects accept 3 \"x\" from p0");
  }

  @Test
  void acceptanceAndLearningAreTold() {
    run.accept(0, 1, 3, "x");
    int choose = run.sendChoose(0, 1, "x");
    run.deliver(choose).reply(choose, new ChooseReply(true));
    int done = run.send(0, 1, new SeqArgs(0, 7));
    run.deliver(done).reply(done, new SeqReply(true));
    assertThat(sentences())
        .contains("p1 accepts ballot 3 with \"x\" from p0")
        .contains("p1 acknowledges choose \"x\" from p0")
        .contains("p0 sends done up to 7 to p1");
  }

  @Test
  void replyThatIsNotOkAcknowledgesNothing() {
    int choose = run.sendChoose(0, 1, "x");
    run.deliver(choose).reply(choose, new ChooseReply(false));
    int done = run.send(0, 1, new SeqArgs(0, 7));
    run.deliver(done).reply(done, new SeqReply(false)).receive(done);
    assertThat(sentences()).noneMatch(it -> it.contains("acknowledge") || it.contains("noted"));
  }

  @Test
  void networkIsTold() {
    int send = run.sendPrepare(0, 1, 3);
    Trace trace = run.trace();
    EventText words = new EventText(new TraceIndex(trace));
    assertThat(words.sentence(new TraceEvent.Drop(9, 0, send, TraceEvent.Why.LOSS)))
        .isEqualTo("prepare 3 from p0 to p1 is lost");
    assertThat(words.sentence(new TraceEvent.Duplicate(9, 0, 0)))
        .isEqualTo("the network makes a duplicate of prepare 3 from p0 to p1");
    assertThat(words.sentence(new TraceEvent.Timeout(9, 0, 0, 0, 0)))
        .isEqualTo("p0's call times out: prepare 3 from p0 to p1");
  }

  @Test
  void aPeerHandlesItsOwnRequest() {
    int own = run.sendPrepare(1, 1, 4);
    run.deliver(own);
    int handled = run.last();
    run.deliver(run.sendPrepare(0, 1, 3));
    EventText words = new EventText(new TraceIndex(run.trace()));
    assertThat(words.when(run.trace().events().get(handled)))
        .isEqualTo("when it handled its own prepare 4");
    assertThat(words.when(run.trace().events().get(run.last())))
        .isEqualTo("when it handled prepare 3 from p0");
  }

  @Test
  void numberOfAClientsRequestIsNoInstance() {
    int get = run.send(2, 1, new GetArgs("k", "c0", 4));
    run.deliver(get).deliver(run.send(0, 1, new PrepareArgs(4, 3)));
    List<TraceEvent> events = run.trace().events();
    EventText words = new EventText(new TraceIndex(run.trace()));
    assertThat(words.when(events.get(1))).isEqualTo("when it handled get(k) op 4 from p2");
    assertThat(words.when(events.get(3)))
        .isEqualTo("when it handled prepare 3 for instance 4 from p0");
  }

  @Test
  void operationOfALabIsToldWithAllItsArguments() {
    Value others = new Value.Sequence(List.of(new Value.Text("a"), new Value.Scalar(5)));
    assertThat(alone(new TraceEvent.Invoke(0, 0, 1, "swap", 0, "k", others)))
        .isEqualTo("the application calls swap(k, \"a\", 5) at p1");
    assertThat(alone(new TraceEvent.Invoke(0, 0, 1, "write", 0, "a0", null)))
        .contains("write(\"a0\")");
    assertThat(alone(new TraceEvent.Invoke(0, 0, 1, "get", 0, "k", null))).contains("get(k)");
  }

  @Test
  void nameOfSeveralWordsHasOnePairOfQuotationMarksAsOtherTextsHave() {
    Value.Text seat = new Value.Text("seat 2");
    Value.Text room = new Value.Text("room 1");
    assertThat(alone(new TraceEvent.Invoke(0, 0, 1, "book", 0, seat.text(), room)))
        .isEqualTo("the application calls book(\"seat 2\", \"room 1\") at p1");
    RecordLabels.register("EventTextTestBook", "{seat} and {room}?");
    List<Value.Field> parts = List.of(new Value.Field("seat", seat), new Value.Field("room", room));
    LabRequest request = new LabRequest(new Value.Struct("EventTextTestBook", parts));
    assertThat(alone(new TraceEvent.Send(0, 0, 0, 0, 1, request, -1, null)))
        .isEqualTo("p0 asks p1: \"seat 2\" and \"room 1\"?");
  }

  @Test
  void refusalOfALabTellsItsNumbers() {
    List<Value.Field> parts =
        List.of(
            new Value.Field("ok", new Value.Scalar(false)),
            new Value.Field("term", new Value.Scalar(11L)));
    assertThat(StoreText.outcome(new LabReply(new Value.Struct("VoteReply", parts))))
        .isEqualTo("rejected (term 11)");
  }

  @Test
  void requestOfALabHasTheNameOfItsRecord() {
    Value.Struct nested = new Value.Struct("lock.api.Messages$LockArgs", List.of());
    assertThat(StoreText.request(new LabRequest(nested))).isEqualTo("lock()");
    Value.Struct plain = new Value.Struct("lock.api.Args", List.of());
    assertThat(StoreText.request(new LabRequest(plain))).isEqualTo("args()");
  }

  @Test
  void lostReplyIsTold() {
    int rpc = run.sendPrepare(0, 1, 3);
    run.deliver(rpc).reply(rpc, new PrepareReply(true, 3, -1, null));
    EventText words = new EventText(new TraceIndex(run.trace()));
    TraceEvent late = new TraceEvent.Drop(9, 0, run.last(), TraceEvent.Why.LATE);
    assertThat(words.sentence(late))
        .isEqualTo("p1's reply to prepare 3 from p0 to p1 arrives after the call ended");
    assertThat(Step.of(late, words).outcome()).isEqualTo("reply arrives after the call ended");
  }

  @Test
  void everyOtherKindHasWords() {
    assertThat(alone(new TraceEvent.Done(0, 0, 1, 4)))
        .isEqualTo("the application calls done(4) at p1");
    assertThat(alone(new TraceEvent.MinIs(0, 0, 1, 5, -1, null))).isEqualTo("p1 returns min() = 5");
    assertThat(alone(new TraceEvent.Timer(0, 0, 1, -1))).isEqualTo("a timer fires on p1");
    assertThat(alone(new TraceEvent.Partition(0, 0, "0 | 1 2")))
        .isEqualTo("the network is partitioned: p0 | p1 p2");
    assertThat(alone(new TraceEvent.Partition(0, 0, " | 0 1")))
        .isEqualTo("the network is partitioned: p0 p1 | p2");
    assertThat(alone(new TraceEvent.Heal(0, 0))).isEqualTo("the network is healed");
    assertThat(alone(new TraceEvent.Deaf(0, 0, 1, true)))
        .isEqualTo("p1 hears no requests from now on");
    assertThat(alone(new TraceEvent.Deaf(0, 0, 1, false))).isEqualTo("p1 hears requests again");
    assertThat(alone(new TraceEvent.Kill(0, 0, 1))).isEqualTo("p1 crashes");
    assertThat(alone(new TraceEvent.Log(0, 0, 1, "hello\nthere", null, null, -1, null)))
        .isEqualTo("p1 logs: hello there");
    assertThat(alone(new TraceEvent.Caption(0, 0, "and now"))).isEqualTo("and now");
    assertThat(alone(new TraceEvent.Resume(0, 0, 1))).isEqualTo("p1 resumes");
  }

  @Test
  void peerThatComesBackHasCrashedAndOnlyItsLastStopKillsIt() {
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Kill(0, 0, 1),
            new TraceEvent.Kill(1, 0, 2),
            new TraceEvent.Restart(2, 0, 1, false),
            new TraceEvent.Kill(3, 0, 1));
    Trace empty = run.trace();
    EventText text =
        new EventText(
            new TraceIndex(new Trace(empty.header(), empty.choices(), events, List.of())));

    assertThat(events)
        .map(text::sentence)
        .containsExactly(
            "p1 crashes", "p2 crashes", "p1 restarts (volatile state lost)", "p1 crashes");
  }

  @Test
  void instanceIsNamedUnlessItIsTheFirst() {
    assertThat(
            alone(
                new TraceEvent.Send(
                    0, 0, 0, 0, 1, new AcceptArgs(4, 3, new Value.Scalar(7)), -1, null)))
        .isEqualTo("p0 sends accept 3, value 7 for instance 4 to p1");
  }

  @Test
  void truncatedTraceHasWordsForMessagesWithoutTheirSend() {
    assertThat(alone(new TraceEvent.Deliver(5, 0, 0, 0, 1, 3)))
        .isEqualTo("p1 gets a request from p0");
  }
}
