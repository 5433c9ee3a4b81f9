package paxoslab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.host.GoodPeer;
import paxoslab.solution.Solution;
import paxoslab.trace.Choice;
import paxoslab.trace.TraceEvent;

/** A choice can lose or time any one message of a run, and nothing that came before changes. */
class DroppableMessagesTest {
  private static final Solution PEER = GoodPeer.solution();

  private static Rig play(Rig rig) {
    rig.start(0, 0, "a");
    rig.run(Duration.ofSeconds(1));
    rig.world().channel(Channel.hostile());
    rig.start(1, 1, "b").start(2, 1, "c").start(0, 2, "d");
    rig.run(Duration.ofSeconds(3));
    rig.close();
    return rig;
  }

  private static Rig with(Rig first, Choice more) {
    List<Choice> choices = new ArrayList<>(first.choices());
    choices.add(more);
    return play(Rig.replay(3, PEER, 4, choices));
  }

  @Test
  void eachMessageBetweenPeersCanBeLostAlone() {
    Rig first = play(new Rig(3, PEER, 4));
    List<DroppableMessages.Loss> losses = DroppableMessages.list(first.events());
    assertThat(losses)
        .hasSizeGreaterThan(30)
        .extracting(DroppableMessages.Loss::key)
        .doesNotHaveDuplicates();
    for (DroppableMessages.Loss loss : losses) {
      Rig replayed = with(first, new Choice(loss.key(), 1));
      int id = loss.event();
      assertThat(replayed.events().subList(0, id + 1)).isEqualTo(first.events().subList(0, id + 1));
      TraceEvent next = replayed.events().get(id + 1);
      assertThat(next).as(loss.key()).isInstanceOf(TraceEvent.Drop.class);
      assertThat(((TraceEvent.Drop) next).send()).isEqualTo(id);
    }
  }

  @Test
  void choiceCanDropAMessageInFlight() {
    Rig first = play(new Rig(3, PEER, 4));
    TraceEvent.Deliver arrival = firstBetweenPeers(first);
    Rig replayed = with(first, new Choice(loss(first, arrival).key(), 501));
    TraceEvent.Drop drop = replayed.events(TraceEvent.Drop.class).getFirst();
    assertThat(drop.send()).isEqualTo(arrival.send());
    assertThat(drop.t()).isEqualTo(500);
    assertThat(replayed.events(TraceEvent.Deliver.class)).noneMatch(d -> d.rpc() == arrival.rpc());
    assertThat(replayed.choices()).contains(new Choice(loss(first, arrival).key(), 501));
  }

  @Test
  void choiceCanSetTheLatencyOfOneMessage() {
    Rig first = play(new Rig(3, PEER, 4));
    TraceEvent.Deliver arrival = firstBetweenPeers(first);
    Rig replayed = with(first, new Choice(loss(first, arrival).latencyKey(), 1_700_000));
    assertThat(replayed.events(TraceEvent.Deliver.class))
        .filteredOn(d -> d.rpc() == arrival.rpc())
        .singleElement()
        .satisfies(d -> assertThat(d.t()).isEqualTo(1_700_000));
  }

  @Test
  void choiceCanDeliverAMessageThatTheNetworkWouldDrop() {
    Rig first = play(new Rig(3, PEER, 4));
    TraceEvent.Drop lost =
        first.events(TraceEvent.Drop.class).stream()
            .filter(d -> d.why() == TraceEvent.Why.LOSS)
            .filter(d -> first.events().get(d.send()) instanceof TraceEvent.Send)
            .findFirst()
            .orElseThrow();
    String key = loss(first, lost.send()).latencyKey();
    Rig replayed = with(first, new Choice(key, 7));
    assertThat(replayed.events(TraceEvent.Deliver.class))
        .filteredOn(d -> d.send() == lost.send())
        .singleElement()
        .satisfies(d -> assertThat(d.t()).isEqualTo(lost.t() + 7));
  }

