package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.api.KvClient;
import paxoslab.rules.StoreRules;

/** A lesson's store: servers, each with its peer, and clients, on their network. */
public final class Store extends Service<KvClient> {
  static final List<Method> OPERATIONS =
      Stream.of(KvClient.class.getMethods()).sorted(Comparator.comparing(Method::getName)).toList();

  Store(Cluster cluster) {
    super(cluster, StoreRules.KV_PROGRESS.id(), null, node -> new Client(cluster, node));
  }

  @Override
  public Client client(int index) {
    return (Client) super.client(index);
  }

  /** A store's servers never come back: their peers are those of part A. */
  @Override
  public void crash(int server) {
    throw new UnsupportedOperationException("a store's servers don't restart; use kill");
  }

  /** Expects at most this many requests between peers since an earlier count. */
  @Override
  public void expectRemoteCalls(long since, long atMost) {
    cluster.expectRemoteCalls(since, atMost);
  }

  /**
   * Expects no more requests between peers, since an earlier count, than the lesson allows for
   * operations.
   */
  public void expectCallsFor(long since, int operations) {
    cluster.expectCallsFor(since, operations);
  }

  // ---- what a lesson expects ----

  /**
   * Expects that a client's latest operation is not complete: no server that it reaches has a
   * majority, and the others may have newer values.
   */
  public void expectStalled(Client client) {
    if (client.isFree() && !player.isPartial()) {
      supervisor.fail(UnearnedAnswer.finding(supervisor, client.node));
    }
  }

  /** Fails the lesson with a rule and a sentence unless the condition holds. */
  public void expect(boolean condition, String rule, String otherwise) {
    cluster.expect(condition, rule, otherwise);
  }

  /** Waits until min has reached this number at each server that is alive. */
  public void awaitMin(int min) {
    cluster.awaitMin(min);
  }

  /** The highest instance that any live server's peer knows of. */
  public int highestInstance() {
    int highest = -1;
    for (int server = 0; server < servers(); server++) {
      highest = world.isDead(server) ? highest : Math.max(highest, world.knowledge().max(server));
    }
    return highest;
  }

  /** From now on follows the texts of 10,000 characters and more that servers receive. */
  public void followTexts() {
    cluster.followValues();
  }

  /** Expects that no live server still holds a text that {@link #followTexts} follows. */
  public void expectTextsReleased() {
    // If some puts are left out, a held text may be the current value of a key.
    if (!player.isPartial()) {
      cluster.expectValuesReleased();
    }
  }

  /** Expects no more live tasks than in an earlier count, give or take one a server. */
  public void expectNobodyWaits(int before) {
    cluster.expectNobodyWaits(before);
  }
}
