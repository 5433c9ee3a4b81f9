package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    Request<?> request = index.request(violatingEvent).map(TraceEvent.Send::msg).orElse(null);
    if (!(violatingEvent instanceof Reply) || request == null || Messages.ballot(request) < 0) {
      return Optional.empty();
    }
    Decision decision = findDecision(Messages.seq(request)).orElse(null);
    Experiment experiment =
        decision == null ? null : experiment(request, decision.value()).orElse(null);
    if (decision == null || experiment == null) {
      return Optional.empty();
    }
    ChooseArgs choose = new ChooseArgs(Messages.seq(request), decision.value());
    List<Request<?>> withChoose = new ArrayList<>(List.of(choose));
    withChoose.addAll(experiment.setup());
    if (peer.replyMatches(experiment.probe(), turns(experiment.setup()), 0)
        || !peer.replyMatches(experiment.probe(), turns(withChoose), 0)) {
      return Optional.empty();
    }
    // A promise may omit an acceptance that was never stored. Then blame the accept handler's line.
    Location acceptLine = lineOfLastReply(withChoose);
    boolean unstored =
        run.isAbout(Rules.PROMISE_HONEST)
            && acceptLine != null
            && !acceptLine.equals(lineOfLastReply(experiment.setup()));
    return Optional.of(describe(decision, experiment, unstored ? acceptLine : finding.where()));
  }

  private Finding describe(Decision decision, Experiment experiment, @Nullable Location line) {
    String name = index.name(violatingEvent.peer());
    String caption = "%s learned the decision, and now %s".formatted(name, experiment.behaviour());
    String sentence =
        "%s knew the decision before that (event %d), and now %s"
            .formatted(name, decision.at(), experiment.behaviour());
    return finding
        .withSteps(new Finding.Step(decision.at(), caption))
        .followedBy(sentence)
        .shownBy(FailedRun.mergeEventIds(finding.evidence(), decision.at()), line)
        .withNote(line, "votes differently once the decision is known")
        .marking(FailedRun.mergeEventIds(finding.marks(), decision.at()))
        .withAside(" (event %d)".formatted(decision.at()))
        .because(Cause.VOTE_SWAYED);
  }

  /** The first event that shows that the peer knows the decision. */
  private Optional<Decision> findDecision(int seq) {
    return index
        .eventsBefore(violatingEvent.id(), TraceEvent.class)
        .filter(event -> event.peer() == violatingEvent.peer())
        .flatMap(event -> decision(event, seq))
        .findFirst();
  }

  private Stream<Decision> decision(TraceEvent event, int seq) {
    if (event instanceof StatusIs status && status.seq() == seq && status.isChosen()) {
      return Stream.ofNullable(status.value()).map(value -> new Decision(event.id(), value));
    }
    return event instanceof Reply reply
        ? index.request(reply).map(TraceEvent.Send::msg).stream()
            .filter(msg -> msg instanceof ChooseArgs choose && choose.seq() == seq)
            .map(msg -> new Decision(event.id(), ((ChooseArgs) msg).v()))
        : Stream.empty();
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
