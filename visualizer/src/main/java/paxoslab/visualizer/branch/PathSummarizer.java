package paxoslab.visualizer.branch;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.branch.RunSummary.Ending;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Picks and captions the steps of one run in a what-if comparison. It claims no causes. */
final class PathSummarizer {
  private static final String HIDDEN = "No violation this time";

  private final PathToMilestone path;
  private final PathToMilestone other;
  private final Timeline run;
  private final @Nullable Arrow chosen;
  private final @Nullable Milestone goal;

  PathSummarizer(PathToMilestone way, PathToMilestone other) {
    this.path = way;
    this.other = other;
    this.run = way.run();
    this.chosen = way.chosen();
    this.goal = way.goal();
  }

  /** What became of the chosen message, for which a proof has no room; or "". */
  String fateBesideProof() {
    if (path.choice() == Kind.DELAY && chosen != null && chosen.end() < 0) {
      return "The rule is violated before the late message arrives.";
    }
    return idle()
        .map(message -> end(message) + ".")
        .or(() -> path.repeat().map(one -> run.laneName(one.from()) + " sends its request again."))
        .orElse("");
  }

  /** In Paxos, the proposal after the divergence that makes a different value win here. */
  private Optional<Proposal> winner() {
    boolean differs = goal != null && other.goal() != null && !goal.isSameAs(other.goal());
    return differs
        ? path.proposal().filter(one -> one.index() >= path.divergence())
        : Optional.empty();
  }

  /**
   * Summarizes the run: the proof of its violation, or else the path to the milestone, plus the
   * effects of the user's what-if choice.
   *
   * @param cause the steps that show the bug in a lecture, if both runs contain them
   */
  RunSummary summarize(String title, List<ProofPoint> cause) {
    Finding violation = run.trace().failure().orElse(null);
    boolean right = other.run().trace().failure().isEmpty();
    // Outside Paxos, the rest of the path would lead through unrelated elections.
    if (violation == null && !right && path.choice() != null && !run.isPaxosAlone()) {
      return RunSummary.of(title, HIDDEN, Ending.HIDDEN, Map.of(), Set.of(), -1);
    }
    Map<Integer, String> steps = violation == null ? toGoal() : new HashMap<>();
    String verdict = violation == null ? outcome(right) : Evidence.brief(violation, run);
    boolean twice = Milestone.choosesTwice(run);
    verdict = twice ? "Two values were chosen" : verdict;
    if (twice && run.notes() == null) { // Two rules detect this, each with different steps.
      cause.forEach(step -> steps.put(step.index(), step.caption()));
      Proposal.violations(run).forEach((index, words) -> add(steps, index, words));
    } else if (violation != null) {
      for (ProofPoint step : ProofPoint.of(violation, run)) {
        steps.merge(step.index(), step.caption(), (first, second) -> first + ". " + second);
      }
    }
    Predicate<Integer> red =
        violation == null ? i -> false : ProofPoint.wrong(violation, run).or(i -> twice);
    Set<Integer> proof = Set.copyOf(steps.keySet().stream().filter(red).toList());
    if (violation != null && (twice || Milestone.choosesTwice(other.run()))) {
      RunSummary.addDecisions(steps, run, 0);
      // The first chosen value isn't an error, and neither is the report that a bug ignores.
      int last = Collections.max(steps.keySet());
      int made = proof.stream().filter(i -> !twice || i < last).reduce(Math::max).orElse(last);
      proof = Set.copyOf(List.of(made, twice ? last : made));
    }
    addEffects(steps, violation != null);
    Ending safe = right ? Ending.CORRECT : Ending.HIDDEN;
    Ending unsafe = twice ? Ending.TWO_VALUES : Ending.BROKEN;
    Ending ending = violation == null ? safe : unsafe;
    return RunSummary.of(title, verdict, ending, steps, proof, goal == null ? -1 : goal.index());
  }

  /** Adds the effects of the choice: a retry, the message's fate, and rejections. */
  private void addEffects(Map<Integer, String> steps, boolean violated) {
    Optional<Arrow> elects =
        path.afterWait().filter(one -> ServerTable.of(run).asksForVote(one.start()));
    Optional<Arrow> again = violated ? path.repeat() : path.retry(other).or(() -> elects);
    boolean full = violated && !run.isPaxos() && steps.size() > 2;
    if (!full) {
      again.ifPresent(retry -> addRetry(steps, retry));
    }
    for (Arrow one : ends().toList()) {
      if (isOwn(one) && !isIdle(one)) {
        add(steps, one.end(), end(one));
      } else if (!violated && !isOwn(one) && !one.copy() && path.rejection(one).isPresent()) {
        add(steps, one.end(), run.laneName(one.to()) + " rejects it" + heldBy(one));
      }
    }
  }

