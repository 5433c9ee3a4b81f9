package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.visualizer.branch.OutcomeEventSelector.Clients;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfColumns;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.drawing.layout.WhatIfLayout.Fate;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.BallotEvents;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.FindingText;

/**
 * The events and the layout of a what-if's space-time diagram, for the visualizer and for exported
 * pages. There are two kinds: {@link #upTo} shows a run up to the question of what happens to a
 * message, the <em>target</em>, and {@link #outcome} shows the result of the user's answer.
 * Positions along the time axis are measured in columns. A run's <em>proof</em> is the numbered
 * steps that demonstrate its violation.
 *
 * @param last the index of the last event that has happened
 */
public record WhatIfDiagram(int last, Content.WhatIf content) {
  /** The columns from the present to the arrival of a Paxos message, which must clear the boxes. */
  private static final double BALLOT_FLIGHT = 2;

  private static final double VIOLATION_CLEARANCE = 3.25;

  /** Stands for an event index where there is no such event. */
  private static final int NO_EVENT = -1;

  /** The diagram of a lecture up to the question about a message that its notes name. */
  public static WhatIfDiagram question(Timeline run, NamedMessage named) {
    WhatIfLayout.Choice open =
        new WhatIfLayout.Choice(/* asks= */ true, /* manual= */ false, /* late= */ List.of());
    int targetSend = named.message().sendId();
    return upTo(run, named.decisionIndex(), targetSend, open, /* showsViolation= */ false);
  }

  /**
   * The diagram of a run up to the event at {@code index}.
   *
   * @param targetSend the index of the event that sends the target, or -1
   * @param choice says whether the target's fate is still being asked, and whether the run is
   *     manual
   * @param showsViolation true if the headline reports a violation
   */
  public static WhatIfDiagram upTo(
      Timeline run, int index, int targetSend, WhatIfLayout.Choice choice, boolean showsViolation) {
    boolean isManual = choice.manual();
    Set<Integer> proof = Set.copyOf(Evidence.of(run).steps().values());
    // The steps that prove a student's violation stay visible during the question.
    boolean isStudentRun = !isManual && LectureStops.of(run).notes().isEmpty();
    List<Integer> pastProof =
        proof.stream().sorted().filter(i -> isStudentRun && i <= index).toList();
    BitSet selected =
        isManual
            ? manualRunEvents(run)
            : new QuestionEventSelector(run, targetSend, pastProof).select(index);
    BitSet kept = new BallotEvents(run).withVotes(selected.get(0, index + 1));
    WhatIfColumns columns = run.isPaxosAlone() ? null : new WhatIfColumns(run, kept, proof, choice);
    Axis axis;
    if (columns != null) {
      axis = columns.axis();
    } else {
      axis =
          isManual
              ? BallotAxis.unlimited(kept, proof, run)
              : BallotAxis.of(kept, proof, List.of(), run);
    }
    double present = run.size() == 0 ? 0 : axis.at(index);
    Extent extent = new Extent(present, present);
    if (choice.asks()) {
      double toArrival =
          columns == null
              ? BALLOT_FLIGHT
              : run.arrows()
                  .leaving(targetSend)
                  .findFirst()
                  .map(columns::distanceToArrival)
                  .orElse(0.0);
      extent = extentOfQuestion(present, axis.at(targetSend), toArrival, isManual, showsViolation);
    }
    double length = Math.max(axis.length(), extent.minLength());

    Map<Integer, String> labels =
        isStudentRun ? FindingText.captionsUpTo(run, run.size()) : Map.of();
    var stepHints = new WhatIfLayout.Steps(buggySteps(run, pastProof), labels);
    WhatIfLayout layout =
        new WhatIfLayout(
            axis.withLength(length),
            extent.focus(),
            targetSend,
            choice,
            /* divergence= */ NO_EVENT,
            stepHints);
    // The whole proof is numbered only if captions on the screen explain the numbers.
    boolean showsWholeProof =
        showsViolation || (run.trace().failure().isPresent() && !choice.asks());
    List<Integer> numbered = showsWholeProof ? null : pastProof; // Null selects the whole proof.
    return new WhatIfDiagram(index, new Content.WhatIf(kept, numbered, layout));
  }

  /** The position that must stay visible, and the length that the axis needs for it. */
  private record Extent(double focus, double minLength) {}

  /**
   * Puts the focus where the target would arrive, which is usually {@code toArrival} columns after
   * the present, and leaves room behind it.
   */
  private static Extent extentOfQuestion(
      double present, double sentAt, double toArrival, boolean isManual, boolean showsViolation) {
    // The columns of a long run are narrow, so the target's label needs more of them.
    double labelRoom = isManual ? 0 : Math.min(1.6, present / 6);
    // An old target reaches past the messages just sent, and past the symbol of a violation.
    boolean passesNewerMessages = isManual && sentAt + 2 < present;
    boolean passesViolation = showsViolation && sentAt < present;
    double ahead = passesNewerMessages ? toArrival + 1 : toArrival;
    double minArrowLength = passesViolation ? VIOLATION_CLEARANCE : labelRoom;
    double arrival = Math.max(present + ahead, sentAt + minArrowLength);
    double margin = isManual ? 1 : 0.5;
    return new Extent(arrival, Math.max(arrival + margin, present + 1.5 + 1.5 * labelRoom));
  }

