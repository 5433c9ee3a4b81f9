package paxoslab.check.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareReply;
import paxoslab.check.TraceBuilder;
import paxoslab.check.ballots.BallotBook;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/** Tests the detection of a peer that uses information which no message brought it. */
class CausalityTest {
  private final TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");

  private List<Finding> findings() {
    return findings(run);
  }

  private static List<Finding> findings(TraceBuilder run) {
    List<Finding> findings = new ArrayList<>();
    BallotBook book = new BallotBook(run.trace().header());
    Causality causality = new Causality(book, findings::add);
    for (TraceEvent event : run.trace().events()) {
      book.see(event);
      causality.on(event);
    }
    return findings;
  }

  private String only() {
    assertThat(findings()).hasSize(1).allMatch(f -> f.ruleId().equals("no-telepathy"));
    return findings().getFirst().text();
  }

  @Test
  void decisionLearnedFromARoundOrAChooseIsLegal() {
    run.round(0, 3, "a", 0, 1).chosen(0, "a").choose(0, 2, "a").chosen(2, "a");
    assertThat(findings()).isEmpty();
  }

  @Test
  void ownVoteNeedsNoMessage() {
    run.prepare(0, 1, 3).accept(0, 1, 3, "a").chosen(0, "a");
    assertThat(findings()).isEmpty();
  }

  @Test
  void valueMayComeWithAPromise() {
    run.round(0, 3, "a", 0, 1).prepare(2, 1, 5, 3, "a").accept(2, 1, 5, "a").chosen(2, "a");
    assertThat(findings()).isEmpty();
  }

  @Test
  void acceptOfAValueThatNeverReachedItsSenderIsTainted() {
    run.prepare(2, 1, 5).sendAccept(2, 1, 5, "a");
    assertThat(only())
        .isEqualTo("p2 sends accept \"a\" for instance 0, but it never received that value");
  }

  @Test
  void promiseOfAValueThatNeverReachedTheAcceptorIsTainted() {
    run.prepare(2, 1, 5, 3, "a");
    assertThat(only())
        .isEqualTo(
            "p1 replies to prepare with \"a\" for instance 0, but it never received that value");
  }

  @Test
  void placeholderValueInARejectionDoesNotCountAsReceived() {
    int rpc = run.sendPrepare(2, 1, 5);
    run.deliver(rpc)
        .reply(rpc, new PrepareReply(false, 7, -1, TraceBuilder.text("a")))
        .receive(rpc);
    assertThat(findings()).isEmpty();
    run.sendAccept(2, 1, 8, "a");
    assertThat(only()).startsWith("p2 sends accept \"a\"");
  }

  @Test
  void rejectionWithAValueThatOnlyAnotherPeerKnowsIsReported() {
    run.start(0, "secret");
    int rpc = run.sendPrepare(2, 1, 5);
    run.deliver(rpc).reply(rpc, new PrepareReply(false, 7, -1, TraceBuilder.text("secret")));
    assertThat(only()).startsWith("p1 replies to prepare with \"secret\"");
  }

  @Test
  void rejectionMayCarryAValueThatReachedTheAcceptor() {
    run.round(0, 3, "a", 0, 1);
    int rpc = run.sendPrepare(2, 1, 2);
    run.deliver(rpc).reply(rpc, new PrepareReply(false, 3, 3, TraceBuilder.text("a"))).receive(rpc);
    run.sendAccept(2, 1, 5, "a");
    assertThat(findings()).isEmpty();
  }

  @Test
  void lostRequestCarriesNoInformation() {
    run.round(0, 3, "a", 0, 2).lose(run.sendChoose(0, 1, "a")).chosen(1, "a");
    assertThat(only()).startsWith("p1 reports CHOSEN");
  }

  @Test
  void decisionWithoutAMajorityInItsCausalPastIsReported() {
    run.chosen(0, "a");
    assertThat(only())
        .isEqualTo(
            "p0 treats instance 0 as decided, but has information about it from only 1 of 3 peers;"
                + " a majority is 2");
  }

  /** Peer p1 handled the request, but p0 can't know that without the reply. */
  @Test
  void undeliveredReplyDoesNotExtendTheCausalPast() {
    int rpc = run.sendAccept(0, 1, 3, "a");
    run.deliver(rpc).accepted(rpc).chosen(0, "a");
    assertThat(only()).contains("from only 1 of 3 peers");
    run.receive(rpc);
  }

  @Test
  void majorityInOneInstanceDoesNotJustifyDecidingAnother() {
    run.round(0, 3, "a", 0, 1).chosen(0, "a").instance(1).start(0, "c").chosen(0, "c");
    assertThat(only()).contains("instance 1");
  }

  /** The peer may be mixing up its own instances, which doesn't show shared memory. */
  @Test
  void valueReceivedInAnotherInstanceIsNotTainted() {
    run.instance(1).prepare(1, 0, 5, 3, "a");
    assertThat(findings()).isEmpty();
  }

  @Test
  void singlePeerMayDecideWithoutMessages() {
    assertThat(findings(TraceBuilder.peers(1).start(0, "a").chosen(0, "a"))).isEmpty();
  }
}
