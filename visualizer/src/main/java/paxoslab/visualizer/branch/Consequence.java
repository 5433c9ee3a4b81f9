package paxoslab.visualizer.branch;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.Times;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Code.Line;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.FirstDifference;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.ProofPoint;
import paxoslab.visualizer.playback.Timeline;

/**
 * What came of a choice: the first thing in which a branch ends otherwise than the run before it.
 *
 * @param heading in one sentence, such as {@code If accept 3 "a" from p0 to p1 is lost, "b" is
 *     chosen instead}
 * @param detail why, or what it means; may be empty
 * @param before the run without the choice
 * @param after the run with it
 */
public record Consequence(String heading, String detail, Tale before, Tale after) {
  /** Of so many milestones after a choice one may have needed its message. */
  private static final int NEAR = 8;

  private static final String SAME = "the same mistake shows";

  /**
   * That of the change that leads to a branch.
   *
   * @param noted the run {@link Branch#before} it, with the notes that it may have
   */
  public static Consequence of(Branch branch, Timeline noted) {
    Change change = Objects.requireNonNull(branch.change());
    Timeline is = branch.timeline();
    // The same mistake is told in the same words in both runs, and a branch has no notes.
    Timeline was = rule(is).equals(rule(noted)) ? branch.before().timeline() : noted;
    FirstDifference first = FirstDifference.of(was, is);
    Pair pair = new Pair(was, is, first.index(), change, new HashMap<>());
    String question = pair.question();
    Way before = pair.way(was, question);
    Way after = pair.way(is, question);
    Finding broke = was.trace().failure().orElse(null);
    String title = branch.before().number() == 0 ? "As it ran" : "Before this choice";
    Tale upper = before.tale(title, after, List.of());
    // The steps of a mistake that both runs share have the same numbers in both.
    List<ProofPoint> shared =
        upper.steps().stream()
            .filter(step -> upper.broken() && step.index() < first.index())
            .toList();
    Tale lower = after.tale(change.title(), before, shared);

    String result;
    String detail = "";
    if (lower.broken()) {
      result = breaks(was, is, upper, lower);
      boolean moved = result.equals(SAME) && !upper.verdict().contains(lower.verdict());
      detail = moved ? "This time " + inSentence(lower.verdict()) + "." : "";
    } else if (broke != null) {
      result = "the mistake stays hidden";
      detail = hidden(broke, before);
    } else {
      result = first.same() ? "nothing changes" : result(before, after);
      boolean harmless = change.kind() == Change.Kind.TWICE && after.delay(before) == 0;
      String reason = harmless ? "The copy does no harm." : after.reason(before);
      detail = reason + pair.unharmed(question);
    }
    if (first.same()) {
      detail =
          lower.broken()
              ? "The rule breaks before your choice makes a difference."
              : "Both runs have the same events.";
    }
    return new Consequence(
        Evidence.asHeadline(change.condition() + result), detail.strip(), upper, lower);
  }

  /** Two rules tell that two values are chosen, whether or not peers have learned them. */
  private static String breaks(Timeline was, Timeline is, Tale upper, Tale lower) {
    Optional<String> before = rule(was);
    String verdict = lower.verdict();
    if (upper.verdict().contains(verdict) || before.equals(rule(is))) {
      return SAME;
    }
    return (before.isEmpty() ? "a rule breaks: " : "the mistake shows in another way: ")
        + inSentence(verdict);
  }

  private static Optional<String> rule(Timeline run) {
    return run.trace().failure().map(Finding::rule);
  }

  private static String inSentence(String verdict) {
    return verdict.substring(0, 1).toLowerCase(Locale.ROOT) + verdict.substring(1);
  }

