package paxoslab.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.io.function.Uncheck;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.Hints;
import paxoslab.diagnose.RunFaults;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.sim.Choices;
import paxoslab.sim.DroppableMessages;
import paxoslab.trace.Choice;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.util.Phrases;

/** One failure in full: the breach, the rule, the line, the story, and how to replay it. */
record FailureBlock(RunAgain again, Hints hints, CodeLines code) {
  /** The block as far as the hint level shows it. */
  Explanation of(Mistake mistake, Optional<Path> trace) {
    return explanation(mistake, trace).at(hints);
  }

  /** The same in the steps in which a student learns of it; one step if it is told at once. */
  List<String> steps(Mistake mistake, Optional<Path> trace) {
    Explanation told = explanation(mistake, trace);
    return hints == Hints.STEPS ? told.steps() : List.of(told.at(hints).text());
  }

  private Explanation explanation(Mistake mistake, Optional<Path> trace) {
    LessonResult result = mistake.first();
    LessonMethod lesson = result.lesson();
    long seed = mistake.run().seed();
    String points = lesson.points() == 0 ? "" : result.earned() + " / " + lesson.points();
    Heading heading = new Heading(lesson.id(), lesson.title(), points, seed);
    Explanation told =
        Explanation.of(mistake.finding(), mistake.told(), heading)
            .withCode(code::codeAt)
            .withRun(length(mistake));
    if (result.shortest() != null) {
      told = told.withWholeStory();
      String faults =
          mistake.told().header().lab().isEmpty() ? "" : RunFaults.describeUnlessListed(told);
      told = faults.isEmpty() ? told : told.withRun(length(mistake) + ". Its faults: " + faults);
    }
    if (trace.isPresent()) {
      TestSource.find(lesson, again).ifPresent(told::withSource);

      Header.Omitted omitted = omitted(trace.get());
      int at = omitted.events() > 0 ? TraceEvent.NONE : mistake.finding().at();
      String run = again.nameOfRun(lesson, trace.get());
      List<String> remarks = new ArrayList<>(again.debug(run, lesson.id(), seed));
      omitted.notice().ifPresent(notice -> remarks.add("(" + notice + ")"));
      told = told.withWatch(again.watch(run, at)).withDebug(remarks.toArray(String[]::new));
      if (again.hasPeers()) {
        told = told.withVariables(again.vars(run));
      }
    }
    return told;
  }

  /** The file's header is the only record of it: the run in memory is whole. */
  private static Header.Omitted omitted(Path trace) {
    return Files.isRegularFile(trace)
        ? Uncheck.apply(TraceReader::header, trace).omitted()
        : Header.Omitted.NOTHING;
  }

  /** Empty if the run's length is unknown. */
  private static String length(Mistake mistake) {
    LessonResult result = mistake.first();
    int events = mistake.run().events();
    int tried = result.runs().size();
    String seeds =
        tried == 1
            ? ""
            : ScoredBug.formatFailedSeeds(result.failedRuns(), tried)
                + (tried < result.lesson().seeds() ? ", later ones were not run" : "");
    if (events == 0) {
      return mistake.finding().violates(HostRules.EXCEPTION_ESCAPED)
          ? "The exception came before the first event, so there is no trace to view or replay."
          : "";
    }
    return result.shortest() != null
        ? Explanation.length(mistake.told(), events, seeds) + shortening(mistake.told())
        : "%s (the original run%s)%s"
            .formatted(
                Phrases.count(events, "event") + Explanation.numbering(mistake.told()),
                seeds.isEmpty() ? "" : "; " + seeds,
                truncation(mistake));
  }

  /** Without this, a student takes the end of the stored trace for the end of the run. */
  private static String truncation(Mistake mistake) {
    int stored = mistake.told().length();
    return mistake.finding().violates(HostRules.RUN_LIMITS) && stored < mistake.run().events()
        ? String.format(Locale.ROOT, "; only the first %,d are stored", stored)
        : "";
  }

  /** Without this, a student looks for the run in a test that has other losses and steps. */
  private static String shortening(Trace shortened) {
    int forced = DroppableMessages.countForcedDrops(shortened.events(), shortened.choices());
    List<String> changes = new ArrayList<>();
    if (forced > 0) {
      changes.add(Phrases.count(forced, "extra drop"));
    }
    if (shortened.choices().stream()
        .map(Choice::key)
        .anyMatch(
            key -> key.startsWith(Choices.OMIT + '/') || key.startsWith(Choices.SKIP + '/'))) {
      changes.add("fewer test steps");
    }
    return changes.isEmpty() ? "" : ", with " + Phrases.joinWithAnd(changes);
  }
}
