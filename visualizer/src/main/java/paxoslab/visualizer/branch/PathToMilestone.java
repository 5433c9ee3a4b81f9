package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.branch.WhatIfChange.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Analyses how one of the two runs of a what-if gets from the point where they diverge to a {@link
 * Milestone}, such as a chosen value or a new leader. The runs differ in the fate of one message,
 * the <em>target</em>. The methods find the retries, elections and proposals that explain the
 * difference.
 *
 * <p>A message is an {@link Arrow} from the index of its send event ({@code start}) to that of its
 * arrival or loss ({@code end}, or -1 if the run ends first). It is <em>heard</em> if it is
 * delivered, and a <em>copy</em> if it is a duplicate.
 *
 * @param divergence the index of the first event that differs
 * @param target the target; null if this run doesn't send it
 * @param fate the fate that the user gave the target; null in the unchanged run
 * @param instance the Paxos instance of the target
 * @param milestones the milestones that the change may affect, in time order
 * @param goal the milestone by which the runs are compared; null if this run doesn't reach it
 */
record PathToMilestone(
    Timeline run,
    int divergence,
    @Nullable Arrow target,
    @Nullable Kind fate,
    int instance,
    List<Milestone> milestones,
    @Nullable Milestone goal) {
  private static final long MICROS_PER_MILLI = 1_000;

  /** A path without a goal yet. {@code targetSend} is the index of the target's send, or -1. */
  static PathToMilestone of(
      Timeline run, int divergence, int targetSend, @Nullable Kind fate, int instance) {
    Arrow original =
        run.arrows().leaving(targetSend).filter(arrow -> !arrow.copy()).findFirst().orElse(null);
    boolean staysOnInstance = run.isPaxosAlone() && instance >= 0;
    List<Milestone> all =
        Protocol.of(run).milestones(instance).stream()
            .filter(milestone -> !staysOnInstance || milestone.key().subject().equals(instance))
            .toList();
    int since = firstAffectedEvent(divergence, original);
    if (original != null && milestonesSince(since, all).isEmpty()) {
      // No milestone follows, so use those reached while the target was in flight.
      since = targetSend;
    }
    if (staysOnInstance && milestonesSince(since, all).isEmpty()) {
      since = 0; // The instance was settled before the target was sent.
    }
    return new PathToMilestone(
        run, divergence, original, fate, instance, milestonesSince(since, all), /* goal= */ null);
  }

  /**
   * The divergence, or the target's arrival if that is earlier. A run with a duplicate diverges
   * only when the duplicate arrives, but the original's effects count too.
   */
  private static int firstAffectedEvent(int divergence, @Nullable Arrow target) {
    return target == null || target.end() < 0 ? divergence : Math.min(divergence, target.end());
  }

  private static List<Milestone> milestonesSince(int index, List<Milestone> milestones) {
    return milestones.stream().filter(milestone -> milestone.index() >= index).toList();
  }

  /** True for the run with the user's change, and false for its parent. */
  boolean isChangedRun() {
    return fate != null;
  }

  /**
   * Returns this path with a goal. A key, such as "the value chosen in instance 0", identifies a
   * milestone in both runs.
   */
  PathToMilestone withGoal(Milestone.Key goalKey) {
    Stream<Milestone> matching =
        milestones.stream().filter(milestone -> milestone.key().equals(goalKey));
    return new PathToMilestone(
        run, divergence, target, fate, instance, milestones, matching.findFirst().orElse(null));
  }

  /** True if this path reaches the same outcome as another, at about the same time. */
  boolean endsLike(PathToMilestone other) {
    return goal != null && goal.isSameAs(other.goal) && delayComparedTo(other) == 0;
  }

  /** The microseconds by which this path reaches its goal later than another; 0 if negligible. */
  long delayComparedTo(PathToMilestone other) {
    if (goal == null || other.goal == null) {
      return 0;
    }
    long delay =
        microsSinceDivergence(goal.index()) - other.microsSinceDivergence(other.goal.index());
    return Math.abs(delay) < Milestone.SIMULTANEOUS_MICROS ? 0 : delay;
  }

  /** A text such as {@code 96 ms later}, if both paths reach the same goal at different times. */
  Optional<String> describeDelay(PathToMilestone other) {
    long delay = goal != null && goal.isSameAs(other.goal) ? delayComparedTo(other) : 0;
    if (delay == 0) {
      return Optional.empty();
    }
    return Optional.of(VirtualTime.format(Math.abs(delay)) + (delay > 0 ? " later" : " sooner"));
  }

  /**
   * The microseconds from the last shared event to an event, rounded to whole milliseconds, and at
   * least 1 ms.
   */
  long microsSinceDivergence(int index) {
    long micros = run.time(index) - run.time(Math.max(0, divergence - 1));
    return MICROS_PER_MILLI * Math.max(1, Math.round((double) micros / MICROS_PER_MILLI));
  }

  /** The delivered messages that the goal causally depends on. */
  private List<Arrow> messagesToGoal() {
    BitSet causes =
        EventSelection.of(run)
            .withCausesAndReplies(goal == null ? List.of() : List.of(goal.index()));
    Stream<Arrow> delivered =
        run.arrows().stream().filter(arrow -> arrow.isHeard() && !arrow.loopback());
    return delivered.filter(arrow -> causes.get(arrow.end()) && isInInstance(arrow)).toList();
  }

  private boolean isInInstance(Arrow message) {
    return !run.isPaxosAlone()
        || instance < 0
        || run.matter().instance(message.start()) == instance;
  }

  boolean goalDependsOnTarget() {
    return target != null && messagesToGoal().contains(target);
  }

  /** The request sent after a timeout, if this path is slower than the other. */
  Optional<Arrow> retryIfSlowerThan(PathToMilestone other) {
    return requestAfterTimeout().filter(_ -> delayComparedTo(other) > 0);
  }

  /**
   * Finds the request that a timeout triggered and that the goal depends on, if the goal is reached
   * without the target. It is the first such request of the node that made the target's call, or
   * else the last one of any node.
   */
  Optional<Arrow> requestAfterTimeout() {
    if (target == null || goalDependsOnTarget()) {
      return Optional.empty();
    }
    Arrow lastFound = null;
    for (Arrow message : messagesToGoal()) {
      if (followsTimeout(message)) {
        if (message.from() == requester(target)) {
          return Optional.of(message);
        }
        lastFound = message;
      }
    }
    return Optional.ofNullable(lastFound);
  }

  /**
   * If the user has dropped or delayed the target, the first delivered retransmission of its
   * request.
   */
  Optional<Arrow> retransmission() {
    if (target == null || (fate != Kind.DROP && fate != Kind.DELAY)) {
      return Optional.empty();
    }
    String requestLabel = labelAt(requestSendIndex(target));
    int callee = target.kind() == Arrow.Kind.REQUEST ? target.to() : target.from();
    return run.arrows().stream()
        .filter(
            arrow -> arrow.from() == requester(target) && arrow.isHeard() && followsTimeout(arrow))
        // A client may retry at another server.
        .filter(arrow -> arrow.to() == callee || run.isClient(arrow.from()))
        .filter(arrow -> isInInstance(arrow) && labelAt(arrow.start()).equals(requestLabel))
        .findFirst();
  }

  /** The label of the message that an event sends; empty if it sends none. */
  private String labelAt(int sendIndex) {
    return Optional.ofNullable(run.carries(sendIndex))
        .map(message -> MessageLabel.of(message, run).text())
        .orElse("");
  }

  /**
   * The message that leads to the goal in place of the target: a request of the same broadcast to
   * another server, or that server's reply.
   */
  Optional<Arrow> substituteForTarget(PathToMilestone other) {
    if (target == null || goalDependsOnTarget() || fate == Kind.TWICE) {
      return Optional.empty();
    }
    // The unchanged run needs a substitute only to contrast with a run that relies on the target.
    if (!isChangedRun() && !other.goalDependsOnTarget()) {
      return Optional.empty();
    }
    return messagesToGoal().stream()
        .filter(arrow -> arrow.kind() == target.kind())
        .filter(arrow -> belongToSameBroadcast(arrow, target))
        .filter(arrow -> arrow.from() != target.from() || arrow.to() != target.to())
        .findFirst();
  }

  /** True if two requests, or the requests of two replies, were sent in the same step. */
  private boolean belongToSameBroadcast(Arrow message, Arrow other) {
    return run.column(requestSendIndex(message)) == run.column(requestSendIndex(other));
  }

  /** The send index of a request, or of the request that a reply answers. */
  private int requestSendIndex(Arrow message) {
    return Math.max(0, run.matter().requestIndex(message.start()));
  }

  private static int requester(Arrow message) {
    return message.kind() == Arrow.Kind.REQUEST ? message.from() : message.to();
  }

  /** True if a timer or timeout after the divergence triggered the message. */
  private boolean followsTimeout(Arrow message) {
    return Origins.timerTrigger(run, message.start()) >= divergence;
  }

  /** The last leader change before the goal. */
  Optional<Milestone> lastElection() {
    return milestones.stream()
        .filter(milestone -> goal != null && milestone.index() < goal.index())
        .filter(
            milestone -> Roles.of(run).leadershipStarts(run).anyMatch(i -> i == milestone.index()))
        .reduce((_, later) -> later);
  }

  /** In Paxos without a store, the last proposal that leads to the goal. */
  Optional<Proposal> proposal() {
    Stream<Arrow> all = run.isPaxosAlone() ? messagesToGoal().stream() : Stream.empty();
    return all.flatMap(arrow -> Proposal.at(arrow.start(), run).stream()).reduce((_, last) -> last);
  }

  /** A peer's first proposal after the divergence. */
  Optional<Proposal> proposalOf(int peer) {
    return run.arrows().stream()
        .filter(arrow -> arrow.start() >= divergence && arrow.from() == peer)
        .flatMap(arrow -> Proposal.at(arrow.start(), run).stream())
        .filter(proposal -> proposal.accept().seq() == instance)
        .findFirst();
  }

  /** The reply that rejects a request, unless that request only announces a decision. */
  Optional<Arrow> rejection(Arrow request) {
    // The arrow may belong to the other run, where it ends at a different event.
    Stream<Arrow> inThisRun =
        run.arrows().leaving(request.start()).filter(arrow -> arrow.copy() == request.copy());
    return inThisRun
        .findFirst()
        .flatMap(arrow -> arrow.refusal(run))
        .filter(arrow -> arrow.phase() != Phase.DECIDE);
  }
}