  /** Why a mistake doesn't show, and that it is there all the same. */
  private static String hidden(Finding broke, Way before) {
    Arrow chosen = before.chosen();
    Timeline run = before.run();
    boolean brought =
        chosen != null
            && chosen.isHeard()
            && Origins.of(run, List.of(run.indexOf(broke))).get(chosen.end());
    String why =
        chosen != null && brought
            ? "It showed only because " + run.laneName(chosen.to()) + " got this message in time."
            : "Only some orders of messages show it.";
    // Where two values are reported, no line is to blame.
    String where =
        Line.of(broke.where())
            .filter(any -> !broke.rule().equals(Rules.AGREEMENT.id()))
            .map(line -> ", at " + line.file() + ":" + line.number())
            .orElse("");
    return why + " The code is still wrong" + where + ".";
  }

  private static String result(Way before, Way after) {
    Milestone was = before.goal();
    Milestone is = after.goal();
    if (is == null) {
      return was == null ? "the outcome stays the same" : was.never() + " when the run ends";
    } else if (!is.isSameAs(was)) {
      return is.words() + (was == null ? "" : " instead");
    }
    long later = after.delay(before);
    String when = Times.about(Math.abs(later)) + (later > 0 ? " later" : " sooner");
    return is.words() + (later == 0 ? " all the same" : ", but " + when);
  }

  /** Two runs that part at an event, because of a change. */
  private record Pair(
      Timeline was, Timeline is, int parting, Change change, Map<Timeline, List<Milestone>> known) {
    /** The milestones of a run from there on. */
    private List<Milestone> ahead(Timeline run) {
      int sent = is.indexOf(change.message());
      int instance = sent < 0 ? 0 : is.acceptors().instance(sent);
      return known.computeIfAbsent(
          run,
          any ->
              Milestone.of(run, instance).stream().filter(one -> one.index() >= parting).toList());
    }

    /**
     * The question that tells the runs apart best: the first with another value for its answer;
     * else the first that needed the message, or the next. Who leads much later says nothing, as it
     * depends on random timeouts.
     */
    String question() {
      Optional<String> next =
          Stream.of(needing(was), needing(is), ahead(was).stream(), ahead(is).stream())
              .flatMap(some -> some)
              .map(Milestone::question)
              .findFirst();
      Stream<String> other =
          ahead(was).stream()
              .filter(one -> was.isPaxos() || was.isClient(was.lane(one.index())))
              .filter(
                  one -> in(ahead(is), one.question()).filter(o -> !one.isSameAs(o)).isPresent())
              .map(Milestone::question);
      return other.findFirst().or(() -> next).orElse("");
    }

    private Stream<Milestone> needing(Timeline run) {
      return ahead(run).stream().limit(NEAR).filter(one -> way(run, one.question()).needsChosen());
    }

    private boolean differs(String question) {
      Way before = way(was, question);
      Way after = way(is, question);
      Milestone goal = before.goal();
      return goal == null || !goal.isSameAs(after.goal()) || after.delay(before) != 0;
    }

    /** What stays as it was although the answer to a question changes, in a sentence; or "". */
    String unharmed(String question) {
      Optional<String> chosen = Milestone.chosen(is).filter(any -> is.isPaxosAlone());
      if (!differs(question) || question.startsWith(Milestone.CHOSEN)) {
        return "";
      } else if (chosen.isPresent() && chosen.equals(Milestone.chosen(was))) {
        return " In both runs, " + chosen.get() + ".";
      }
      return ahead(was).stream()
          .filter(one -> was.isClient(was.lane(one.index())))
          .limit(1)
          .filter(one -> !differs(one.question()))
          .map(one -> " " + was.laneName(was.lane(one.index())) + " gets its answer without delay.")
          .collect(Collectors.joining());
    }

    private static Optional<Milestone> in(List<Milestone> all, String question) {
      return all.stream().filter(one -> one.question().equals(question)).findFirst();
    }

    Way way(Timeline run, String question) {
      Change.Kind choice = run == is ? change.kind() : null;
      return new Way(run, parting, chosen(run), choice, in(ahead(run), question).orElse(null));
    }

    /** After the runs have parted, an id means another event in each. */
    private @Nullable Arrow chosen(Timeline run) {
      int sent = run.indexOf(change.message());
      return run.arrows().stream()
          .filter(arrow -> arrow.start() == sent && !arrow.copy() && (run == is || sent < parting))
          .findFirst()
          .orElse(null);
    }
  }
}
