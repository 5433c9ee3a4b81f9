package paxoslab.visualizer.overview;

import java.util.EnumSet;
import java.util.List;

/**
 * A period or a moment in a row of the overview.
 *
 * @param start the index of the event that begins it
 * @param end the index of the event that ends it, or of the run's last event
 * @param epoch the term, view or ballot whose colour it has; -1 for none
 * @param labels alternative texts, the longest first
 */
record RowItem(Kind kind, int start, int end, int epoch, List<String> labels) {
  /** The kinds, in the order in which they are painted. */
  enum Kind {
    CHAPTER("chapter"),
    FAILURE("the test fails"),
    ASSIGNED("assignment"),
    PARTITION("partition"),
    CLOGGED("clogged"),
    FOLLOWER("not leading"),
    LEADER("leading"),
    HELD("held by the group"),
    DEAF("deaf"),
    PAUSED("paused"),
    CRASHED("crashed"),
    OPERATION("operation"),
    READ("read"),
    UNFINISHED("unfinished"),
    REPLY("reply to a client"),
    DROPPED_REPLY("dropped reply"),
    KEPT("kept"),
    UNLEARNED("not yet learned"),
    START("start"),
    IGNORED_START("ignored start"),
    LEARNED_LATER("others learn"),
    LEARNED("first peer learns"),
    FORGOTTEN_BY_SOME("first peer forgets"),
    FORGOTTEN("forgotten by all");

    final String legend;

    Kind(String legend) {
      this.legend = legend;
    }

    boolean isFault() {
      return EnumSet.of(PARTITION, CLOGGED, DEAF, PAUSED, CRASHED).contains(this);
    }

    /** True if a crowded axis keeps no room for it. */
    boolean isMinor() {
      return this == FOLLOWER || this == REPLY || this == DROPPED_REPLY || this == LEARNED_LATER;
    }
  }

  static RowItem period(Kind kind, int start, int end, String... labels) {
    return new RowItem(kind, start, end, -1, List.of(labels));
  }

  static RowItem moment(Kind kind, int index) {
    return period(kind, index, index);
  }
}
