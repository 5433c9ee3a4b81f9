package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.chapters.ProgressClauses.Clause;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.Value;

/**
 * What a chapter's slide says.
 *
 * @param sentence its most important changes, in their order
 * @param remainder the clauses for which the sentence has no room, so that nothing is left out
 */
public record ChapterText(String sentence, List<String> remainder) {
  /** The sentence has a further clause only if it then still fits two lines of a slide. */
  private static final int MAX_LENGTH = 95;

  static ChapterText of(Chapter chapter, Timeline run, List<FaultPeriod> periods) {
    FaultClauses faults = new FaultClauses(run, chapter, periods);
    ProgressClauses clauses = new ProgressClauses(run, chapter);
    WaitingClauses waiting = new WaitingClauses(run, chapter);
    List<Clause> remainder = new ArrayList<>(clauses.all());
    boolean advances = remainder.stream().anyMatch(clause -> !isIncidental(clause.change()));
    Optional<String> progress =
        advances
            ? Optional.empty()
            : clauses
                .answersToScript()
                .or(clauses::lateLearning)
                .or(() -> waiting.atEnd(remainder.isEmpty()));
    if (progress.isEmpty() && !remainder.isEmpty()) {
      String wait =
          chapter.changes(StateChange.OfFault.class).isEmpty()
              ? waiting.beforeElection().map(clause -> clause + " until ").orElse("")
              : "";
      int room = MAX_LENGTH - faults.surround(Optional.of(wait)).length();
      // Only the election itself can follow "until".
      progress = Optional.of(wait + takeMain(remainder, wait.isEmpty() ? room : 0));
    }
    String sentence = faults.surround(progress);
    boolean fails = run.trace().failure().isPresent() && chapter.span().last() == run.size() - 1;
    List<String> rest = new ArrayList<>(remainder.stream().map(Clause::text).toList());

    // Where no fault lasts, those of single messages are what the nodes are up against.
    String messages = MessageFaults.in(chapter.span(), run).describe().orElse(null);
    if (messages != null
        && !faults.exist()
        && !fails
        && sentence.length() + messages.length() <= MAX_LENGTH) {
      sentence += "; " + messages;
    } else if (messages != null) {
      rest.add(messages);
    }
    return new ChapterText(
        Wording.asHeadline(sentence + (fails ? "; the test fails" : "")), List.copyOf(rest));
  }

  /** Removes the most important clause, and a second if that is news too, and joins them. */
  private static String takeMain(List<Clause> clauses, int room) {
    Clause main = clauses.removeFirst();
    if (clauses.isEmpty()
        || isIncidental(clauses.getFirst().change())
        || clauses.getFirst().change() instanceof StateChange.Completed
        || main.text().length() + clauses.getFirst().text().length() > room) {
      return main.text();
    }
    Clause second = clauses.removeFirst();
    return main.change().event() <= second.change().event()
        ? main.text() + ", and " + second.text()
        : second.text() + ", and " + main.text();
  }

  /** True for a change that brings no client or proposer nearer to its result. */
  private static boolean isIncidental(StateChange change) {
    return change instanceof StateChange.Preempted
        || change instanceof StateChange.Forgotten
        || change instanceof StateChange.Compacted;
  }

  /** A completed operation. A sharded service's numbers would mean nothing without its handout. */
  public static String labelOf(TimelineOperation operation, Timeline run) {
    boolean returnsText =
        ((TraceEvent.Return) run.event(operation.result())).value() instanceof Value.Text;
    return run.hasGroups() && !returnsText
        ? operation.text(Wording.LABEL_VALUE)
        : operation.textWithResult(run);
  }
}
