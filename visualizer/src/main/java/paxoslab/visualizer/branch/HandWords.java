package paxoslab.visualizer.branch;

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
      String ballots = "Each peer counts ballots of its own, so no two proposals have the same.";
      return new HandWords(
          "Propose a value: then you decide what becomes of each message", ballots);
    }
    Timeline timeline = run.timeline();
    int first = run.parent().map(before -> before.timeline().size()).orElse(0);
    Optional<Milestone> chosen =
        Milestone.decisions(timeline, 0).stream().reduce((earlier, later) -> later);
    if (question.isEmpty()) {
      String idle = "Nothing happens until time passes, or a peer proposes";
      return chosen
          .map(one -> new HandWords(one.words(), learned(timeline)))
          .orElse(new HandWords(idle, LastStep.of(run)));
    } else if (chosen.isPresent() && chosen.get().index() >= first) {
      return new HandWords(chosen.get().words() + "! " + question, chosen.get().step() + ".");
    }
    for (Map.Entry<Integer, String> turn : LastStep.turns(timeline).tailMap(first).entrySet()) {
      String who = timeline.laneName(timeline.lane(turn.getKey()));
      String why = LastStep.adopts(timeline, turn.getKey()).strip();
      return new HandWords(who + " " + turn.getValue() + "! " + question, why);
    }
    // Below a question, the line could be taken for its explanation.
    String last = LastStep.of(run);
    String now = "Just now: " + Character.toLowerCase(last.charAt(0)) + last.substring(1);
    return new HandWords(question, chosen.map(one -> one.words() + ". ").orElse("") + now);
  }

  private static String learned(Timeline run) {
    List<String> peers =
        run.where(e -> e instanceof Result result && result.isChosen()).stream()
            .mapToObj(i -> run.laneName(run.lane(i)))
            .distinct()
            .sorted()
            .toList();
    String who = peers.isEmpty() ? "No peer" : Names.listed(peers);
    return who + (peers.size() > 1 ? " know" : " knows") + " that. Can a new proposal change it?";
  }
}
