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
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Explains how one run's path to a milestone differs from the other run's, in a what-if comparison.
 */
final class PathExplainer {
  private static final String HIDDEN = "No violation this time";
  private static final String TRIES_AGAIN = " waits, and tries again.";
  private static final String HANDLES_DUPLICATE =
      " handles the duplicate as usual, and no harm is done.";
  private static final String LOGS_DUPLICATE =
      " logs the duplicate too; only one entry may take effect.";

  private final PathToMilestone path;
  private final PathToMilestone other;
  private final Timeline run;
  private final @Nullable Arrow chosen;
  private final @Nullable Milestone goal;

  PathExplainer(PathToMilestone way, PathToMilestone other) {
    this.path = way;
    this.other = other;
    this.run = way.run();
    this.chosen = way.chosen();
    this.goal = way.goal();
  }

  /**
   * Explains why the path reaches a different milestone, or the same one sooner, later or on time;
   * or "".
   */
  String reason() {
    Proposal winner = winner().orElse(null);
    if (goal == null && other.goal() != null) {
      return "The run ends %s after your choice."
          .formatted(VirtualTime.of(path.took(run.size() - 1)));
    } else if (chosen == null || goal == null) {
      return "";
    } else if (path.choice() == Kind.TWICE && path.endsLike(other)) {
      boolean adds =
          run.isClient(chosen.from())
              && ends().anyMatch(one -> one.copy() && one.isHeard() && isLogged(one));
      return run.laneName(chosen.to()) + (adds ? LOGS_DUPLICATE : HANDLES_DUPLICATE);
    } else if (winner != null) {
      String who = run.laneName(winner.proposer());
      String lost = other.proposal().map(Proposal::value).orElse("The other value");
      return winner.adopts()
          ? "%s hears of %s in phase 1, and has to adopt it.".formatted(who, winner.value())
          : "%s gets no majority, and %s doesn't have to adopt it.".formatted(lost, who);
    } else if (path.needsChosen()) {
      boolean waits = path.delay(other) > 0;
      return waits ? run.laneName(chosen.to()) + " has to wait for that message." : "";
    }
    boolean hastens = path.choice() == Kind.DELIVER || path.choice() == Kind.SOONER;
    Arrow retry = path.retry(other).orElse(null);
    Arrow sibling = path.sibling(other).orElse(null);
    String asker = run.laneName(PathToMilestone.requester(chosen));
    int next = path.successor().map(one -> run.lane(one.index())).orElse(-1);
    if (retry != null && Roles.of(run).begins(run).anyMatch(i -> i == goal.index())) {
      return election(chosen, retry);
    } else if (retry != null
        && (retry.from() == PathToMilestone.requester(chosen) || run.isClient(retry.from()))) {
      return run.laneName(retry.from()) + TRIES_AGAIN;
    } else if (path.requesterStops() && other.needsChosen()) {
      String then = next < 0 ? "." : "; " + run.laneName(next) + " takes over.";
      return asker + " stops before it can try again" + then;
    } else if (retry != null) {
      String does = next == retry.from() ? " has to take over first." : " acts after a timeout.";
      return run.laneName(retry.from()) + does;
    } else if (sibling != null) {
      return explainReplacement(sibling);
    } else if (!path.endsLike(other) || other.needsChosen() || hastens) {
      return "";
    }
    if (other.rejection(chosen).isEmpty()) {
      Arrow usual = other.chosen();
      if (usual != null && usual.isHeard() && Round.isSurplusReply(other.run(), usual)) {
        return asker + " has a majority without it.";
      }
      return chosen.rejected()
          ? "It is a rejection, so " + asker + " needn't hear it."
          : "That doesn't depend on this message.";
    }
    Optional<Proposal> again = other.proposal().filter(last -> last.index() > path.divergence());
    int tries = again.map(Proposal::proposer).filter(i -> asker.equals(run.laneName(i))).orElse(-1);
    Optional<Proposal> wins = path.proposal().filter(one -> tries >= 0 && one.proposer() != tries);
    String missed = asker + " waits for the reply instead of retrying, so ballot %d wins.";
    return wins.map(one -> missed.formatted(one.accept().n())).orElse(explainRejection());
  }

  /** Explains why a server wins a later election. */
  private String election(Arrow first, Arrow retry) {
    Roles roles = Roles.of(run);
    Roles.Role asks = roles.at(first.start(), PathToMilestone.requester(first));
    boolean led =
        roles.begins(run).anyMatch(i -> roles.at(i, run.lane(i)).number() == asks.number());
    IntStream stand = IntStream.range(0, run.size()).filter(ServerTable.of(run)::beginsElection);
    long rivals = stand.filter(i -> roles.at(i, run.lane(i)).number() == asks.number()).count();
    String none = rivals > 1 ? "The votes of %s %d are split. " : "Nobody wins %s %d. ";
    String wins = run.laneName(retry.from()) + " times out, and wins a later election.";
    return (led ? "" : none.formatted(asks.time(), asks.number())) + wins;
  }

