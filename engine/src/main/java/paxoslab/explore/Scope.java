package paxoslab.explore;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/**
 * The size of a search for a schedule that makes Paxos peers violate a rule in one instance.
 *
 * @param peers the number of peers, 1 to 9
 * @param proposers the number of peers that start the instance, each with its own value
 * @param ballots the number of ballots that a proposer may use, or 0 for no limit. The messages of
 *     later ballots are lost
 * @param crashes true if peers crash, and restart from their disks
 */
public record Scope(int peers, int proposers, int ballots, boolean crashes) {
  /** The scenario's name in a trace. */
  public static final String SCENARIO = "explore";

  /** A search without crashes. */
  public Scope(int peers, int proposers, int ballots) {
    this(peers, proposers, ballots, false);
  }

  public Scope {
    requirePeers(peers);
    if (proposers < 1 || proposers > peers) {
      throw new IllegalArgumentException(
          "proposers must be 1 to " + peers + ", one for each peer, not " + proposers);
    } else if (ballots < 0) {
      throw new IllegalArgumentException("ballots must not be negative, but is " + ballots);
    }
  }

  static void requirePeers(int peers) {
    if (peers < 1 || peers > LiveRun.MAX_PEERS) {
      throw new IllegalArgumentException(
          "peers must be 1 to " + LiveRun.MAX_PEERS + ", not " + peers);
    }
  }

  /** The scope of a recorded run. */
  static Scope fromParams(Map<String, String> params) {
    return new Scope(
        intParam(params, "peers"),
        intParam(params, "proposers"),
        intParam(params, "ballots"),
        params.containsKey("crashes"));
  }

  /** A number among the parameters of a recorded run. */
  static int intParam(Map<String, String> params, String name) {
    String text = params.getOrDefault(name, "");
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "the trace's parameter " + name + " is \"" + text + "\", and not a number", e);
    }
  }

  /**
   * Returns the parameters for a trace's header, in a fixed order so that traces are reproducible.
   */
  Map<String, String> params() {
    Map<String, String> params = new LinkedHashMap<>();
    params.put("peers", String.valueOf(peers));
    params.put("proposers", String.valueOf(proposers));
    params.put("ballots", String.valueOf(ballots));
    if (crashes) {
      params.put("crashes", "true");
    }
    return params;
  }

  /** Drops the messages of each proposer's later ballots, so that the scope is finite. */
  Rule ballotLimit() {
    Map<Integer, Set<Integer>> byProposer = new HashMap<>();
    return (m, _) -> {
      if (m.ballot() < 0) {
        return Verdict.PASS;
      }
      int proposer = m.reply() ? m.to() : m.from();
      Set<Integer> used = byProposer.computeIfAbsent(proposer, _ -> new HashSet<>());
      if (used.size() < ballots) {
        used.add(m.ballot());
      }
      return used.contains(m.ballot()) ? Verdict.PASS : Verdict.DROP;
    };
  }
}
