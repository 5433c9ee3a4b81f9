package paxoslab.visualizer.branch;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.branch.RunSummary.Ending;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;

/**
 * The outcome of a what-if choice: the first difference between a branch and its parent.
 *
 * @param heading one sentence, such as {@code If accept 3 "a" from p0 to p1 is lost, "b" is chosen
 *     instead}
 * @param detail a further fact; may be empty
 * @param before the run without the choice
 * @param after the run with it
 * @param when a text such as {@code 96 ms later} if only the timing differs; the ending if the test
 *     gives no verdict or the same rule is violated; else empty
 * @param same true if neither run violates a rule, and both reach the same milestone or none
 */
public record WhatIfOutcome(
    String heading, String detail, RunSummary before, RunSummary after, String when, boolean same) {
  /** Number of milestones after a choice that are searched for one which needed its message. */
  private static final int NEAR = 8;

  private static final String SOON = "The rule is violated before your choice makes a difference.";
  private static final String UNSEEN = "The red step is still a bug, but nothing exposes it.";
  private static final String UNTIMED = "The test doesn't time a changed run.";
  private static final String STILL = " The code is still wrong";

  /**
   * The outcome of the change that created a branch.
   *
   * @param noted the parent run, with its lecture notes if it has any
   */
  public static WhatIfOutcome of(Branch branch, Timeline noted, RunSources code) {
    Change change = Objects.requireNonNull(branch.change());
    Timeline is = branch.timeline();
    Branch parent = branch.parent().orElseThrow();
    // Describe the same bug the same way in both runs. A branch has no notes.
    boolean common = rule(is).equals(rule(noted)) || Milestone.choosesTwice(is);
    Timeline was = common ? parent.timeline() : noted;
    FirstDifference first = FirstDifference.of(was, is);
    int divergence = first.index();
    int sent = is.indexOf(change.message());
    int instance = sent < 0 ? 0 : Acceptors.of(is).instance(sent);
    // After the runs diverge, the same index means a different event in each.
    PathToMilestone old =
        PathToMilestone.of(was, divergence, sent < divergence ? sent : -1, null, instance);
    PathToMilestone fresh = PathToMilestone.of(is, divergence, sent, change.kind(), instance);
    Milestone.Question question = orLeader(question(old, fresh), old, fresh);
    PathToMilestone before = old.to(question);
    PathToMilestone after = fresh.to(question);
    Finding parentViolation = was.trace().failure().orElse(null);
    List<ProofPoint> cause = cause(noted, divergence);
    PathSummarizer summarizer = new PathSummarizer(after, before);
    PathSummarizer untouched = new PathSummarizer(before, after);
    RunSummary upper = untouched.summarize(parent.unchanged(), cause);
    RunSummary own = summarizer.summarize("", cause);
    RunSummary lower =
        summarizer.withEnd(own.after(upper, divergence, !LectureStops.of(was).notes().isEmpty()));

    Runs runs = new Runs(noted, was, is, code);
    Texts texts;
    if (lower.hasViolation()) {
      texts = runs.violated(lower, cause, first, summarizer);
    } else if (parentViolation != null && isExpectation(parentViolation)) {
      texts = runs.untimed(parentViolation);
    } else if (parentViolation != null) {
      texts = runs.hidden(parentViolation, lower);
    } else {
      String result = first.same() ? "nothing changes" : result(before, after);
      String detail = after.endsLike(before) ? "" : unharmed(was, is, instance, question);
      if (after.goal() == null && before.goal() != null) {
        String time = VirtualTime.of(after.took(is.size() - 1));
        detail =
            "The run ends "
                + time
                + " after your choice"
                + crash(question.lane(), is)
                + "."
                + detail;
      }
      texts = new Texts(result, detail, after.when(before));
    }
    String heading = change.condition() + texts.result();
    Milestone goal = after.goal();
    boolean alike = goal == null ? before.goal() == null : goal.isSameAs(before.goal());
    boolean same = alike && parentViolation == null && !lower.hasViolation();
    return new WhatIfOutcome(heading, texts.detail().strip(), upper, lower, texts.when(), same);
  }

  /** A clause if the node that should reach a milestone is down at the end; else "". */
  private static String crash(int lane, Timeline run) {
    return lane >= 0 && run.killedAt(lane) < run.size()
        ? ", and " + run.laneName(lane) + " has crashed by then"
        : "";
  }

  /** An outcome's texts. {@code result} ends the heading. */
  private record Texts(String result, String detail, String when) {}

  /**
   * Describes a parent run ({@code was}) and its branch ({@code is}), if either has a violation.
   *
   * @param noted the parent run, with its lecture notes if it has any
   */
  private record Runs(Timeline noted, Timeline was, Timeline is, RunSources code) {
    /** The branch violates a rule. */
    Texts violated(
        RunSummary summary,
        List<ProofPoint> cause,
        FirstDifference first,
        PathSummarizer summarizer) {
      Finding parentViolation = was.trace().failure().orElse(null);
      boolean again =
          rule(was).equals(rule(is)) || (Milestone.choosesTwice(was) && Milestone.choosesTwice(is));
      String verdict =
          Character.toLowerCase(summary.verdict().charAt(0)) + summary.verdict().substring(1);
      String when = again ? "Same bug" : "";
      if (Milestone.choosesTwice(was) && !Milestone.choosesTwice(is)) {
        String chosen = Milestone.chosen(is).map("only "::concat).orElse("nothing is chosen");
        String detail =
            cause.isEmpty()
                ? "No second value is chosen, but the code is still wrong."
                : bug(cause);
        return new Texts(chosen + ", but " + verdict, detail, when);
      }

      String why = SOON;
      if (!first.same()) {
        why = cause.isEmpty() ? summarizer.fateBesideProof() : bug(cause);
      }
      boolean students = again && LectureStops.of(noted).notes().isEmpty();
      String at = students && parentViolation != null ? where(parentViolation, was, code) : "";
      String rest = at.isEmpty() ? "" : " The code is wrong" + at + ".";

      String result;
      if (!again && parentViolation == null) {
        result = "a rule is violated: " + verdict;
      } else if (!again) {
        result = "the bug shows in another way: " + verdict;
      } else if (Milestone.choosesTwice(is)) {
        result = "two values are still chosen";
      } else {
        result = again(is, is.trace().failure().orElseThrow(), parentViolation);
      }
      return new Texts(result, why + rest, when);
    }

    /** The parent missed a bound or an expectation, which the test doesn't check in a branch. */
    Texts untimed(Finding parentViolation) {
      String detail = UNTIMED + STILL + where(parentViolation, was, code) + ".";
      for (ClientOperation operation : Operations.of(is).all()) {
        if (operation.isPending()) {
          String result = is.laneName(operation.client()) + "'s operation is still not done";
          return new Texts(result, detail, "Still not done");
        }
      }
      return new Texts("the test gives no verdict", detail, "No verdict");
    }

    /** Only the parent violates a rule. */
    Texts hidden(Finding parentViolation, RunSummary summary) {
      String why = summary.wrong().isEmpty() ? "" : UNSEEN;
      String detail = why + STILL + where(parentViolation, was, code) + ".";
      return new Texts("the bug stays hidden", detail, "");
    }
  }

  /** Describes a bug by the last two steps of its proof. */
  private static String bug(List<ProofPoint> cause) {
    List<String> captions = cause.stream().map(ProofPoint::caption).toList();
    List<String> lastTwo = captions.subList(Math.max(0, captions.size() - 2), captions.size());
    return "The bug: " + String.join("; ", lastTwo) + ".";
  }

  /**
   * True for a missed bound or test expectation. These don't apply to a run that the user has
   * changed.
   */
  private static boolean isExpectation(Finding parentViolation) {
    return parentViolation.severity() == Severity.BOUND
        || parentViolation.rule().equals(Rules.LESSON.id());
  }

  /** The summary of the run without or with the choice. */
  public RunSummary summary(boolean without) {
    return without ? before : after;
  }

  /** The shortest description of one run's ending that distinguishes it from the other's. */
  public String shortVerdict(boolean without) {
    String end = summary(without).verdict();
    if (summary(without).hasViolation() && before.ending() == Ending.TWO_VALUES) {
      return summary(without).ending() == Ending.TWO_VALUES
          ? "Two values chosen"
          : "One value, rule violated";
    } else if (!without && same) {
      return when.isEmpty() ? "Same outcome" : "Same, " + when;
    } else if (summary(without).hasViolation()) {
      return without || when.isEmpty() ? "A rule is violated" : when;
    }
    String hidden = when.isEmpty() ? "Bug hidden" : when;
    return summary(without).isHidden() ? hidden : end;
  }

  /** The headline of the run without the choice. */
  public String without() {
    String end = before.verdict();
    return before.title() + ", " + Character.toLowerCase(end.charAt(0)) + end.substring(1);
  }

  /** Says that the same rule is violated again, naming the server if there is one. */
  private static String again(Timeline run, Finding branchViolation, @Nullable Finding before) {
    boolean waits = branchViolation.severity() == Severity.BOUND;
    if (waits || !run.peerLanes().contains(branchViolation.peer())) {
      return "the same rule is still violated";
    }
    boolean same = before != null && before.peer() == branchViolation.peer();
    return run.laneName(branchViolation.peer())
        + (same ? " still takes its wrong step" : " takes the same wrong step");
  }

  /** The proof steps of the parent's violation, if all of them precede the divergence. */
  private static List<ProofPoint> cause(Timeline noted, int divergence) {
    Optional<Finding> broken = noted.trace().failure();
    List<ProofPoint> steps = broken.map(one -> ProofPoint.of(one, noted)).orElse(List.of());
    return steps.stream().allMatch(one -> one.index() < divergence) ? steps : List.of();
  }

  private static Optional<String> rule(Timeline run) {
    return run.trace().failure().map(Finding::rule);
  }

  /** The line that is proved to be the cause, after a colon; or "". */
  private static String where(Finding parentViolation, Timeline run, RunSources code) {
    // No single line is to blame when two values are reported.
    boolean blames = !parentViolation.rule().equals(Rules.AGREEMENT.id());
    Optional<Blame> line =
        Blame.of(parentViolation, run, code).filter(at -> blames && at.isCause());
    return line.map(at -> ": look at " + at.place()).orElse("");
  }

  private static String result(PathToMilestone before, PathToMilestone after) {
    Milestone was = before.goal();
    Milestone is = after.goal();
    if (is == null) {
      return was == null ? "the outcome stays the same" : was.never() + " when the run ends";
    } else if (!is.isSameAs(was)) {
      boolean own = was != null && after.run().lane(is.index()) == before.run().lane(was.index());
      boolean leads = own && is.kind() == Milestone.Kind.LEADER;
      String who = after.run().laneName(after.run().lane(is.index()));
      if (leads) {
        return who + " leads all the same, but in " + is.value();
      }
      return is.sentence() + (was == null ? "" : " instead");
    }
    String when = after.when(before);
    boolean spare = after.choice() == Change.Kind.DELAY && !after.needsChosen();
    String how = spare ? " another way, " : " anyway, ";
    return is.sentence() + (when.isEmpty() ? " all the same" : how + when);
  }

  /**
   * The milestone that best distinguishes two runs: the first with a different outcome, else the
   * first that needed the message, else the next. A much later leader is ignored, because it
   * depends on random timeouts.
   */
  private static Milestone.Question question(PathToMilestone was, PathToMilestone is) {
    Stream<Milestone> other =
        was.ahead().stream()
            .filter(one -> was.run().isPaxos() || was.run().isClient(was.run().lane(one.index())))
            .filter(one -> is.to(one.question()).goal() != null)
            .filter(one -> !one.isSameAs(is.to(one.question()).goal()));
    return Stream.of(other, needing(was), needing(is), was.ahead().stream(), is.ahead().stream())
        .flatMap(some -> some.map(Milestone::question))
        .findFirst()
        .orElse(Milestone.Question.NONE);
  }

  /**
   * Prefers a change of leader on the way to the milestone, because it is the bigger difference.
   */
  private static Milestone.Question orLeader(
      Milestone.Question question, PathToMilestone was, PathToMilestone is) {
    Predicate<Milestone> differs =
        next ->
            Stream.ofNullable(was.to(next.question()).goal())
                .anyMatch(usual -> was.run().lane(usual.index()) != is.run().lane(next.index()));
    return is.to(question).successor().filter(differs).map(Milestone::question).orElse(question);
  }

  private static Stream<Milestone> needing(PathToMilestone path) {
    return path.ahead().stream().limit(NEAR).filter(one -> path.to(one.question()).needsChosen());
  }

  /** For two correct runs that end differently, a sentence on an instance's chosen value; or "". */
  private static String unharmed(
      Timeline was, Timeline is, int instance, Milestone.Question question) {
    List<String> chosen = chosenIn(is, instance);
    if (!was.isPaxosAlone() || chosen.size() != 1) {
      return "";
    } else if (question.kind() == Milestone.Kind.CHOSEN) {
      return " Agreement holds: only one value is chosen.";
    }
    return chosen.equals(chosenIn(was, instance)) ? " In both runs, " + chosen.get(0) + "." : "";
  }

  private static List<String> chosenIn(Timeline run, int instance) {
    return Milestone.decisions(run, 0).stream()
        .filter(one -> one.question().subject().equals(instance))
        .map(Milestone::sentence)
        .toList();
  }
}
