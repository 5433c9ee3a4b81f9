package paxoslab.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.trace.NetworkCut;
import paxoslab.wire.Decoder;
import paxoslab.wire.LabRequest;

/**
 * The links that are up, and the channel that treats the messages on them. Holds no queue and no
 * clock: the world asks it.
 */
public final class Network {
  private final int nodes;

  /** The number of nodes that have a vote; the nodes after them are clients. */
  private final int peers;

  private final boolean[][] cut;
  private final boolean[][] clogged;
  private final boolean[] deaf;
  private Channel channel = Channel.reliable();
  private @Nullable Decoder decoder;

  /** The request that was decoded last, in both forms. */
  private @Nullable Request<?> request;

  private @Nullable LabRequest encoded;

  private final List<Rule> extra = new ArrayList<>();

  Network(int nodes, int peers) {
    this.nodes = nodes;
    this.peers = peers;
    this.cut = new boolean[nodes][nodes];
    this.clogged = new boolean[nodes][nodes];
    this.deaf = new boolean[nodes];
  }

  void channel(Channel next) {
    channel = next;
  }

  /** Makes the messages of a lab's own types, which rules and latencies get to see. */
  void decodeBy(Decoder messages) {
    decoder = messages;
    request = null;
  }

  /** The message as a lesson's rules expect it: with a request of the type that was sent. */
  Message decoded(Message m) {
    if (decoder == null
        || choosesNothing()
        || !(m.request() instanceof LabRequest lab)
        || lab.own()) {
      return m;
    }
    // A reply comes with the request that it answers, and a broadcast repeats one.
    if (request == null || !lab.equals(encoded)) {
      request = (Request<?>) decoder.toRecord(lab.body());
      encoded = lab;
    }
    return new Message(m.reply(), m.from(), m.to(), request, m.seq(), m.ballot(), m.occurrence());
  }

  void add(Rule rule) {
    extra.add(rule);
  }

  void clearRules() {
    extra.clear();
  }

  /**
   * Cuts every link between groups.
   *
   * @param groups such as {@code "0 2 | 1 3 | 4"}; a peer that is not named is alone, a client that
   *     is not named reaches all
   * @throws IllegalArgumentException if a name is not a node, or is given twice
   */
  void partition(String groups) {
    int[] groupOf = new int[nodes];
    // A peer that is not named is in a group of its own.
    Arrays.setAll(groupOf, node -> -1 - node);
    int group = 0;
    for (List<String> members : NetworkCut.names(groups)) {
      for (String member : members) {
        int node = node(member, groups);
        if (groupOf[node] >= 0) {
          throw new IllegalArgumentException(
              "partition \"" + groups + "\" names " + node + " twice");
        }
        groupOf[node] = group;
      }
      group++;
    }
    for (int from = 0; from < nodes; from++) {
      for (int to = 0; to < nodes; to++) {
        // Below -peers are the clients that are not named.
        boolean free = groupOf[from] < -peers || groupOf[to] < -peers;
        cut[from][to] = groupOf[from] != groupOf[to] && !free;
      }
    }
  }

  private int node(String name, String groups) {
    try {
      int node = Integer.parseInt(name);
      if (node >= 0 && node < nodes) {
        return node;
      }
    } catch (NumberFormatException e) {
      // The exception below reports this together with numbers out of range.
    }
    throw new IllegalArgumentException(
        "partition \"" + groups + "\": " + name + " is not a node; nodes are 0 to " + (nodes - 1));
  }

  void cut(int from, int to) {
    cut[from][to] = true;
  }

  void clog(int from, int to, boolean on) {
    clogged[from][to] = on;
  }

  void deaf(int node, boolean on) {
    deaf[node] = on;
  }

  void heal() {
    for (int i = 0; i < nodes; i++) {
      Arrays.fill(cut[i], false);
      Arrays.fill(clogged[i], false);
      deaf[i] = false;
    }
  }

  /** True if no rule is asked and the latency is fixed, so that no message needs a choice. */
  boolean choosesNothing() {
    return extra.isEmpty() && channel.isFixed();
  }

  /** True if a message can't pass now; loopback always passes. */
  boolean isCut(Message m) {
    return m.from() != m.to() && (cut[m.from()][m.to()] || (!m.reply() && deaf[m.to()]));
  }

  /** True if these peers can ask each other now, and get answers. */
  boolean joins(int one, int other) {
    boolean open = !cut[one][other] && !cut[other][one];
    boolean swift = !clogged[one][other] && !clogged[other][one];
    return one == other || (open && swift && !deaf[other]);
  }

  boolean isClogged(Message m) {
    return m.from() != m.to() && clogged[m.from()][m.to()];
  }

  long latency(Message m, Choices choices) {
    long micros = channel.latency().micros(m, choices);
    return micros == 0 ? Latency.DEFAULT_MICROS : micros;
  }

  Verdict judge(Message m, Choices choices) {
    Verdict verdict = first(extra, m, choices);
    return verdict instanceof Verdict.Pass ? first(channel.rules(), m, choices) : verdict;
  }

  private static Verdict first(List<Rule> rules, Message m, Choices choices) {
    for (Rule rule : rules) {
      Verdict verdict = rule.judge(m, choices);
      if (!(verdict instanceof Verdict.Pass)) {
        return verdict;
      }
    }
    return Verdict.PASS;
  }
}
