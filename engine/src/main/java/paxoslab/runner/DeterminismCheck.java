package paxoslab.runner;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.explore.Shrinker;
import paxoslab.host.ClassCopy;
import paxoslab.host.StuckTaskException;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.solution.bytecode.Suspect;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceDiff.Difference;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * Checks that a solution is deterministic, by repeating a run with the same seed and comparing the
 * traces. The second run uses another copy of the classes, so that identity hash codes differ. Runs
 * that would be expensive to repeat aren't checked.
 */
final class DeterminismCheck {
  /**
   * The most events in a passing run that is repeated. On the reference, that covers two tests in
   * three, and takes a thirtieth of the suite's time.
   */
  private static final int MAX_PASSING_EVENTS = 1_000;

  /** The limit for a failed run is higher, because a reported failure must be reproducible. */
  private static final int MAX_FAILING_EVENTS = 20_000;

  /** Slow polling is counted separately, so that an idle loop doesn't turn off this check. */
  private static final int MAX_SLOW_WAKE_UPS = 1_000_000;

  /** The most characters of values in a repeated run, because long values are slow to copy. */
  private static final int MAX_VALUE_CHARACTERS = 100_000;

  /** A run that violates one of these rules isn't repeated, because that would show nothing new. */
  private static final Set<RuleEntry> CONCLUSIVE_RULES =
      Set.of(
          HostRules.NOT_IMPLEMENTED,
          HostRules.REFUSED,
          HostRules.RUN_LIMITS,
          HostRules.BUSY_LOOP,
          HostRules.DETERMINISTIC,
          HostRules.PEER_PROCESS,
          HostRules.SOLO_REPLAY);

  /** The most places in the student's code that the message names as likely causes. */
  private static final int MAX_SUSPECTS = 2;

  private DeterminismCheck() {}

  /** Returns the run, with a violation added as its first if a repetition behaves differently. */
  static SeedRun check(LessonRunFactory runs, LessonMethod test, SeedRun run) {
    if (!isWorthwhile(run)) {
      return run;
    }
    SeedRun rerun =
        runs.quietly(() ->
            runs.newSeededRun(test, run.seed(), ShortcutRunner.isTakenBy(run), ClassCopy.OTHER)
                .execute());
    return rerun
        .failure()
        .filter(failure -> failure.violates(HostRules.PEER_PROCESS))
        .or(() -> finding(run.trace(), rerun.trace(), runs.solution().suspects()))
        .map(run::with)
        .orElse(run);
  }

  static boolean isWorthwhile(SeedRun run) {
    boolean conclusive =
        run.failure()
            .filter(failure ->
                failure.violatesAny(CONCLUSIVE_RULES)
                    || failure.hasAnyCause(StuckTaskException.CAUSES)
                    || failure.hasCause(Cause.TOO_MANY_WAIT))
            .isPresent();
    int maxEvents = run.passed() ? MAX_PASSING_EVENTS : MAX_FAILING_EVENTS;
    return !conclusive
        && run.trace().length() == run.events()
        && run.events() - run.slowWakeUps() <= maxEvents
        && run.slowWakeUps() <= MAX_SLOW_WAKE_UPS
        && Shrinker.valueCharacters(run.trace()) <= MAX_VALUE_CHARACTERS;
  }

  /** The violation of the rule "deterministic"; empty if both runs are the same. */
  static Optional<Finding> finding(Trace first, Trace second, List<Suspect> suspects) {
    return TraceDiff.first(first, second)
        .map(difference -> finding(difference, first, second, suspects));
  }

  private static Finding finding(
      Difference difference, Trace first, Trace second, List<Suspect> suspects) {
    TraceIndex firstIndex = new TraceIndex(first);
    TraceIndex secondIndex = new TraceIndex(second);
    Optional<TraceEvent> firstEvent = firstIndex.event(difference.leftId());
    Optional<TraceEvent> secondEvent = secondIndex.event(difference.rightId());
    String firstText = firstEvent.map(new EventText(firstIndex)::sentence).orElse("the end");
    String secondText = secondEvent.map(new EventText(secondIndex)::sentence).orElse("the end");
    // Add detail until the two descriptions differ.
    if (firstText.equals(secondText)) {
      firstText += firstEvent.map(DeterminismCheck::describeTime).orElse("");
      secondText += secondEvent.map(DeterminismCheck::describeTime).orElse("");
    }
    if (firstText.equals(secondText)) {
      firstText = difference.left();
      secondText = difference.right();
    }
    Integer eventId = firstEvent.or(() -> secondEvent).map(TraceEvent::id).orElse(TraceEvent.NONE);
    String text =
        "rerun with the same seed, event %d was \"%s\", now \"%s\"%s"
            .formatted(eventId, firstText, secondText, describeSuspects(suspects));
    Location where =
        Stream.of(firstEvent, secondEvent)
            .flatMap(Optional::stream)
            .map(TraceEvent::at)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(suspects.isEmpty() ? null : suspects.getFirst().at());
    List<Integer> evidence = firstEvent.map(event -> List.of(event.id())).orElse(List.of());
    int peer = firstEvent.or(() -> secondEvent).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return Finding.of(HostRules.DETERMINISTIC, text)
        .at(evidence.isEmpty() ? TraceEvent.NONE : eventId, peer)
        .shownBy(evidence, where);
  }

  private static String describeTime(TraceEvent event) {
    return String.format(Locale.ROOT, ", at %.3f ms", event.t() / 1_000.0);
  }

  private static String describeSuspects(List<Suspect> suspects) {
    if (suspects.isEmpty()) {
      return "; look for what a JVM is free to choose, such as hash codes of objects";
    }
    String more = suspects.size() > MAX_SUSPECTS ? ", and elsewhere" : "";
    return suspects.stream()
        .limit(MAX_SUSPECTS)
        .map(Suspect::toString)
        .collect(Collectors.joining("; or ", "; likely cause: ", more));
  }
}
