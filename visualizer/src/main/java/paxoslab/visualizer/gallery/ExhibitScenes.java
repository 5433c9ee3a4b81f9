package paxoslab.visualizer.gallery;

import static paxoslab.graded.MessageFilter.repliesTo;
import static paxoslab.graded.MessageFilter.requests;

import java.time.Duration;
import java.util.List;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AppendArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.junit.Client;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Servers;
import paxoslab.junit.Store;
import paxoslab.runner.LessonMethod;

/**
 * The scenarios that produce the built-in Paxos runs for lectures. Each is written as a test
 * ({@code @Lesson}) whose id is the name of its {@link Exhibit}. The exhibit chooses the code that
 * the peers run. Exhibits that were found by a search have no scenario here.
 *
 * <p>{@code start(instance, value)} makes a peer propose, and {@code awaitDecided(instance, count)}
 * waits until that many peers have decided. {@code rule} adds a network fault, {@code run} advances
 * virtual time, and {@code note} puts a remark into the trace. Peers are named p0, p1 and so on; a
 * key-value store has servers s0, s1 and clients c0, c1.
 */
final class ExhibitScenes {
  // The first three scenarios run simpler protocols, which violate these rules of Paxos. Listing a
  // rule under "noted" lets the run continue after its violation.
  private static final String NO_PHASE_1 = "quorum-before-accept";
  private static final String SAME_BALLOT = "one-value-per-ballot";
  private static final String NO_MAJORITY = "choose-earned";
  private static final String REJECTS_FRESH_BALLOT = "refuses-fresh-ballot";

  static LessonMethod forExhibit(Exhibit exhibit) {
    return LessonMethod.in(List.of(ExhibitScenes.class)).stream()
        .filter(scene -> scene.id().equals(exhibit.name()))
        .findFirst()
        .orElseThrow();
  }

  /** With p0 as the only acceptor, the first value wins, but nothing is decided once p0 stops. */
  @Lesson(
      id = "00a-one-server",
      noted = {NO_PHASE_1, SAME_BALLOT, NO_MAJORITY, REJECTS_FRESH_BALLOT})
  void oneServer(@Peers(3) Cluster cluster) {
    cluster.peer(1).start(0, "x");
    cluster.run(Duration.ofNanos(1_200_000));
    cluster.peer(2).start(0, "y");
    cluster.run(Duration.ofMillis(5));
    cluster.peer(0).kill();
    cluster.run(Duration.ofMillis(5));
    cluster.peer(1).start(1, "z");
    cluster.run(Duration.ofMillis(600));
  }

  /** A majority accepts "x". After its proposer stops, a peer from the minority proposes "y". */
  @Lesson(
      id = "00b-majority",
      noted = {NO_PHASE_1, SAME_BALLOT, NO_MAJORITY, REJECTS_FRESH_BALLOT})
  void majority(@Peers(5) Cluster cluster) {
    cluster.partition("0 1 2 | 3 4");
    cluster.peer(0).start(0, "x");
    cluster.run(Duration.ofMillis(5));
    cluster.peer(0).kill();
    cluster.heal();
    cluster.run(Duration.ofMillis(5));
    // The first majority to reply then shares only p2 with the one that has chosen "x".
    cluster.rule(repliesTo(AcceptArgs.class).from(1).late(Duration.ofMillis(1)));
    cluster.peer(4).start(0, "y");
    cluster.run(Duration.ofMillis(5));
  }

  /** Without ballots, each peer votes for its own value, and no value gets a majority. */
  @Lesson(
      id = "00c-split-vote",
      noted = {NO_PHASE_1, SAME_BALLOT, NO_MAJORITY, REJECTS_FRESH_BALLOT})
  void splitVote(@Peers(3) Cluster cluster) {
    cluster.peer(0).start(0, "x");
    cluster.peer(1).start(0, "y");
    cluster.peer(2).start(0, "z");
    cluster.run(Duration.ofMillis(5));
  }

  @Lesson(id = "01-one-proposer")
  void oneProposer(@Peers(3) Cluster cluster) {
    cluster.note("p0's application wants \"x\" decided");
    cluster.peer(0).start(0, "x");
    cluster.awaitDecided(0, 3);
    cluster.run(Duration.ofMillis(5));
  }

  /** p2 must adopt the value that p0 got chosen but never announced. */
  @Lesson(id = "02-adoption")
  void adoption(@Peers(3) Cluster cluster) {
    cluster.rule(requests(AcceptArgs.class).from(0).to(2).lost());
    cluster.rule(requests(ChooseArgs.class).from(0).lost());
    cluster.peer(0).start(0, "first");
    cluster.run(Duration.ofMillis(5));
    cluster.note("p0's value is chosen; p0 is stopped, and nobody else knows of it");
    cluster.peer(0).kill();
    cluster.peer(2).start(0, "second");
    cluster.awaitDecided(0, 2);
  }

