package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.selection.EventSelection;

/**
 * Selects the events for the diagram that asks the user what happens to one message, the
 * <em>target</em>. It shows the last steps before the question, or the numbered events if there are
 * any.
 */
final class QuestionEventSelector {
  /** The number of steps drawn before the question. */
  private static final int RECENT_STEPS = 7;

  /** A run with at most this many steps is drawn whole, as in its lecture. */
  private static final int MAX_STEPS_OF_WHOLE_RUN = 2 * RECENT_STEPS;

  private final WhatIfEvents events;
  private final Timeline run;

  /** The index of the event that sends the target, or -1 if there is no target. */
  private final int targetSend;

  /** The indexes of the past events that are part of the proof of the run's violation. */
  private final List<Integer> numbered;

  QuestionEventSelector(Timeline run, int targetSend, List<Integer> numbered) {
    this.events = new WhatIfEvents(run, targetSend, run.size(), RunSummary.NONE);
    this.run = run;
    this.targetSend = targetSend;
    this.numbered = numbered;
  }

  /**
   * Returns the indexes of the events to draw for a question after {@code lastEvent}. The caller
   * must cut off the later ones.
   */
  BitSet select(int lastEvent) {
    BitSet kept = numbered.isEmpty() ? selectRecentSteps(lastEvent) : selectProof();
    // A server's messages to itself, and other losses, would distract from the question.
    kept.andNot(run.arrows().events(Arrow::loopback));
    removeOtherLosses(kept, lastEvent);
    events.addRequestOfReply(kept, targetSend);
    events.addMessages(
        kept,
        arrow -> arrow.isHeard() && arrow.end() <= lastEvent && events.isInTargetsRound(arrow));
    events.addElectionTimeouts(kept);
    if (targetSend >= 0 && !run.isPaxos()) {
      // If the target replies to a client, show the majority that preceded it.
      BitSet causes = EventSelection.of(run).withCausesAndReplies(List.of(targetSend));
      causes.stream().filter(i -> i >= events.startOfTargetsExchange()).forEach(kept::set);
    }
    removeRejectionsOfHiddenRequests(kept);
    events.addClientOperations(kept, /* firstCause= */ run.size());
    numbered.forEach(kept::set);
    events.removeOtherInstances(kept, numbered);

    boolean showsClients =
        events.needsClients() || numbered.stream().anyMatch(i -> run.isClient(run.lane(i)));
    return showsClients ? kept : EventSelection.of(run).withoutClients(kept, numbered);
  }

  private BitSet selectRecentSteps(int lastEvent) {
    BitSet kept = events.relevantUpTo(lastEvent);
    if (targetSend >= 0 && events.startOfLastSteps(kept, MAX_STEPS_OF_WHOLE_RUN) != 0) {
      int start = events.startOfLastSteps(kept, RECENT_STEPS);
      kept.clear(0, Math.min(start, events.startOfTargetsExchange()));
    }
    return kept;
  }

  private BitSet selectProof() {
    BitSet kept = EventSelection.of(run).minimalFor(numbered);
    events.addMessages(kept, events::isTarget);
    if (!run.isPaxos()) {
      BitSet causes = EventSelection.of(run).focusedOn(Evidence.of(run).events());
      kept.or(EventSelection.of(run).proofSteps().orElse(causes));
    }
    return kept;
  }

  /**
   * Removes the lost messages, but for the target and, unless a proof is shown, the rest of its
   * broadcast. Without its loss, a message would seem to be still in flight.
   */
  private void removeOtherLosses(BitSet kept, int lastEvent) {
    for (Arrow arrow : run.arrows()) {
      if (!arrow.isLost() || arrow.end() < 0 || arrow.end() > lastEvent || events.isTarget(arrow)) {
        continue;
      }
      boolean stays = numbered.isEmpty() && events.isInTargetsStep(arrow.start());
      kept.set(arrow.end(), stays);
      // The send of a Paxos message has no arrow by itself, but may hold a vote.
      if (!run.isPaxosAlone()) {
        kept.set(arrow.start(), stays);
      }
    }
  }

  private void removeRejectionsOfHiddenRequests(BitSet kept) {
    for (Arrow reply : run.arrows()) {
      if (reply.rejected() && reply.start() < events.startOfTargetsExchange()) {
        int requestSend = Math.max(0, run.matter().requestIndex(reply.start()));
        if (!kept.get(requestSend)) {
          kept.clear(run.firstOfStep(reply.start()), reply.start() + 1);
        }
      }
    }
  }
}
