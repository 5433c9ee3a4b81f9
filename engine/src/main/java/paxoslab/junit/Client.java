package paxoslab.junit;

import paxoslab.api.KvClient;
import paxoslab.host.Stimulus.Invoke;
import paxoslab.host.Stimulus.Op;

/** One client of a lesson's store. */
public final class Client extends ServiceClient<KvClient> {
  Client(Cluster cluster, int node) {
    super(cluster, node, KvClient.class);
  }

  /** Will replace the value of a key. */
  public void put(String key, String value) {
    add(Invoke.of(0, Op.PUT, key, value), answer -> {});
  }

  /** Will add to the end of the value of a key. */
  public void append(String key, String value) {
    add(Invoke.of(0, Op.APPEND, key, value), answer -> {});
  }

  /** Will read a key. */
  public Reading get(String key) {
    Reading reading = new Reading();
    add(Invoke.of(0, Op.GET, key, null), reading::completed);
    return reading;
  }
}
