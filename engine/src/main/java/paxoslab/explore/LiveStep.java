package paxoslab.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.sim.World;
import paxoslab.wire.Value;

/**
 * One action of the user in an interactive (<em>live</em>) run: a call of the application, a crash
 * or restart, or a change of the network. A trace stores the step as its {@link #key}, such as
 * {@code cut/0/2}, which {@link #parse} parses for a replay.
 *
 * <p>The meaning of the components depends on the kind, so use the factory methods. A component
 * that the kind doesn't use is 0 or empty.
 *
 * @param peer the node that the step applies to; for a partition or cutoff, the highest node that
 *     it names
 * @param number the instance of a start or done, or the destination of a cut or redirect
 * @param value the proposed value, a client's call, the isolated servers as in {@code 1,3}, or the
 *     sides of a partition as in {@code 0,1|2,3,4}
 */
public record LiveStep(Kind kind, int peer, int number, String value) {
  /**
   * The kinds of step. The arguments of both formats are {@code peer}, {@code number} and {@code
   * value}, in this order.
   */
  public enum Kind {
    START("start/%d/%d/%s", "p%d start(%d, \"%s\")"),
    DONE("done/%d/%d", "p%d done(%d)"),
    KILL("kill/%d", "kill p%d"),
    CUT("cut/%d/%d", "cut the link from p%d to p%d"),
    CUTOFF("cutoff/%3$s", "cut off p%3$s"),
    PARTITION("partition/%3$s", "partition the nodes into %3$s"),
    TIMEOUT("timeout/%d", "p%d times out"),
    REDIRECT("redirect/%d/%d", "the next request of node %d goes to p%d"),
    CRASH("crash/%d", "crash p%d"),
    RESTART("restart/%d", "restart p%d"),
    REQUEST("request/%d/%3$s", "node %d calls %3$s"),
    HEAL("heal", "heal the network");

    final String keyFormat;
    final String descriptionFormat;

    Kind(String keyFormat, String descriptionFormat) {
      this.keyFormat = keyFormat;
      this.descriptionFormat = descriptionFormat;
    }
  }

  /** The application proposes a value. */
  public static LiveStep start(int peer, int seq, String value) {
    return new LiveStep(Kind.START, peer, seq, value);
  }

  /** The application is done with all instances up to this one. */
  public static LiveStep done(int peer, int seq) {
    return new LiveStep(Kind.DONE, peer, seq, "");
  }

  /** The peer stops permanently. */
  public static LiveStep kill(int peer) {
    return new LiveStep(Kind.KILL, peer, 0, "");
  }

  /** Cuts the link from one peer to another. */
  public static LiveStep cut(int from, int to) {
    return new LiveStep(Kind.CUT, from, to, "");
  }

  /** Isolates the peer from all others, which stay connected to each other. */
  public static LiveStep cutOff(int peer) {
    return cutOff(new TreeSet<>(Set.of(peer)));
  }

  /** Isolates each of one or more servers from the other servers, and ends earlier cuts. */
  private static LiveStep cutOff(SortedSet<Integer> servers) {
    return new LiveStep(Kind.CUTOFF, servers.last(), 0, join(servers.stream(), ","));
  }

  /** Separates nonempty sides, and ends earlier cuts. A client on no side reaches all servers. */
  public static LiveStep partition(List<SortedSet<Integer>> sides) {
    int highest = sides.stream().mapToInt(SortedSet::last).max().orElseThrow();
    List<String> sideLists = sides.stream().map(side -> join(side.stream(), ",")).toList();
    return new LiveStep(Kind.PARTITION, highest, 0, String.join("|", sideLists));
  }

  /** The server's clock skips forward from timer to timer, until the server acts. */
  public static LiveStep timeOut(int server) {
    return new LiveStep(Kind.TIMEOUT, server, 0, "");
  }

  /** The client's next request goes to this server, wherever the client sends it. */
  public static LiveStep redirect(int client, int server) {
    return new LiveStep(Kind.REDIRECT, client, server, "");
  }

  /** The server loses its memory and the writes that its disk has not synced. */
  public static LiveStep crash(int server) {
    return new LiveStep(Kind.CRASH, server, 0, "");
  }

  /** A crashed server starts again with its disk. */
  public static LiveStep restart(int server) {
    return new LiveStep(Kind.RESTART, server, 0, "");
  }

  /** The client with this index among all nodes begins an operation, such as {@code put k a}. */
  public static LiveStep request(int node, String call) {
    return new LiveStep(Kind.REQUEST, node, 0, call);
  }

  /** All links work again. */
  public static LiveStep heal() {
    return new LiveStep(Kind.HEAL, 0, 0, "");
  }

