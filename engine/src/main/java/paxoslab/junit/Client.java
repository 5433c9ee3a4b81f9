package paxoslab.junit;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.api.KvClient;
import paxoslab.host.Stimulus.Invoke;
import paxoslab.host.Stimulus.Op;
import paxoslab.wire.Value;

/** A client of part B's store, as a test controls it. */
public final class Client extends ServiceClient<KvClient> {
  Client(Cluster cluster, int node) {
    super(cluster, node, KvClient.class);
  }

  /** Queues a put, which replaces the value of a key. */
  public void put(String key, String value) {
    enqueue(Invoke.of(0, Op.PUT, key, value), _ -> {});
  }

  /** Queues an append to the value of a key. */
  public void append(String key, String value) {
    enqueue(Invoke.of(0, Op.APPEND, key, value), _ -> {});
  }

  /** Queues a get, and returns a handle to its result. */
  public Reading get(String key) {
    Reading reading = new Reading();
    enqueue(Invoke.of(0, Op.GET, key, null), reading::complete);
    return reading;
  }

  /**
   * Queues an operation, after removing an empty key from its arguments. Every operation of the
   * store has a key, but {@link Invoke} treats an empty key as an ordinary argument.
   */
  @Override
  void enqueue(Invoke operation, Consumer<@Nullable Value> listener) {
    List<Value> others = operation.others();
    int valueCount = operation.op().equals(Op.GET.word()) ? 0 : 1;
    super.enqueue(
        new Invoke(
            0,
            operation.op(),
            operation.key(),
            others.subList(Math.max(0, others.size() - valueCount), others.size())),
        listener);
  }
}
