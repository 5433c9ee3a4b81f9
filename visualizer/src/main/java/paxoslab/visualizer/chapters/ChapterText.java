package paxoslab.visualizer.chapters;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.Value;

/**
 * What a chapter's slide says.
 *
 * @param sentence its most important changes, in their order
 * @param remark the cause or circumstance that best explains them; empty if there is none
 * @param remainder the clauses for which neither has room, so that nothing is left out
 * @param positions the places in the log that the sentence is about, the most important first
 * @param tellsRivalry true if the sentence is about proposers that compete or wait
 */
public record ChapterText(
    String sentence,
    Optional<String> remark,
    List<String> remainder,
    List<Integer> positions,
    boolean tellsRivalry) {
  /** The sentence has a further clause only if it then still fits one line of a slide. */
  private static final int MAX_LENGTH = 72;

  private static final Duration LONG_CHAPTER = Duration.ofSeconds(20);

  static ChapterText of(
      Chapter chapter, List<Chapter> chapters, Timeline run, List<FaultPeriod> periods) {
    FaultClauses faults = new FaultClauses(run, chapter, periods);
    ProgressClauses clauses = new ProgressClauses(run, chapter, chapters);
    List<Clause> remainder = new ArrayList<>(clauses.all());
    WaitingClauses waiting = new WaitingClauses(run, chapter);
    Optional<Clause> progress = takeProgress(remainder, clauses, faults, waiting);

    boolean isAboutRivals =
        progress.filter(clause -> clause.topic() == Clause.Topic.RIVALRY).isPresent();
    Optional<String> cause =
        takeCatchUp(remainder, chapter, faults)
            .or(new ChapterCauses(run, chapter, chapters)::best)
            .or(waiting::beforeElection)
            .or(faults::sequence)
            .or(() -> waiting.messageUnderWay().filter(_ -> isAboutRivals))
            .or(() -> takeStateClause(remainder))
            .or(() ->
                clauses
                    .answersToScript()
                    .filter(answers -> !progress.equals(Optional.of(answers)))
                    .map(Clause::text));
    Optional<String> messages = MessageFaults.in(chapter.span(), run).describe(run);
    List<String> rest = new ArrayList<>(remainder.stream().map(Clause::text).toList());
    new CrashLosses(run, chapter)
        .describe()
        .filter(losses -> !cause.equals(Optional.of(losses)))
        .ifPresent(rest::add);
    cause.flatMap(_ -> messages).ifPresent(rest::add);
    return new ChapterText(
        Wording.asHeadline(faults.surround(progress.map(Clause::text))),
        cause
            .or(() ->
                messages.map(text ->
                    duration(chapter, run).map(time -> "over " + time + ", ").orElse("") + text))
            .or(() -> duration(chapter, run).map("this takes "::concat))
            .map(Wording::asHeadline),
        List.copyOf(rest),
        progress.map(Clause::positions).orElse(List.of()),
        isAboutRivals);
  }

  /** The length of a chapter that takes far longer than messages and timeouts do. */
  private static Optional<String> duration(Chapter chapter, Timeline run) {
    Duration length =
        Duration.of(
            run.time(chapter.span().last()) - run.time(chapter.span().first()), ChronoUnit.MICROS);
    if (length.compareTo(LONG_CHAPTER) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        length.toMinutes() < 2 ? length.toSeconds() + " seconds" : length.toMinutes() + " minutes");
  }

  /** Chooses the sentence's clause about anything but faults, and removes what it tells. */
  private static Optional<Clause> takeProgress(
      List<Clause> clauses, ProgressClauses progress, FaultClauses faults, WaitingClauses waiting) {
    if (clauses.stream().noneMatch(Clause::advances)) {
      Optional<Clause> instead =
          progress
              .answersToScript()
              .or(progress::lateLearning)
              .or(() -> waiting.atEnd(/* evenWithoutReason= */ clauses.isEmpty()));
      if (instead.isPresent() || clauses.isEmpty()) {
        return instead;
      }
    }
    Clause main = clauses.removeFirst();
    if (clauses.isEmpty() || !clauses.getFirst().changesState()) {
      return Optional.of(main);
    }
    Clause both = main.and(clauses.getFirst());
    if (faults.surround(Optional.of(both.text())).length() > MAX_LENGTH) {
      return Optional.of(main);
    }
    clauses.removeFirst();
    return Optional.of(both);
  }

  /** A log that fills at once would otherwise be a riddle. */
  private static Optional<String> takeCatchUp(
      List<Clause> clauses, Chapter chapter, FaultClauses faults) {
    // The cause of an election matters more, unless the new leader itself has to catch up.
    boolean comesFirst =
        chapter.changes(StateChange.Elected.class).stream()
            .allMatch(election ->
                chapter.changes(StateChange.CaughtUp.class).stream()
                    .anyMatch(catchUp -> catchUp.server() == election.server()));
    Optional<Clause> catchUp =
        clauses.stream()
            .filter(clause ->
                clause.topic() == Clause.Topic.CATCH_UP
                    && comesFirst
                    && faults.sequence().isEmpty())
            .findFirst();
    catchUp.ifPresent(clauses::remove);
    return catchUp.map(Clause::text);
  }

  /** A change of the servers' state is on the slide, so it needs more than the footer. */
  private static Optional<String> takeStateClause(List<Clause> clauses) {
    Optional<Clause> visible =
        clauses.stream()
            .filter(clause -> clause.changesState() || clause.topic() == Clause.Topic.CLEAN_UP)
            .findFirst();
    visible.ifPresent(clauses::remove);
    return visible.map(Clause::text);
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
