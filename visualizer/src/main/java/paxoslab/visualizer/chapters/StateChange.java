package paxoslab.visualizer.chapters;

import java.util.List;
import paxoslab.topology.InjectedFault;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * A change of a run's state that a lecturer would name. Chapters end at such changes. A position is
 * a place in the log, counted from 0.
 */
public sealed interface StateChange {
  /** The event at which the state changes. */
  int event();

  /** The beginning or the end of a fault. */
  sealed interface OfFault extends StateChange {
    InjectedFault fault();
  }

  /** A value is chosen or committed at a position for the first time. */
  record Chosen(int event, int position) implements StateChange {}

  /** A proposer can no longer get a majority, because of a rival's higher ballot. */
  record Preempted(int event, int proposer, int rival, int instance) implements StateChange {}

  /** A server begins to lead, with a title such as {@code leader of term 2}. */
  record Elected(int event, int server, Roles.Role role) implements StateChange {}

  /** A server has learned all positions that it missed during a fault. */
  record CaughtUp(int event, int server, List<Integer> positions) implements StateChange {}

  /** Every peer has forgotten the instances below {@code min}. */
  record Forgotten(int event, int min) implements StateChange {}

  /** A leader's entries replace uncommitted ones in a server's log. */
  record Overwritten(int event, int server) implements StateChange {}

  /** A server replaces the beginning of its log by a snapshot. */
  record Compacted(int event, int server) implements StateChange {}

  /** A client gets the result of an operation. */
  record Completed(int event, TimelineOperation operation) implements StateChange {}

  /** Shards arrive at another group. */
  record Moved(int event, ShardHistory.Move move) implements StateChange {}

  /** A sharded service decides that shards belong to other groups. */
  record Assigned(int event, ShardAssignments.Assignment assignment) implements StateChange {}

  record FaultBegun(int event, InjectedFault fault) implements OfFault {}

  record FaultEnded(int event, InjectedFault fault) implements OfFault {}
}
