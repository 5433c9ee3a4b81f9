package paxoslab.junit;

import paxoslab.api.KvClient;
import paxoslab.host.Stimulus.Invoke;
import paxoslab.host.Stimulus.Op;

/** A client of part B's store, as a test controls it. */
public final class Client extends ServiceClient<KvClient> {
  Client(Cluster cluster, int node) {
    super(cluster, node, KvClient.class);
  }

  /** Queues a put, which replaces the value of a key. */
  public void put(String key, String value) {
    add(Invoke.of(0, Op.PUT, key, value), answer -> {});
  }

  /** Queues an append to the value of a key. */
  public void append(String key, String value) {
    add(Invoke.of(0, Op.APPEND, key, value), answer -> {});
  }

  /** Queues a get, and returns a handle to its result. */
  public Reading get(String key) {
    Reading reading = new Reading();
    add(Invoke.of(0, Op.GET, key, null), reading::completed);
    return reading;
  }
}
