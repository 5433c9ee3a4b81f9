package paxoslab.visualizer.chapters;

import java.util.List;

/**
 * A part of a run that one slide tells.
 *
 * @param number its place among the run's chapters, from 1
 * @param changes all changes of the state within its events, in their order
 */
public record Chapter(int number, EventSpan span, List<StateChange> changes) {
  /** Its changes of one kind. */
  public <T extends StateChange> List<T> changes(Class<T> kind) {
    return changes.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
