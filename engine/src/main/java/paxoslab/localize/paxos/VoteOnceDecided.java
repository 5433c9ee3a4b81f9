package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.localize.replay.PeerReplay.ReplyProbe;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Detects an acceptor that stops following the rules once its peer knows the decision. That looks
 * like lost state, but isn't. The proof sends the same requests to two fresh peers, one of which
 * first gets a choose message with the decision. Only that one replies wrongly.
 */
public final class VoteOnceDecided {
  /** A value that a peer learned was chosen, and the event that shows it. */
  private record Decision(int at, Object value) {}

  /**
   * Requests to send to a fresh peer, followed by a probe.
   *
   * @param behaviour the behaviour that the experiment shows, as a verb phrase for the report
   */
  private record Experiment(List<Request<?>> setup, ReplyProbe probe, String behaviour) {}

  /** The result of an experiment that has confirmed this cause. */
  private record Proof(int decidedAt, String behaviour, @Nullable Location line) {}

  private final Finding finding;
  private final FailedRun run;
  private final TraceEvent violatingEvent;
  private final TraceIndex index;
  private final PeerReplay peer;

  public VoteOnceDecided(FailedRun run) {
    this.finding = run.finding;
    this.run = run;
    this.violatingEvent = run.violatingEvent;
    this.index = run.index;
    this.peer = run.blamedNodeReplay();
  }

  /** Returns the violation with this cause, if a replay confirms it. */
  public Optional<Finding> explain() {
    return index
        .request(violatingEvent)
        .map(TraceEvent.Send::msg)
        .filter(request -> violatingEvent instanceof Reply && Messages.ballot(request) >= 0)
        .flatMap(this::prove)
        .map(
            proof -> withEvidence(withSentences(finding, proof), proof).because(Cause.VOTE_SWAYED));
  }

  /** Tests whether the decision changes a fresh peer's vote on this request. */
  private Optional<Proof> prove(Request<?> request) {
    Decision decision = findDecision(Messages.seq(request)).orElse(null);
    Experiment experiment =
        decision == null ? null : experiment(request, decision.value()).orElse(null);
    if (decision == null || experiment == null) {
      return Optional.empty();
    }
    List<Request<?>> undecided = experiment.setup();
    List<Request<?>> decided = new ArrayList<>(undecided);
    decided.addFirst(new ChooseArgs(Messages.seq(request), decision.value()));
    if (repliesWrongly(undecided, experiment.probe())
        || !repliesWrongly(decided, experiment.probe())) {
      return Optional.empty();
    }
    return Optional.of(
        new Proof(decision.at(), experiment.behaviour(), blamedLine(undecided, decided)));
  }

  private boolean repliesWrongly(List<Request<?>> setup, ReplyProbe probe) {
    return peer.replyMatches(probe, turns(setup), 0);
  }

  /**
   * A promise may omit an acceptance that was never stored. Then blame the accept handler's line.
   */
  private @Nullable Location blamedLine(List<Request<?>> undecided, List<Request<?>> decided) {
    Location acceptLine = lineOfLastReply(decided);
    boolean isUnstored =
        run.isAbout(Rules.PROMISE_HONEST)
            && acceptLine != null
            && !acceptLine.equals(lineOfLastReply(undecided));
    return isUnstored ? acceptLine : finding.where();
  }

  /** Adds the decision to the violation's steps and text. */
  private Finding withSentences(Finding violation, Proof proof) {
    String name = index.name(violatingEvent.peer());
    String caption = "%s learned the decision, and now %s".formatted(name, proof.behaviour());
    String eventReference = " (event %d)".formatted(proof.decidedAt());
    String sentence =
        "%s knew the decision before that%s, and now %s"
            .formatted(name, eventReference, proof.behaviour());
    return violation
        .withSteps(new Finding.Step(proof.decidedAt(), caption))
        .followedBy(sentence)
        .withAside(eventReference);
  }

  /** Points the violation at the decision's event and at the blamed line. */
  private static Finding withEvidence(Finding violation, Proof proof) {
    return violation
        .shownBy(FailedRun.mergeEventIds(violation.evidence(), proof.decidedAt()), proof.line())
        .marking(FailedRun.mergeEventIds(violation.marks(), proof.decidedAt()))
        .withNote(proof.line(), "votes differently once the decision is known");
  }

  /** The first event that shows that the peer knows the decision. */
  private Optional<Decision> findDecision(int seq) {
    return index
        .eventsBefore(violatingEvent.id(), TraceEvent.class)
        .filter(event -> event.peer() == violatingEvent.peer())
        .flatMap(event -> decisionShownBy(event, seq).stream())
        .findFirst();
  }

  private Optional<Decision> decisionShownBy(TraceEvent event, int seq) {
    if (event instanceof StatusIs status && status.seq() == seq && status.isChosen()) {
      return Optional.ofNullable(status.value()).map(value -> new Decision(event.id(), value));
    } else if (event instanceof Reply reply
        && index.request(reply).map(TraceEvent.Send::msg).orElse(null) instanceof ChooseArgs choose
        && choose.seq() == seq) {
      return Optional.of(new Decision(event.id(), choose.v()));
    }
    return Optional.empty();
  }

  private Optional<Experiment> experiment(Request<?> request, Object value) {
    int seq = Messages.seq(request);
    int n = Messages.ballot(request);
    if (run.isAbout(Rules.PROMISE_HONEST)) {
      Predicate<Record> omitsAcceptance =
          reply -> reply instanceof PrepareReply p && p.ok() && p.na() < n;
      return Optional.of(
          new Experiment(
              List.of(new PrepareArgs(seq, n), new AcceptArgs(seq, n, value)),
              new ReplyProbe(new PrepareArgs(seq, n + 1), omitsAcceptance),
              "omits its accepted proposal from its promises"));
    } else if (run.isAbout(Rules.PROMISE_KEPT) || run.isAbout(Rules.PROMISE_RISES)) {
      return Optional.of(
          new Experiment(
              List.of(new PrepareArgs(seq, n + 1), new AcceptArgs(seq, n + 1, value)),
              new ReplyProbe(request, Messages::isYes),
              "replies ok to a lower ballot"));
    }
    return Optional.empty();
  }

  /** The turns of a fresh peer that gets these requests. */
  private List<IsolatedPeer.Turn> turns(List<Request<?>> requests) {
    List<IsolatedPeer.Turn> turns = peer.turnsUpTo(0);
    int delivery = PeerReplay.PROBE_DELIVERY_ID - requests.size();
    for (Request<?> request : requests) {
      turns.add(new IsolatedPeer.Turn(0, new Stimulus.Deliver(delivery++, request)));
    }
    return turns;
  }

  /** The line at which a fresh peer replies to the last of these requests, or null. */
  private @Nullable Location lineOfLastReply(List<Request<?>> requests) {
    return peer.lastTurnEffects(turns(requests)).stream()
        .filter(Effect.SendReply.class::isInstance)
        .map(effect -> ((Effect.SendReply) effect).at())
        .reduce((_, later) -> later)
        .orElse(null);
  }
}