  /** The steps of a proof that are part of the bug, and are drawn red. */
  private static Set<Integer> buggySteps(Timeline run, List<Integer> proof) {
    Predicate<Integer> isBuggy =
        Findings.mainViolation(run.trace())
            .map(violation -> ProofPoint.wrongStepFilter(violation, run))
            .orElse(_ -> true);
    return Set.copyOf(proof.stream().filter(isBuggy).toList());
  }

  /**
   * The diagram of the branch that a change leads to, or of its parent run if {@code showsParent}.
   */
  public static WhatIfDiagram outcome(
      Timeline parent,
      Timeline branch,
      WhatIfChange change,
      WhatIfOutcome outcome,
      boolean showsParent) {
    int targetSend = change.sendIn(branch);
    int divergence = FirstDifference.of(parent, branch).index();
    WhatIfEvents inBranch =
        new WhatIfEvents(branch, targetSend, divergence, outcome.branchSummary());
    WhatIfEvents inParent =
        new WhatIfEvents(
            parent,
            targetSend < divergence ? targetSend : NO_EVENT,
            divergence,
            outcome.parentSummary());
    WhatIfEvents shown = showsParent ? inParent : inBranch;
    WhatIfEvents other = showsParent ? inBranch : inParent;

    Clients clients =
        inBranch.needsClients() || inParent.needsClients() ? Clients.SHOWN : Clients.HIDDEN;
    BitSet events = new OutcomeEventSelector(shown, clients).select();
    // Both diagrams begin with the same events, unless an invariant's proof selects them.
    int sharedEnd = EventSelection.of(shown.run()).proofSteps().isPresent() ? 0 : divergence;
    events.or(new OutcomeEventSelector(other, clients).select().get(0, sharedEnd));

    shown.removeOtherInstances(events, shown.numberedEvents());
    new BallotEvents(shown.run()).withVotes(events);
    Set<Integer> numbered = Set.copyOf(shown.numberedEvents());
    Axis axis =
        shown.run().isPaxosAlone()
            ? BallotAxis.of(events, numbered, List.of(), shown.run())
            : new WhatIfColumns(shown.run(), events, numbered, /* choice= */ null).axis();
    Fate fate = showsParent ? Fate.ARRIVES : drawnFate(change, shown.summary());
    axis = axis.withLength(axis.length() + (fate == Fate.ARRIVES_LAST ? 1 : 0));
    WhatIfLayout layout =
        new WhatIfLayout(
            axis,
            /* middle= */ 0,
            shown.targetSend(),
            /* choice= */ null,
            divergentStepStart(branch, divergence),
            stepHints(shown, parent, fate));
    return new WhatIfDiagram(
        shown.lastDrawnEvent(events), new Content.WhatIf(events, shown.numberedEvents(), layout));
  }

  private static Fate drawnFate(WhatIfChange change, RunSummary summary) {
    // A summary has a caption without an event only if the target arrives after all drawn events.
    boolean arrivesLast = summary.steps().size() > summary.events().size();
    return switch (change.kind()) {
      case DROP -> Fate.LOST;
      case DELAY -> arrivesLast ? Fate.ARRIVES_LAST : Fate.LATE;
      case TWICE -> Fate.TWICE;
      default -> Fate.ARRIVES;
    };
  }

  /**
   * Labels the steps in which a leader commits. If only the parent violates a rule, the numbered
   * steps that both runs share get the parent's labels.
   */
  private static WhatIfLayout.Steps stepHints(WhatIfEvents shown, Timeline parent, Fate fate) {
    Timeline run = shown.run();
    Map<Integer, String> labels = new HashMap<>();
    boolean hidesBug = run.trace().failure().isEmpty() && parent.trace().failure().isPresent();
    for (int index : shown.numberedEvents()) {
      if (hidesBug && index < shown.divergence()) {
        labels.put(index, EventLabels.shortLabel(parent.event(index), parent));
      }
    }
    labels.values().removeIf(String::isEmpty);
    Set<Integer> commits =
        run.arrows().stream()
            .filter(shown::isCommittingAck)
            .map(Arrow::end)
            .collect(Collectors.toSet());
    RunSummary summary = shown.summary();
    return new WhatIfLayout.Steps(
        summary.buggyEvents(), labels, commits, summary.outcomeIndex(), fate);
  }

  /**
   * The events drawn in a manual run. They include all messages between peers, but not the arrival
   * of a vote after its majority is complete.
   */
  public static BitSet manualRunEvents(Timeline run) {
    BitSet events = EventSelection.of(run).forWholeRun();
    events.or(run.arrows().events(arrow -> !arrow.loopback()));
    for (Arrow reply : run.arrows()) {
      if (reply.isHeard() && !reply.rejected() && ReplyCounts.isSurplusReply(run, reply)) {
        events.clear(reply.end());
      }
    }
    return events;
  }

  /** The index of the first event of the step in which two runs diverge. */
  public static int divergentStepStart(Timeline run, int divergence) {
    return run.firstOfStep(Math.min(divergence, run.size() - 1));
  }
}
