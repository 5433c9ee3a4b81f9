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
import paxoslab.solution.bytecode.Suspect;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceDiff.Difference;
import paxoslab.trace.TraceEvent;

/** Compares two runs under one seed, and decides whether a second run is worthwhile. */
final class SecondRun {
  /**
   * The most events in a passing run that is repeated. On the reference, that covers two tests in
   * three, and takes a thirtieth of the suite's time.
   */
  private static final int CHEAP_EVENTS = 1_000;

  /** A failed run may be longer: only a second run shows whether it can be reproduced. */
  private static final int BEARABLE_EVENTS = 20_000;

  /** The most characters of values in a repeated run, because long values are slow to copy. */
  private static final int CHEAP_LETTERS = 100_000;

  /** Rules whose failure a second run can't change, or could only take as long to reach. */
  private static final Set<String> CONCLUSIVE_RULES =
      Set.of(
          HostRules.NOT_IMPLEMENTED.id(),
          HostRules.REFUSED.id(),
          HostRules.RUN_LIMITS.id(),
          HostRules.BUSY_LOOP.id(),
          HostRules.DETERMINISTIC.id(),
          HostRules.PEER_PROCESS.id(),
          HostRules.SOLO_REPLAY.id());

  private static final int MAX_SUSPECTS = 2;

  private SecondRun() {}

  /** The run, with a violation in front if repeating it is worthwhile and gives another run. */
  static SeedRun checked(LessonRuns runs, LessonMethod test, SeedRun run) {
    if (!isWorthwhile(run)) {
      return run;
    }
    SeedRun again =
        runs.quietly(
            () -> runs.seeded(test, run.seed(), Shortcuts.in(run), ClassCopy.OTHER).play());
    return again
        .failure()
        .filter(failure -> failure.rule().equals(HostRules.PEER_PROCESS.id()))
        .or(() -> finding(run.trace(), again.trace(), runs.solution().suspects()))
        .map(run::with)
        .orElse(run);
  }

  static boolean isWorthwhile(SeedRun run) {
    boolean conclusive =
        run.failure()
            .filter(
                f ->
                    CONCLUSIVE_RULES.contains(f.rule())
                        || StuckTaskException.isCause(f.cause())
                        || Cause.TOO_MANY_WAIT.id().equals(f.cause()))
            .isPresent();
    int bound = run.passed() ? CHEAP_EVENTS : BEARABLE_EVENTS;
    return !conclusive
        && run.trace().length() == run.events()
        && run.events() <= bound
        && Shrinker.letters(run.trace()) <= CHEAP_LETTERS;
  }

  /** The violation of the rule "deterministic"; empty if both runs are the same. */
  static Optional<Finding> finding(Trace first, Trace second, List<Suspect> suspects) {
    return TraceDiff.first(first, second).map(d -> finding(d, first, second, suspects));
  }

  private static Finding finding(
      Difference difference, Trace first, Trace second, List<Suspect> suspects) {
    TraceIndex one = new TraceIndex(first);
    TraceIndex two = new TraceIndex(second);
    Optional<TraceEvent> was = one.event(difference.leftId());
    Optional<TraceEvent> is = two.event(difference.rightId());
    String left = was.map(new EventText(one)::sentence).orElse("the end");
    String right = is.map(new EventText(two)::sentence).orElse("the end");
    if (left.equals(right)) {
      left += was.map(SecondRun::time).orElse("");
      right += is.map(SecondRun::time).orElse("");
    }
    if (left.equals(right)) {
      left = difference.left();
      right = difference.right();
    }
    Integer number = was.or(() -> is).map(TraceEvent::id).orElse(TraceEvent.NONE);
    String text =
        "rerun with the same seed, event %d was \"%s\", now \"%s\"%s"
            .formatted(number, left, right, causes(suspects));
    String where =
        Stream.of(was, is)
            .flatMap(Optional::stream)
            .map(TraceEvent::at)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(suspects.isEmpty() ? null : suspects.get(0).at());
    List<Integer> evidence = was.map(e -> List.of(e.id())).orElse(List.of());
    int peer = was.or(() -> is).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return Finding.of(HostRules.DETERMINISTIC, text)
        .at(evidence.isEmpty() ? TraceEvent.NONE : number, peer)
        .shownBy(evidence, where);
  }

  private static String time(TraceEvent event) {
    return String.format(Locale.ROOT, ", at %.3f ms", event.t() / 1_000.0);
  }

  private static String causes(List<Suspect> suspects) {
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