  /** The promises to p4 report both "x" and the chosen "y", which has the higher ballot. */
  @Lesson(id = "04b-no-other-rule")
  void noOtherRule(@Peers(5) Cluster cluster) {
    cluster.rule(requests(ChooseArgs.class).from(1).lost());
    for (int peer = 1; peer <= 3; peer++) {
      cluster.rule(requests(AcceptArgs.class).from(0).to(peer).lost());
    }
    cluster.peer(0).start(0, "x");
    cluster.run(Duration.ofMillis(5));
    cluster.partition("0 4 | 1 2 3");
    cluster.peer(1).start(0, "y");
    cluster.run(Duration.ofMillis(6));
    cluster.peer(1).kill();
    cluster.peer(2).kill();
    cluster.heal();
    // The only report of the chosen value is then neither the first nor the last.
    cluster.rule(repliesTo(PrepareArgs.class).from(0).late(Duration.ofMillis(1)));
    cluster.peer(4).start(0, "z");
    cluster.run(Duration.ofMillis(10));
  }

  /** Makes p1's accepts arrive just after p0 has started a new ballot. */
  private static final Duration DUEL_ACCEPT_DELAY = Duration.ofNanos(164_000_000);

  /** Two proposers preempt each other until backoff lets one finish. */
  @Lesson(id = "05-duel")
  void duel(@Peers(3) Cluster cluster) {
    cluster.rule(requests(AcceptArgs.class).from(0).late(Duration.ofNanos(1_500_000)));
    cluster.peer(0).start(0, "left");
    cluster.run(Duration.ofMillis(2));
    cluster.clearRules();
    cluster.rule(requests(AcceptArgs.class).from(1).late(DUEL_ACCEPT_DELAY));
    cluster.peer(1).start(0, "right");
    cluster.awaitDecided(0, 3);
  }

  /** All peers accept p0's value, but the replies are lost, so p0 must retry. */
  @Lesson(id = "06-lost-reply")
  void lostReply(@Peers(3) Cluster cluster) {
    cluster.rule(repliesTo(AcceptArgs.class).from(1).lost());
    cluster.rule(repliesTo(AcceptArgs.class).from(2).lost());
    cluster.peer(0).start(0, "x");
    cluster.run(Duration.ofMillis(100));
    cluster.note("from now on nothing is lost");
    cluster.clearRules();
    cluster.awaitDecided(0, 3);
  }

  @Lesson(id = "07-partition")
  void partition(@Peers(3) Cluster cluster) {
    cluster.partition("0 | 1 2");
    cluster.peer(0).start(0, "alone");
    cluster.peer(1).start(0, "together");
    cluster.awaitDecided(0, 2);
    cluster.run(Duration.ofMillis(600));
    cluster.heal();
    cluster.awaitDecided(0, 3);
  }

  /** p0's accept reaches p2 only after p1 has completed a higher ballot. */
  @Lesson(id = "08-late-accept")
  void lateAccept(@Peers(3) Cluster cluster) {
    cluster.rule(requests(AcceptArgs.class).from(0).to(2).late(Duration.ofMillis(20)));
    cluster.rule(requests(AcceptArgs.class).from(0).to(1).lost());
    cluster.rule(requests(PrepareArgs.class).from(1).to(0).lost());
    cluster.peer(0).start(0, "late");
    cluster.run(Duration.ofMillis(4));
    cluster.peer(1).start(0, "in time");
    cluster.awaitDecided(0, 3);
    cluster.run(Duration.ofMillis(25));
  }

  /** An instance is forgotten only when the applications of all peers are done with it. */
  @Lesson(id = "09-forgetting")
  void forgetting(@Peers(3) Cluster cluster) {
    cluster.peer(0).start(0, "x");
    cluster.awaitDecided(0, 3);
    cluster.peer(0).done(0);
    cluster.peer(1).done(0);
    cluster.run(Duration.ofMillis(100));
    cluster.note("p2's application isn't done yet: min is 0 everywhere");
    cluster.peer(2).done(0);
    cluster.awaitMin(1);
  }

  @Lesson(id = "11-out-of-order")
  void outOfOrder(@Peers(3) Cluster cluster) {
    cluster.peer(0).start(2, "last");
    cluster.run(Duration.ofMillis(3));
    cluster.peer(1).start(0, "first");
    cluster.awaitDecided(2, 3);
    cluster.awaitDecided(0, 3);
  }

