package paxoslab.lab;

/**
 * An optional scenario of the randomized swarm tests. A lab enables it in {@link Lab#swarmExtras}.
 */
public enum SwarmExtra {
  /** A server and a client are isolated for two minutes. */
  LONG_OUTAGE,
  /** Keys and values are unusual strings, with separators, spaces and any character. */
  EDGE_VALUES,
  /** One instance or slot is held up while a later one proceeds. */
  HELD_SLOT,
  /** Clients keep reading at a slow server, during writes and reconfigurations. */
  STEADY_READS,
  /** A key is created while servers are isolated, and then read there. */
  NEW_KEYS
}
