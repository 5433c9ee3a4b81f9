package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.diagnose.Names;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Timeline;

/** The words above a run by hand: a step that gives it a turn says so in large letters. */
public record HandWords(String heading, String detail) {
  /**
   * Those at its end.
   *
   * @param question about a message under way; empty for none
   */
  public static HandWords of(Branch run, String question) {
    if (run.number() == 0) {
      String heading = "Propose a value: then you decide what becomes of each message";
      return new HandWords(heading, "Only what a peer sends to itself arrives at once.");
    }
    Timeline timeline = run.timeline();
    int first = run.parent().map(before -> before.timeline().size()).orElse(0);
    Optional<Milestone> chosen =
        Milestone.decisions(timeline, 0).stream().reduce((earlier, later) -> later);
    String last = LastStep.of(run);
    if (question.isEmpty()) {
      String idle = chosen.map(one -> learned(timeline, one)).orElse("No message is due now");
      boolean all = learners(timeline).size() == timeline.peerLanes().size();
      return new HandWords(idle, all ? "A peer that has learned a value proposes no other." : last);
    } else if (chosen.isPresent() && chosen.get().index() >= first) {
      return new HandWords(chosen.get().words() + "! " + question, chosen.get().step() + ".");
    }
    for (Map.Entry<Integer, String> turn : LastStep.turns(timeline).tailMap(first).entrySet()) {
      String who = timeline.laneName(timeline.lane(turn.getKey()));
      String why = LastStep.adopts(timeline, turn.getKey()).strip();
      return new HandWords(who + " " + turn.getValue() + "! " + question, why);
    }
    // Below a question, the line could be taken for its explanation.
    String now = "Just now: " + Character.toLowerCase(last.charAt(0)) + last.substring(1);
    return new HandWords(question, chosen.map(one -> one.words() + ". ").orElse("") + now);
  }

  /** The lanes of the peers that have learned a value. */
  public static List<Integer> learners(Timeline run) {
    BitSet learns = run.where(e -> e instanceof Result one && one.isChosen() && one.seq() == 0);
    return learns.stream().map(run::lane).distinct().sorted().boxed().toList();
  }

  private static String learned(Timeline run, Milestone chosen) {
    List<String> peers = learners(run).stream().map(run::laneName).toList();
    String who = peers.isEmpty() ? "but no peer" : "and " + Names.listed(peers);
    return chosen.words() + ", " + who + (peers.size() > 1 ? " know it" : " knows it");
  }
}