  /**
   * Parses a step's {@link #key}.
   *
   * @throws IllegalArgumentException if the key is malformed
   */
  public static LiveStep parse(String key) {
    try {
      LiveStep step = parseLeniently(key);
      // The parser is lenient, so check that the step has exactly this key.
      if (step.peer >= 0 && step.number >= 0 && step.key().equals(key)) {
        return step;
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(malformedKeyMessage(key), e);
    }
    throw new IllegalArgumentException(malformedKeyMessage(key));
  }

  private static LiveStep parseLeniently(String key) {
    Kind kind = Kind.valueOf(key.split("/", 2)[0].toUpperCase(Locale.ROOT));
    // The last part is a call or a value, which may itself contain slashes.
    String[] parts = key.split("/", kind == Kind.REQUEST ? 3 : 4);
    if (kind == Kind.CUTOFF && parts.length > 1) {
      return cutOff(parseNodes(parts[1]));
    } else if (kind == Kind.PARTITION && parts.length > 1) {
      return partition(parseSides(parts[1]));
    }
    int peer = parts.length > 1 ? Integer.parseInt(parts[1]) : 0;
    if (kind == Kind.REQUEST && parts.length > 2) {
      return request(peer, parts[2]);
    }
    int number = parts.length > 2 ? Integer.parseInt(parts[2]) : 0;
    return new LiveStep(kind, peer, number, parts.length > 3 ? parts[3] : "");
  }

  private static SortedSet<Integer> parseNodes(String list) {
    return Stream.of(list.split(",", -1))
        .map(Integer::parseUnsignedInt)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<SortedSet<Integer>> parseSides(String sideLists) {
    return Stream.of(sideLists.split("\\|", -1)).map(LiveStep::parseNodes).toList();
  }

  /**
   * The sets of nodes that stay connected after a {@link Kind#CUTOFF} or {@link Kind#PARTITION}.
   */
  List<SortedSet<Integer>> sides(int servers) {
    if (kind == Kind.PARTITION) {
      return parseSides(value);
    }
    SortedSet<Integer> others = new TreeSet<>(IntStream.range(0, servers).boxed().toList());
    List<SortedSet<Integer>> sides = new ArrayList<>(List.of(others));
    for (int isolated : parseNodes(value)) {
      others.remove(isolated);
      sides.add(new TreeSet<>(Set.of(isolated)));
    }
    return sides;
  }

  private static String malformedKeyMessage(String key) {
    return "the choice \""
        + key
        + "\" is no step of a live run: start/PEER/INSTANCE/VALUE, done/PEER/INSTANCE, kill/PEER,"
        + " crash/PEER, restart/PEER, timeout/PEER, request/CLIENT/CALL, redirect/CLIENT/PEER,"
        + " cut/FROM/TO, cutoff/PEER, partition/NODES|NODES or heal";
  }

  /** Returns the form in which a trace stores this step, such as {@code start/0/1/x}. */
  public String key() {
    return String.format(Locale.ROOT, kind.keyFormat, peer, number, value);
  }

  /** The step in words, such as {@code p0 start(1, "x")}. */
  public String description() {
    return String.format(Locale.ROOT, kind.descriptionFormat, peer, number, value);
  }

  /** The highest index of a node that this step names. */
  int highestPeer() {
    return kind == Kind.CUT || kind == Kind.REDIRECT ? Math.max(peer, number) : peer;
  }

  /**
   * Applies this step to the simulation.
   *
   * @throws IllegalArgumentException for a {@link Kind#REQUEST}, which the caller must queue at a
   *     client instead
   */
  public void applyTo(World world) {
    switch (kind) {
      case START -> world.start(peer, number, new Value.Text(value));
      case DONE -> world.done(peer, number);
      case KILL -> world.kill(peer);
      case CRASH -> world.crash(peer, /* kept= */ 0);
      case RESTART -> world.restart(peer);
      case CUT -> world.cut(peer, number);
      case CUTOFF, PARTITION -> world.partition(formatSides(world.peers()));
      case TIMEOUT -> world.timeOut(peer);
      case REDIRECT -> world.redirect(peer, number);
      case HEAL -> world.heal();
      case REQUEST ->
          throw new IllegalArgumentException("the step \"" + key() + "\" names no client");
    }
  }

  private String formatSides(int servers) {
    return sides(servers).stream()
        .map(side -> join(side.stream(), " "))
        .collect(Collectors.joining(" | "));
  }

  private static String join(Stream<Integer> nodes, String separator) {
    return nodes.map(String::valueOf).collect(Collectors.joining(separator));
  }
}
