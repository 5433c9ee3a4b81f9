package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.explore.LiveStep;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * The two lines of text above a manual run. In such a run of Paxos, the user acts as the network
 * and the application. Each of their steps creates a new {@link Branch}, so the last step's events
 * are those that the branch's parent lacks.
 *
 * @param heading the question about a message in flight, or else what is chosen so far
 * @param detail the result of the last step
 */
public record ManualRunCaptions(String heading, String detail) {
  /**
   * The captions at the end of a run. {@code question} asks about a message in flight; it is the
   * empty string if there is none to ask about.
   */
  public static ManualRunCaptions of(Branch run, String question) {
    if (run.parent().isEmpty()) {
      return new ManualRunCaptions(
          "You are the network: can you get two different values chosen?",
          "Let a peer propose, then decide what happens to each message.");
    }
    return new ManualRunCaptions(
        question.isEmpty() ? describeChosenValue(run.timeline()) : question, detailFor(run));
  }

  private static String describeChosenValue(Timeline run) {
    String chosen = Milestone.describeLastDecision(run).orElse(null);
    if (chosen == null) {
      return "Nothing is chosen, and no message is due";
    }
    List<String> peers = learners(run).stream().map(run::laneName).toList();
    String verb = peers.size() > 1 ? " know it" : " knows it";
    if (allPeersHaveLearned(run)) {
      return chosen + ", and all peers" + verb;
    }
    return chosen
        + (peers.isEmpty() ? ", but no peer" : ", and " + Phrases.joinWithAnd(peers))
        + verb;
  }

  private static String detailFor(Branch run) {
    Branch parent = run.parent().orElseThrow();
    if (allPeersHaveLearned(run.timeline()) && !allPeersHaveLearned(parent.timeline())) {
      return whyNoSecondValue(run.timeline())
          .map("No second value: "::concat)
          .orElse("Next, let a second peer propose before the first one has finished.");
    }
    boolean interruptsBallot =
        lastStepProposes(run)
            && parent.optionsAt(parent.lastStep()).waiting().stream()
                .anyMatch(InFlightMessage::isUrgent);
    String hint =
        interruptsBallot ? " The older messages wait, until you let their proposer continue." : "";
    return describeDecisionOrAdoption(run)
        .orElseGet(() -> "Last step: " + describeOrdinaryStep(run) + hint);
  }

  /**
   * Explains why a rival proposer didn't get its value chosen: it adopted another, or was outbid.
   */
  private static Optional<String> whyNoSecondValue(Timeline run) {
    Optional<Proposal> adoption = Proposal.firstAdoption(run, /* from= */ 0);
    if (adoption.isPresent()) {
      return Optional.of(adoption.get().describe() + ".");
    }
    return run.peerLanes().stream()
        .flatMap(peer -> BallotProgress.last(run, peer).stream())
        .filter(BallotProgress::isOutbid)
        .findFirst()
        .map(ballot -> run.laneName(ballot.proposer()))
        .map("a majority promised a higher ballot than %s's."::formatted);
  }

  /** Describes the last step, if a value is chosen or adopted in it. */
  public static Optional<String> describeDecisionOrAdoption(Branch run) {
    return decisionInLastStep(run)
        .map(Milestone::detailedSentence)
        .or(() ->
            Proposal.firstAdoption(run.timeline(), firstNewEvent(run)).map(Proposal::describe))
        .map(sentence -> sentence + ".");
  }

  public static Optional<Milestone> decisionInLastStep(Branch run) {
    return Milestone.decisions(run.timeline(), /* defaultInstance= */ 0).stream()
        .filter(decision -> decision.index() >= firstNewEvent(run))
        .findFirst();
  }

  /** The index of the first event of the user's last step. */
  private static int firstNewEvent(Branch run) {
    return run.parent().map(parent -> parent.timeline().size()).orElse(0);
  }

  /** True once all peers have learned the value of instance 0. */
  public static boolean allPeersHaveLearned(Timeline run) {
    return learners(run).size() == run.peerLanes().size();
  }

  /** The peers that have learned the value of instance 0. */
  private static List<Integer> learners(Timeline run) {
    BitSet results =
        run.where(e -> e instanceof StatusIs result && result.isChosen() && result.seq() == 0);
    return results.stream().map(run::lane).distinct().sorted().boxed().toList();
  }

