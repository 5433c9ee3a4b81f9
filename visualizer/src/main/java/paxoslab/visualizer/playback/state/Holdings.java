package paxoslab.visualizer.playback.state;

import java.util.List;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.Value;

/**
 * What each server holds after an event, in columns: those that its lab declares, or in Paxos the
 * promise and the vote of one instance. The lanes' heads, the narrow page and the story show these.
 *
 * @param instance the one of Paxos; -1 for none
 * @param forgetting true if done and min replace the promise and the vote
 */
public record Holdings(Timeline timeline, int instance, boolean forgetting) {
  /** What stands where the {@link #source} has nothing of a server. */
  public static final String NOTHING = "–";

  /** What stands where a server may hold anything, as after a restart. */
  public static final String UNKNOWN = "?";

  public Holdings(Timeline timeline, int instance) {
    this(timeline, instance, false);
  }

  /** The columns that matter at an event. */
  public static Holdings of(Timeline timeline, int instance, int present) {
    return new Holdings(timeline, instance, Forgetting.of(timeline).isTopic(present));
  }

  /** True where the columns tell of acceptors. */
  public static boolean areVotes(Timeline timeline) {
    return timeline.isPaxos() && !timeline.foldsPaxos();
  }

  /** True if the columns are the promise and the vote of one instance. */
  public boolean hasBallots() {
    return areVotes(timeline) && instance >= 0 && !forgetting;
  }

  /** The heads of the columns. */
  public List<String> heads() {
    if (forgetting) {
      return List.of("done", "min");
    }
    List<String> votes = instance < 0 ? List.of() : List.of("promised", "accepted");
    if (areVotes(timeline)) {
      return votes;
    }
    List<String> heads = ServerTable.of(timeline).heads();
    return timeline.foldsPaxos()
        ? heads.stream().map(key -> key + ", from the log").toList()
        : heads;
  }

  /** Where the columns' values come from, since a trace has no server's memory. */
  public String source() {
    if (forgetting) {
      return "highest done() called, last min() returned";
    } else if (timeline.isPaxos()) {
      return areVotes(timeline)
          ? "ballots implied by replies"
          : "computed from the chosen operations";
    }
    Roles roles = Roles.of(timeline);
    return roles.time().isEmpty() ? "as last sent" : roles.source();
  }

  /** A value on a peer's disk. With several instances, it needs the numbered end of its name. */
  public String saved(String name, Value value, int limit) {
    boolean numbered = Acceptors.of(timeline).manyInstances() && name.matches(".*\\d");
    if (!numbered) {
      return Wording.kept(name, value, limit);
    }
    return value instanceof Value.Struct
        ? name.replaceFirst(".*/", "…/") + ": " + Wording.kept(name, value, limit)
        : name + ": " + Wording.value(value, limit);
  }

  /** What stands in a column right after an event. */
  public String at(int index, int lane, int column) {
    if (forgetting) {
      Forgetting peers = Forgetting.of(timeline);
      int number = column == 0 ? peers.done(index, lane) : peers.min(index, lane);
      boolean known = column == 0 ? number >= 0 : number != Forgetting.UNASKED;
      return known ? String.valueOf(number) : column == 0 ? NOTHING : UNKNOWN;
    } else if (!areVotes(timeline)) {
      return ServerTable.of(timeline).at(index, lane, column);
    }
    AcceptorState state = Acceptors.of(timeline).at(index, instance, lane);
    int ballot = column == 0 ? state.np() : state.na();
    // A buggy peer may report a value without its ballot.
    return ballot < 0 && (column == 0 || state.va() == null)
        ? (ballot == AcceptorState.UNSTATED ? UNKNOWN : NOTHING)
        : (column == 0 ? "" : ValueLabel.of(state.va(), Wording.LABEL_VALUE, timeline) + " at ")
            + ballot;
  }

  /** True if the event has changed that. */
  public boolean changes(int index, int lane, int column) {
    return !at(index, lane, column).equals(at(index - 1, lane, column));
  }
}