  /**
   * Adds the fate of a late message that arrives after all steps, unless it would outdate the
   * table.
   */
  RunSummary withEnd(RunSummary tale) {
    Optional<Arrow> last = idle().filter(a -> tale.events().stream().allMatch(i -> i < a.end()));
    last = last.filter(a -> !a.isHeard() || path.rejection(a).isPresent() || !changes(a));
    return last.filter(a -> !a.copy()).map(one -> tale.withLastStep(end(one))).orElse(tale);
  }

  private Optional<Arrow> idle() {
    return ends().filter(this::isOwn).filter(this::isIdle).findFirst();
  }

  /** The chosen message, and its duplicate if it has one. */
  private Stream<Arrow> ends() {
    return chosen == null ? Stream.empty() : run.arrows().leaving(chosen.start());
  }

  /** True for a message that the user's choice delayed or duplicated. */
  private boolean isOwn(Arrow message) {
    return message.end() >= 0 && path.choice() == (message.copy() ? Kind.TWICE : Kind.DELAY);
  }

  /**
   * True for a message that gets no step, because it arrives after the milestone or would crowd a
   * proof.
   */
  private boolean isIdle(Arrow message) {
    if (message.copy()) {
      return run.trace().failure().isPresent() && !run.isPaxosAlone() && !changes(message);
    }
    // By then, the table of buggy peers would be a guess.
    boolean right = other.run().trace().failure().isEmpty() || run.trace().failure().isPresent();
    return !(message.isHeard() && run.isPaxosAlone() && right)
        && goal != null
        && goal.index() < message.end();
  }

  /**
   * The verdict of a run without a violation. If the other run is correct too, it is the milestone.
   */
  private String outcome(boolean right) {
    if (right && goal == null) {
      return other.goal() == null ? "No violation" : Wording.asHeadline(other.goal().never());
    }
    return right && goal != null ? goal.sentence() : HIDDEN;
  }

  /** Adds a caption unless its step has one, because each number needs its own step. */
  private void add(Map<Integer, String> steps, int index, String words) {
    if (steps.keySet().stream()
        .noneMatch(captioned -> run.column(captioned) == run.column(index))) {
      steps.put(index, words);
    }
  }

  /** Captions by event index: the milestone, and the events that replace the chosen message. */
  private Map<Integer, String> toGoal() {
    Map<Integer, String> steps = new HashMap<>();
    int sent = chosen == null ? path.divergence() : chosen.start();
    if (goal != null) {
      boolean timed =
          path.delay(other) != 0 && path.retry(other).isEmpty(); // A retry has the time.
      steps.put(goal.index(), (timed ? after(goal.index()) : "") + goal.step());
    }
    // When a bug has lost a value, a promise is how that value survives.
    path.proposal()
        .filter(
            p -> other.goal() == null && p.index() >= path.divergence() && !p.reports().isEmpty())
        .ifPresent(one -> add(steps, one.index(), one.stillReported(path.divergence())));
    winner()
        .or(
            () ->
                new PathSummarizer(other, path)
                    .winner()
                    .flatMap(its -> path.proposalOf(its.proposer())))
        .or(() -> path.proposal().filter(p -> p.adopts() && p.index() > sent))
        .ifPresent(one -> add(steps, one.index(), one.describe()));
    path.sibling(other).ifPresent(sibling -> addSibling(steps, sibling));
    addRejection(steps);
    // An election that only the other run needs may happen here, too.
    other
        .successor()
        .filter(any -> other.retry(path).isPresent())
        .map(next -> path.to(next.question()).goal())
        .ifPresent(next -> add(steps, next.index(), after(next.index()) + next.step()));
    return steps;
  }

  /** Captions the first rejection between a lab's servers on a path that the choice has changed. */
  private void addRejection(Map<Integer, String> steps) {
    if (goal == null || path.choice() == null || path.endsLike(other) || run.isPaxos()) {
      return;
    }
    for (Arrow asks : run.arrows()) {
      boolean meanwhile = asks.start() >= path.divergence() && asks.end() < goal.index();
      if (meanwhile
          && asks.isHeard()
          && !asks.isOfClient(run)
          && path.rejection(asks).isPresent()) {
        String request = MessageChoices.label(asks, run);
        add(steps, asks.end(), run.laneName(asks.to()) + " rejects " + request + heldBy(asks));
        return;
      }
    }
  }