  @Lesson(id = "12-stopped-peer")
  void stoppedPeer(@Peers(3) Cluster cluster) {
    cluster.peer(2).kill();
    cluster.peer(0).start(0, "x");
    cluster.awaitDecided(0, 2);
    cluster.peer(0).done(0);
    cluster.peer(1).done(0);
    cluster.run(Duration.ofMillis(1_200));
    cluster.note("p0 and p1 are done with instance 0, and can't forget it");
  }

  @Lesson(id = "12b-whole-algorithm")
  void wholeAlgorithm(@Peers(3) Cluster cluster) {
    cluster.rule(requests(AcceptArgs.class).from(0).lost());
    cluster.peer(0).start(0, "x");
    cluster.run(Duration.ofMillis(5));
    cluster.peer(1).start(0, "y");
    cluster.awaitDecided(0, 3);
    cluster.run(Duration.ofMillis(5));
  }

  /** Two servers propose their clients' appends for the same instance. */
  @Lesson(id = "13-race")
  void race(@Servers(value = 3, clients = 2) Store store) {
    // c1 gets no reply from s0, and switches to s1 just when c0 calls s0.
    store.rule(requests(AppendArgs.class).from(store.node("c1")).to(0).lost());
    store.client(1).append("k", "b");
    store.run(Duration.ofMillis(500));
    store.note("c1's first request was lost: it asks s1, while c0 asks s0");
    store.client(0).append("k", "a");
    store.await();
    store.run(Duration.ofMillis(5));
  }

  /** s0's reply is lost, so the client retries at another server. The append takes effect once. */
  @Lesson(id = "14-another-server")
  void anotherServer(@Servers(value = 3, clients = 1) Store store) {
    store.rule(repliesTo(AppendArgs.class).from(0).lost());
    Client client = store.client(0);
    client.append("k", "a");
    store.await();
    store.clearRules();
    client.get("k");
    store.await();
  }

  @Lesson(id = "15-minority")
  void minority(@Servers(value = 3, clients = 2) Store store) {
    store.partition("s0 c0 | s1 s2 c1");
    Client minorityClient = store.client(0);
    Client majorityClient = store.client(1);
    minorityClient.put("k", "alone");
    majorityClient.put("k", "served");
    store.await(List.of(majorityClient));
    majorityClient.get("k");
    store.await(List.of(majorityClient));
    store.expectStalled(minorityClient);
    store.heal();
    store.await();
    majorityClient.get("k");
    store.await();
  }

  /** With a seeded bug, the partitioned s1 serves a get from its stale local state. */
  @Lesson(id = "16-stale-get")
  void staleGet(@Servers(value = 3, clients = 2) Store store) {
    store.partition("s1 c1 | s0 s2");
    store.client(0).append("k", "a");
    store.await();
    // Without this pause, the append and the get would count as concurrent.
    store.run(Duration.ofMillis(1));
    store.note("c0's append is complete: whoever asks now must see it");
    store.client(1).get("k");
    store.await();
  }

  @Lesson(id = "17-all-crash")
  void allCrash(@Peers(3) Cluster cluster) {
    cluster.partition("0 1 | 2");
    cluster.peer(0).start(0, "first");
    cluster.awaitDecided(0, 1);
    cluster.note("p0 knows that its value is chosen; now all peers crash");
    for (int peer = 0; peer < 3; peer++) {
      cluster.peer(peer).crash();
    }
    cluster.run(Duration.ofMillis(2));
    for (int peer = 0; peer < 3; peer++) {
      cluster.peer(peer).restart();
    }
    cluster.partition("0 | 1 2");
    cluster.peer(2).start(0, "second");
    cluster.awaitDecided(0, 2);
  }

  /** With a seeded bug, p1 replies before its vote is on disk, and loses the vote in a crash. */
  @Lesson(id = "18-early-reply")
  void earlyReply(@Peers(3) Cluster cluster) {
    // Crash as soon as the reply has left, and restart 3 ms later. A sync takes 2 ms.
    cluster.rule(repliesTo(AcceptArgs.class).from(1).crash(Duration.ofMillis(3)));
    cluster.partition("0 1 | 2");
    cluster.peer(0).start(0, "first");
    cluster.awaitDecided(0, 1);
    cluster.run(Duration.ofMillis(3));
    cluster.clearRules();
    cluster.partition("0 | 1 2");
    cluster.peer(2).start(0, "second");
    cluster.awaitDecided(0, 2);
  }
}