  @Test
  void heldMessagesArriveOnlyIfAChoiceSetsTheirLatency() {
    Rig first = play(new Rig(3, PEER, 4));
    TraceEvent.Send chosen =
        first.events(TraceEvent.Send.class).stream()
            .filter(s -> s.from() != s.to() && s.t() == 1_000_000)
            .findFirst()
            .orElseThrow();
    List<Choice> choices = new ArrayList<>(first.choices());
    choices.add(new Choice("held/all", 1_000_001));
    choices.add(new Choice(loss(first, chosen.id()).latencyKey(), 3));
    Rig replayed = play(Rig.replay(3, PEER, 4, choices));
    assertThat(replayed.events(TraceEvent.Deliver.class))
        .filteredOn(d -> d.from() != d.to() && d.t() >= 1_000_000)
        .singleElement()
        .satisfies(d -> assertThat(d.send()).isEqualTo(chosen.id()))
        .satisfies(d -> assertThat(d.t()).isEqualTo(1_000_003));
    assertThat(replayed.events(TraceEvent.Deliver.class))
        .anyMatch(d -> d.from() != d.to() && d.t() < 1_000_000);
    assertThat(replayed.choices()).contains(new Choice("held/all", 1_000_001));
  }

  private static TraceEvent.Deliver firstBetweenPeers(Rig rig) {
    return rig.events(TraceEvent.Deliver.class).stream()
        .filter(d -> d.from() != d.to())
        .findFirst()
        .orElseThrow();
  }

  private static DroppableMessages.Loss loss(Rig rig, TraceEvent.Deliver arrival) {
    return loss(rig, arrival.send());
  }

  private static DroppableMessages.Loss loss(Rig rig, int send) {
    return DroppableMessages.list(rig.events()).stream()
        .filter(l -> l.event() == send)
        .findFirst()
        .get();
  }

  @Test
  void messagesOfASilencedPeerAreDropped() {
    Rig first = play(new Rig(3, PEER, 4));
    Rig replayed = with(first, new Choice("silent/0", 1_000_001));
    List<TraceEvent.Send> spoken =
        replayed.events(TraceEvent.Send.class).stream().filter(s -> s.from() == 0).toList();
    assertThat(spoken).anyMatch(s -> s.t() < 1_000_000).anyMatch(s -> s.t() >= 1_000_000);
    List<Integer> lost =
        replayed.events(TraceEvent.Drop.class).stream().map(d -> d.send()).toList();
    assertThat(spoken)
        .filteredOn(s -> s.to() != 0 && s.t() >= 1_000_000)
        .allSatisfy(s -> assertThat(lost).contains(s.id()));
    assertThat(spoken)
        .filteredOn(s -> s.t() < 1_000_000)
        .noneSatisfy(s -> assertThat(lost).contains(s.id()));
  }

  @Test
  void forcedLossesAreCountedWithoutThoseOfTheNetwork() {
    Rig first = play(new Rig(3, PEER, 4));
    Rig withOneLoss = with(first, new Choice(loss(first, firstBetweenPeers(first)).key(), 1));
    Rig silent = with(first, new Choice("silent/0", 1_000_001));
    Rig tooLate = with(first, new Choice("silent/0", 9_000_001));
    long unheard =
        DroppableMessages.list(silent.events()).stream()
            .filter(l -> l.from() == 0 && silent.events().get(l.event()).t() >= 1_000_000)
            .count();

    assertThat(first.events(TraceEvent.Drop.class)).anyMatch(d -> d.why() == TraceEvent.Why.LOSS);
    assertThat(DroppableMessages.countForcedDrops(first.events(), first.choices())).isZero();
    assertThat(DroppableMessages.countForcedDrops(withOneLoss.events(), withOneLoss.choices()))
        .isOne();
    assertThat(DroppableMessages.countForcedDrops(silent.events(), silent.choices()))
        .isPositive()
        .isEqualTo(unheard);
    assertThat(DroppableMessages.countForcedDrops(tooLate.events(), tooLate.choices())).isZero();
  }

  @Test
  void seededRunOmitsNothing() {
    Choices seeded = Choices.seeded(1);
    assertThat(seeded.isPartial()).isFalse();
    assertThat(seeded.omits("start/0/0/0")).isFalse();
    assertThat(seeded.silentFrom(0)).isEqualTo(Long.MAX_VALUE);
  }
}
