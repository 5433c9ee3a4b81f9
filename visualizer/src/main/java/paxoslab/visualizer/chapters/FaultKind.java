package paxoslab.visualizer.chapters;

import java.util.List;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.NetworkCut;
import paxoslab.visualizer.playback.Timeline;

/** The kinds of lasting faults, with the words for them. */
enum FaultKind {
  PARTITION("partition", "partitions"),
  CRASH("crash", "crashes"),
  PAUSE("pause", "pauses"),
  DEAFNESS("spell of deafness", "spells of deafness"),
  CLOG("clogged link", "clogged links"),
  ONE_WAY_CUT("cut link", "cut links");

  /** The moments of a fault's life that a sentence can tell. */
  enum Stage {
    BEGINS,
    HOLDS,
    ENDS,
    BEGINS_AND_ENDS
  }

  private final String noun;
  private final String plural;

  FaultKind(String noun, String plural) {
    this.noun = noun;
    this.plural = plural;
  }

  static FaultKind of(InjectedFault fault) {
    return switch (fault) {
      case InjectedFault.Crash _ -> CRASH;
      case InjectedFault.Pause _ -> PAUSE;
      case InjectedFault.Deafness _ -> DEAFNESS;
      case InjectedFault.Clog _ -> CLOG;
      case InjectedFault.CutLinks cut -> cut.isOneWay() ? ONE_WAY_CUT : PARTITION;
    };
  }

  /** Such as {@code a crash} or {@code 3 crashes}. */
  String count(int count) {
    return count == 1 ? "a " + noun : count + " " + plural;
  }

  /** A clause about faults of this kind, such as {@code s0 and s1 restart}. */
  String tell(Stage stage, List<InjectedFault> faults, Timeline run) {
    List<Integer> lanes =
        faults.stream().map(fault -> fault.start().peer()).distinct().sorted().toList();
    boolean isOne = (this == CLOG || this == ONE_WAY_CUT ? faults.size() : lanes.size()) == 1;
    String nodes = NodeNames.of(lanes, run);
    String are =
        (isOne ? " is " : " are ") + (stage == Stage.BEGINS_AND_ENDS ? "for a while " : "");
    return switch (this) {
      case CRASH ->
          switch (stage) {
            case BEGINS -> nodes + (isOne ? " crashes" : " crash");
            case HOLDS -> nodes + are + "down";
            case ENDS -> nodes + (isOne ? " restarts" : " restart");
            case BEGINS_AND_ENDS ->
                nodes + (isOne ? " crashes and restarts" : " crash and restart");
          };
      case PAUSE -> nodes + are + (stage == Stage.ENDS ? "resumed" : "paused");
      case DEAFNESS -> nodes + are + (stage == Stage.ENDS ? "no longer deaf" : "deaf to requests");
      case CLOG -> links(faults, run) + are + (stage == Stage.ENDS ? "open again" : "clogged");
      case ONE_WAY_CUT -> links(faults, run) + are + (stage == Stage.ENDS ? "open again" : "cut");
      case PARTITION ->
          switch (stage) {
            case BEGINS, HOLDS ->
                new PartitionSides((InjectedFault.CutLinks) faults.getLast(), run).describe();
            case ENDS -> "the partition heals";
            case BEGINS_AND_ENDS -> "the network splits and heals";
          };
    };
  }

  private static String links(List<InjectedFault> faults, Timeline run) {
    if (faults.size() > 1) {
      return faults.size() + " links";
    }
    return switch (faults.getFirst()) {
      case InjectedFault.Clog clog -> link(clog.from(), clog.to(), run);
      case InjectedFault.CutLinks(_, NetworkCut.OneWay cut, _) -> link(cut.from(), cut.to(), run);
      case InjectedFault other -> throw new IllegalArgumentException("not a link: " + other);
    };
  }

  private static String link(int from, int to, Timeline run) {
    return "the link from " + run.laneName(from) + " to " + run.laneName(to);
  }
}