  /** A clause on the promise or later term with which the receiver gets a request; or "". */
  private String heldBy(Arrow asks) {
    if (run.isPaxosAlone()) {
      int promised = Acceptors.of(run).at(asks.end(), path.instance(), asks.to()).np();
      return promised > 0 ? ", having promised " + promised : "";
    }
    Roles.Role role = Roles.of(run).at(asks.end(), asks.to());
    int sent = Roles.of(run).numberOf(asks.start(), run);
    return sent >= 0 && role.number() > sent
        ? ", having reached " + role.time() + " " + role.number()
        : "";
  }

  private void addSibling(Map<Integer, String> steps, Arrow sibling) {
    String from = run.laneName(sibling.from());
    boolean decides = goal != null && run.column(goal.index()) == run.column(sibling.end());
    if (goal != null && decides && sibling.kind() == Arrow.Kind.REPLY) {
      steps.merge(goal.index(), ", with the reply of " + from, String::concat);
    } else if (sibling.end() >= path.divergence()) {
      String gets = run.laneName(sibling.to()) + " gets " + MessageChoices.label(sibling, run);
      add(steps, sibling.end(), gets + " from " + from);
    }
  }

  /** Captions a retry. A new leader is more informative than the election that a timeout starts. */
  private void addRetry(Map<Integer, String> steps, Arrow retry) {
    Milestone next = path.successor().orElse(null);
    if (next != null && !run.isClient(retry.from()) && path.repeat().isEmpty()) {
      add(steps, next.index(), after(next.index()) + next.step());
    } else {
      String to = run.isClient(retry.from()) ? ", to " + run.laneName(retry.to()) : "";
      String sends = run.laneName(retry.from()) + " sends " + MessageChoices.label(retry, run);
      sends += (path.repeat().filter(retry::equals).isPresent() ? " again" : "") + to;
      boolean elects = ServerTable.of(run).asksForVote(retry.start()) && path.repeat().isEmpty();
      sends = elects ? run.laneName(retry.from()) + " times out, and asks for votes" : sends;
      add(steps, retry.start(), after(retry.start()) + sends);
    }
  }

  private String after(int index) {
    return "After " + VirtualTime.of(path.took(index)) + ", ";
  }

  /** Describes the fate of a delayed or duplicated message. */
  private String end(Arrow message) {
    String to = run.laneName(message.to());
    boolean stopped = run.killedAt(message.to()) < message.end();
    String which = message.copy() ? "The duplicate " : "The late message ";
    if (message.isLost()) {
      return which + "can't reach " + to + " any more";
    } else if (!message.isHeard()) {
      return which + "comes when " + to + (stopped ? " has crashed" : " no longer waits for it");
    } else if (path.rejection(message).isPresent()) {
      return which + "comes: " + to + " rejects it" + heldBy(message);
    }
    TraceEvent reply = run.isPaxosAlone() ? run.answer(message.end()).orElse(null) : null;
    if (reply != null && !message.copy() && changes(message)) {
      int replied = run.indexOf(reply.id());
      if (run.carries(replied) instanceof PrepareReply promise) {
        String value =
            promise.va() == null
                ? "nothing accepted"
                : ValueLabel.of(promise.va(), Wording.LABEL_VALUE, run);
        return "At last, %s promises ballot %d and reports %s"
            .formatted(to, run.matter().ballot(replied), value);
      }
      return "At last, " + ManualRunCaptions.step(run, replied, "");
    }
    // A trace shows the reply, but not whether the server executed the request again.
    String again =
        run.answer(message.end())
            .filter(any -> message.copy())
            .map(answer -> ", which replies " + MessageLabel.of(answer.msg(), run).text())
            .orElse("");
    return which + "reaches " + to + (changes(message) ? again : ", and changes nothing");
  }

  /** True if the receiver stores or sends something new after the message, or after a disk wait. */
  private boolean changes(Arrow message) {
    int got = message.end();
    if (message.copy() && run.isPaxosAlone()) {
      IntFunction<Object> held = i -> Acceptors.of(run).at(i, path.instance(), message.to());
      return !held.apply(got - 1).equals(held.apply(run.lastOfStep(got)));
    }
    // A log shows everything that a duplicate could change.
    return (Selection.of(run).all().get(got)
            && (!message.copy() || ServerTable.of(run).log().isEmpty()))
        || IntStream.range(got, run.size())
            .filter(i -> i == got || Origins.trigger(run, i) == got)
            .anyMatch(i -> !ServerTable.of(run).actionLabel(i).isEmpty());
  }
}
