package paxoslab.visualizer.branch;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.visualizer.playback.Captions;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Messages;

/** Says what came of the last step of a run by hand. */
public final class LastStep {
  private LastStep() {}

  /** In a sentence or two; empty before the first step. */
  public static String of(Branch run) {
    Timeline timeline = run.timeline();
    int first = run.parent().map(before -> before.timeline().size()).orElse(timeline.size());
    String adopted =
        IntStream.range(first, timeline.size())
            .mapToObj(i -> adopts(timeline, i))
            .distinct()
            .collect(Collectors.joining());
    // The first of many messages doesn't tell what came of all.
    Change change = run.change();
    if (change != null && change.words().startsWith("all ")) {
      return change.words().substring("all ".length()) + " have arrived." + adopted;
    }
    return IntStream.range(first, timeline.size())
        .filter(i -> timeline.carries(i) != null && !(timeline.event(first) instanceof Call))
        .mapToObj(i -> told(new Captions(timeline).at(i)) + count(timeline, i) + adopted)
        .findFirst()
        .orElseGet(() -> withoutMessage(change));
  }

  /** A caption without the first of several receivers, and without the verb "choose". */
  static String told(String caption) {
    return caption
        .replaceFirst("( sends .*) to \\w+\\.$", "$1.")
        .replaceFirst(" sends choose (.*)\\.$", " announces that $1 is chosen.")
        .replaceFirst(" acknowledges choose (.*) from (\\w+)", " hears from $2 that $1 is chosen");
  }

  private static String withoutMessage(@Nullable Change change) {
    return change == null
        ? ""
        : Evidence.asHeadline(plain(change.words()) + " " + change.fate()).strip() + ".";
  }

  /** How many have said yes, if a peer does so at an event. */
  private static String count(Timeline run, int index) {
    int yes = Messages.isYes(run.carries(index)) ? Round.agreed(index, run).size() : 0;
    int all = run.peerLanes().size();
    String deed = run.carries(index) instanceof AcceptReply ? "accepted" : "promised";
    String majority = 2 * yes > all && deed.equals("accepted") ? ": a majority" : "";
    String have = yes == 1 ? "has" : "have";
    return yes == 0 ? "" : " Now %d of %d %s %s%s.".formatted(yes, all, have, deed, majority);
  }

  /** That a peer gives up its own value, if it asks for another one at an event. */
  static String adopts(Timeline run, int index) {
    return Proposal.at(index, run)
        .filter(Proposal::adopts)
        .map(one -> " " + one.words() + ".")
        .orElse("");
  }

  /** By the indexes of their events, such words as {@code adopts "x"}. */
  public static NavigableMap<Integer, String> turns(Timeline run) {
    NavigableMap<Integer, String> turns = new TreeMap<>();
    for (int i = 0; i < run.size(); i++) {
      Proposal.at(i, run)
          .filter(one -> one.adopts() && turns.ceilingKey(run.firstOfStep(one.index())) == null)
          .ifPresent(one -> turns.put(one.index(), "adopts " + one.value()));
    }
    return turns;
  }

  /** A step in a lecturer's words, rather than as a call. */
  public static String plain(String step) {
    return step.replaceFirst(", had \\d+ (.*)( from \\w+ to)", " (which reports $1)$2")
        .replaceFirst(" start\\(0, (.*)\\)", " proposes $1")
        .replace(" for instance 0", "");
  }
}
