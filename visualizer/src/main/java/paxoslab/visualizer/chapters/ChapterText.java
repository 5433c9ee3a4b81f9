package paxoslab.visualizer.chapters;

import paxoslab.util.Phrases;
import java.util.Comparator;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import java.util.ArrayList;
import java.util.stream.IntStream;
import java.util.List;
/**
 * What a chapter's slide says.
 *
 * @param sentence its most important changes, in their order
 * @param remainder the clauses for which the sentence has no room, so that nothing is left out
 */
public record ChapterText(String sentence, List<String> remainder) {
  /** The sentence has a further clause only if it then still fits two lines of a slide. */
  private static final int MAX_LENGTH = 105;

  private static final int MAX_PROGRESS_CLAUSES = 2;

  static ChapterText of(Chapter chapter, Timeline run, List<FaultPeriod> periods) {
    FaultClauses faults = new FaultClauses(run, chapter, periods);
    WaitingClauses waiting = new WaitingClauses(run, chapter);
    List<String> clauses = new ArrayList<>();
    faults.opening().ifPresent(clauses::add);
    String circumstances =
        clauses.isEmpty() ? faults.circumstances().map(", "::concat).orElse("") : "";
    waiting.beforeElection().ifPresent(clauses::add);

    int length = String.join("; ", clauses).length() + circumstances.length();
    List<ProgressClauses.Clause> told = new ArrayList<>();
    List<String> remainder = new ArrayList<>();
    for (ProgressClauses.Clause clause : new ProgressClauses(run, chapter).all()) {
      length += clause.text().length();
      if (told.isEmpty() || (told.size() < MAX_PROGRESS_CLAUSES && length <= MAX_LENGTH)) {
        told.add(clause);
      } else {
        remainder.add(clause.text());
      }
    }
    told.sort(Comparator.comparingInt(ProgressClauses.Clause::event));
    told.forEach(clause -> clauses.add(clause.text()));

    if (told.isEmpty()) {
      waiting.atEnd().ifPresent(clauses::add);
    }
    if (clauses.isEmpty()) {
      clauses.add(withoutChange(chapter, run));
    }
    return new ChapterText(
        Wording.asHeadline(String.join("; ", clauses) + circumstances),
        remainder.stream().map(Wording::asHeadline).toList());
  }

  private static String withoutChange(Chapter chapter, Timeline run) {
    long messages =
        IntStream.rangeClosed(chapter.span().first(), chapter.span().last())
            .filter(event -> run.carries(event) != null)
            .count();
    return messages == 0 ? "nothing is sent" : "the nodes send " + Phrases.count(messages, "message");
  }
}