  /** The result of the last step, in a sentence or two; the run must have a step. */
  public static String lastStepResult(Branch run) {
    return describeDecisionOrAdoption(run).orElseGet(() -> describeOrdinaryStep(run));
  }

  /**
   * Describes the last step by the first message that it triggers, or else by the user's action.
   */
  private static String describeOrdinaryStep(Branch run) {
    Timeline timeline = run.timeline();
    int first = firstNewEvent(run);
    WhatIfChange change = Objects.requireNonNull(run.change());
    int lastRequestSend = timeline.where(e -> e instanceof Send).length() - 1;
    boolean sendsNoRequest = lastRequestSend < first;
    long arrivals =
        IntStream.range(first, timeline.size())
            .filter(i -> timeline.arrows().ending(i).anyMatch(arrow -> !arrow.loopback()))
            .count();
    // With several deliveries, describing only the first would mislead.
    if (change.kind() == WhatIfChange.Kind.DELIVER && arrivals > 1 && sendsNoRequest) {
      return arrivals + " messages have arrived.";
    }
    if (sendsNoRequest
        && lastStepProposes(run)
        && learners(timeline).contains(timeline.lane(first))) {
      return change.spoken() + ", but knows the decision, and sends nothing.";
    }
    // A buggy proposer may send accept without a majority.
    String acceptVerb =
        run.trace().findings().isEmpty() ? "has a majority of promises, so it sends" : "sends";
    for (int i = first; i < timeline.size(); i++) {
      boolean isUsersCall = timeline.event(first) instanceof Call;
      if (timeline.carries(i) != null && !isUsersCall) {
        return describeEvent(timeline, i, acceptVerb) + ".";
      }
    }
    return describeUserAction(change, timeline, first);
  }

  private static String describeUserAction(WhatIfChange change, Timeline run, int firstEvent) {
    String text = change.spoken() + " " + change.fate();
    if (run.arrows()
        .ending(firstEvent)
        .anyMatch(reply -> reply.isHeard() && ReplyCounts.isSurplusReply(run, reply))) {
      text += ", but a majority has replied already";
    }
    if (change.kind() == WhatIfChange.Kind.DELAY) {
      text += ", and waits. Tab asks about it again";
    }
    return Wording.asHeadline(text).strip() + ".";
  }

  /** True if the last step is a call of start for instance 0. */
  private static boolean lastStepProposes(Branch run) {
    int first = firstNewEvent(run);
    Timeline timeline = run.timeline();
    return first < timeline.size()
        && timeline.event(first) instanceof TraceEvent.Start start
        && start.seq() == 0;
  }

  /**
   * Describes a Paxos event without a full stop, as in {@code p0 sends prepare 3}. It names no
   * receiver for a request, because requests are broadcast.
   */
  static String describeEvent(Timeline run, int index) {
    return describeEvent(run, index, "sends");
  }

  private static String describeEvent(Timeline run, int index, String acceptVerb) {
    String peer = run.laneName(run.lane(index));
    TraceEvent event = run.event(index);
    // For a reply, this is the request that it answers.
    if (run.carries(index) != null
        && run.matter().requestMessage(index) instanceof Record request) {
      MessageLabel label = MessageLabel.of(request, run);
      int instance = Acceptors.of(run).instance(index);
      String inInstance = instance > 0 ? " in instance " + instance : "";
      if (label.kind() == MessageLabel.Kind.DECISION) {
        String verb =
            event instanceof TraceEvent.Reply reply
                ? " hears from " + run.laneName(reply.to())
                : " announces";
        return peer + verb + " that " + label.value() + " is chosen" + inInstance;
      } else if (event instanceof Send) {
        String verb = label.kind() == MessageLabel.Kind.ACCEPT ? acceptVerb : "sends";
        return peer + " " + verb + " " + label.text() + inInstance;
      }
    }
    return new Captions(run).clause(index);
  }

  /** Describes a step as a lecturer would, rather than as a method call. */
  static String describeAloud(LiveStep step) {
    boolean startsInstanceZero = step.equals(LiveStep.start(step.peer(), 0, step.value()));
    return startsInstanceZero
        ? "p%d proposes \"%s\"".formatted(step.peer(), step.value())
        : step.description();
  }
}