  /** A sentence on the chosen message's rejection in the other run; "" if there is none. */
  private String explainRejection() {
    Optional<Arrow> asks = Optional.ofNullable(other.chosen());
    return asks.filter(one -> other.rejection(one).isPresent())
        .map(
            one -> " rejects it anyway" + new PathExplainer(other, path).rejectionClause(one) + ".")
        .map(why -> "In the original run, " + run.laneName(asks.orElseThrow().to()) + why)
        .orElse("");
  }

  /** Explains how the run reaches its violation without the message; "" if nothing replaces it. */
  String explainViolation() {
    boolean late = path.choice() == Kind.DELAY && chosen != null && chosen.end() < 0;
    Optional<String> again = path.repeat().map(one -> run.laneName(one.from()) + TRIES_AGAIN);
    var sibling = path.sibling(other).filter(any -> run.isPaxos() || other.needsChosen());
    String instead =
        again
            .or(() -> sibling.map(this::explainReplacement))
            .orElse(run.isPaxos() ? explainRejection() : "");
    instead = idle().map(copy -> end(copy) + ".").orElse(instead);
    return late ? "The rule is violated before the late message arrives." : instead;
  }

  private String explainReplacement(Arrow sibling) {
    int asker = PathToMilestone.requester(sibling);
    String instead = run.laneName(sibling.from() + sibling.to() - asker);
    String of = sibling.phase() == Phase.PREPARE ? " of promises" : "";
    String when = other.needsChosen() ? " instead." : " in both runs.";
    return run.isPaxosAlone() && sibling.phase() != Phase.DECIDE
        ? run.laneName(asker) + " gets its majority" + of + " with " + instead + when
        : run.laneName(asker) + " gets the reply of " + instead + when;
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
        add(steps, one.end(), run.laneName(one.to()) + " rejects it" + rejectionClause(one));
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
                new PathExplainer(other, path)
                    .winner()
                    .flatMap(its -> path.proposalOf(its.proposer())))
        .or(() -> path.proposal().filter(p -> p.adopts() && p.index() > sent))
        .ifPresent(one -> add(steps, one.index(), one.describe()));
    path.sibling(other).ifPresent(sibling -> addSibling(steps, sibling));
    // A missed entry may cost a server an election, or make its leader search the log.
    int end = path.choice() == null || goal == null ? 0 : goal.index();
    for (Arrow asks : run.arrows()) {
      boolean meanwhile = asks.start() >= path.divergence() && asks.isHeard() && asks.end() < end;
      if (!meanwhile || path.rejection(asks).isEmpty()) {
        continue;
      }
      RejectionReason.Reason why = RejectionReason.of(asks, path.instance(), run).reason();
      boolean searches = chosen != null && asks.from() == PathToMilestone.requester(chosen);
      boolean splits =
          why == RejectionReason.Reason.OWN_VOTE
              && path.retry(other).isPresent()
              && steps.size() < 2;
      if (splits
          || why == RejectionReason.Reason.LOG_LACKS
          || (searches && why == RejectionReason.Reason.LOG_DIFFERS)) {
        String rejects = run.laneName(asks.to()) + " rejects " + MessageChoices.label(asks, run);
        add(steps, asks.end(), rejects + rejectionClause(asks));
        end = splits ? end : 0;
      }
    }
    // An election that only the other run needs may happen here, too.
    other
        .successor()
        .filter(any -> other.retry(path).isPresent())
        .map(next -> path.to(next.question()).goal())
        .ifPresent(next -> add(steps, next.index(), after(next.index()) + next.step()));
    return steps;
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
      return which + "comes when " + to + (stopped ? " has stopped" : " no longer waits for it");
    } else if (path.rejection(message).isPresent()) {
      return which + "comes: " + to + " rejects it" + rejectionClause(message);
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
    String again = message.copy() ? ", which handles it again" : "";
    return which + "reaches " + to + (changes(message) ? again : ", and changes nothing");
  }

  private String rejectionClause(Arrow asks) {
    return RejectionReason.of(asks, path.instance(), run).clause();
  }

  /** True if the message adds an entry to its receiver's log. */
  private boolean isLogged(Arrow message) {
    ServerLog log = ServerTable.of(run).log();
    return IntStream.range(message.end(), run.size())
        .filter(i -> i == message.end() || Origins.trigger(run, i) == message.end())
        .anyMatch(i -> log.update(i, message.to()).action() == ServerLog.Action.ADDS);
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
