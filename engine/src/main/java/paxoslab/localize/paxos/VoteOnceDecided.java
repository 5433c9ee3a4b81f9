package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.localize.replay.PeerReplay.Question;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Messages;

/**
 * Detects an acceptor that replies differently once its peer knows the decision. Such a peer has
 * lost no state: a fresh peer shows the same bug as soon as it gets a choose, and not before.
 */
public final class VoteOnceDecided {
  /** A value that a peer learned was chosen, and the event that shows it. */
  private record Decision(int at, Object value) {}

  /**
   * Requests to send to a fresh peer, followed by a probe.
   *
   * @param says the behaviour that the experiment shows, as a verb phrase for the report
   */
  private record Experiment(List<Request<?>> before, Question question, String says) {}

  private final Finding finding;
  private final String rule;
  private final TraceEvent shows;
  private final TraceIndex index;
  private final PeerReplay peer;

  public VoteOnceDecided(FailedRun run) {
    this.finding = run.finding;
    this.rule = run.rule;
    this.shows = run.shows;
    this.index = run.index;
    this.peer = run.peer();
  }

  /** Returns the violation with this cause, if a replay confirms it. */
  public Optional<Finding> explain() {
    Request<?> asked = index.request(shows).map(TraceEvent.Send::msg).orElse(null);
    if (!(shows instanceof Reply) || asked == null || Messages.ballot(asked) < 0) {
      return Optional.empty();
    }
    Decision decision = learned(Messages.seq(asked)).orElse(null);
    Experiment experiment =
        decision == null ? null : experiment(asked, decision.value()).orElse(null);
    if (decision == null || experiment == null) {
      return Optional.empty();
    }
    ChooseArgs choose = new ChooseArgs(Messages.seq(asked), decision.value());
    List<Request<?>> withChoose = new ArrayList<>(List.of(choose));
    withChoose.addAll(experiment.before());
    if (peer.repliesAsExpected(experiment.question(), turns(experiment.before()), 0)
        || !peer.repliesAsExpected(experiment.question(), turns(withChoose), 0)) {
      return Optional.empty();
    }
    // A promise may omit an acceptance that was never stored. Then blame the accept handler's line.
    String voted = lineOfLast(withChoose);
    boolean unstored =
        rule.equals(Rules.PROMISE_HONEST.id())
            && voted != null
            && !voted.equals(lineOfLast(experiment.before()));
    return Optional.of(
        finding
            .withSteps(
                new Finding.Step(
                    decision.at(),
                    "%s learned the decision, and now %s"
                        .formatted(index.name(shows.peer()), experiment.says())))
            .followedBy(
                "%s knew the decision before that (event %d), and now %s"
                    .formatted(index.name(shows.peer()), decision.at(), experiment.says()))
            .shownBy(
                FailedRun.with(finding.evidence(), decision.at()),
                unstored ? voted : finding.where())
            .marking(FailedRun.with(finding.marks(), decision.at()))
            .withAside(" (event %d)".formatted(decision.at()))
            .because(Cause.VOTE_SWAYED.id()));
  }

  /** The first event that shows that the peer knows the decision. */
  private Optional<Decision> learned(int seq) {
    return index
        .before(shows.id(), TraceEvent.class)
        .filter(event -> event.peer() == shows.peer())
        .flatMap(event -> decision(event, seq))
        .findFirst();
  }

  private Stream<Decision> decision(TraceEvent event, int seq) {
    if (event instanceof Result status && status.seq() == seq && status.fate() == Fate.CHOSEN) {
      return Stream.ofNullable(status.value()).map(value -> new Decision(event.id(), value));
    }
    return event instanceof Reply reply
        ? index.request(reply).map(TraceEvent.Send::msg).stream()
            .filter(msg -> msg instanceof ChooseArgs choose && choose.seq() == seq)
            .map(msg -> new Decision(event.id(), ((ChooseArgs) msg).v()))
        : Stream.empty();
  }

  private Optional<Experiment> experiment(Request<?> asked, Object value) {
    int seq = Messages.seq(asked);
    int n = Messages.ballot(asked);
    if (rule.equals(Rules.PROMISE_HONEST.id())) {
      Predicate<Record> hides = reply -> reply instanceof PrepareReply p && p.ok() && p.na() < n;
      return Optional.of(
          new Experiment(
              List.of(new PrepareArgs(seq, n), new AcceptArgs(seq, n, value)),
              new Question(new PrepareArgs(seq, n + 1), hides),
              "omits its accepted proposal from its promises"));
    } else if (rule.equals(Rules.PROMISE_KEPT.id()) || rule.equals(Rules.PROMISE_RISES.id())) {
      return Optional.of(
          new Experiment(
              List.of(new PrepareArgs(seq, n + 1), new AcceptArgs(seq, n + 1, value)),
              new Question(asked, Messages::isYes),
              "replies ok to a lower ballot"));
    }
    return Optional.empty();
  }

  /** The turns of a fresh peer that gets these requests. */
  private List<IsolatedPeer.Turn> turns(List<Request<?>> requests) {
    List<IsolatedPeer.Turn> turns = peer.upTo(0);
    int delivery = PeerReplay.ALL - requests.size();
    for (Request<?> request : requests) {
      turns.add(new IsolatedPeer.Turn(0, new Stimulus.Deliver(delivery++, request)));
    }
    return turns;
  }

  /** The line at which a fresh peer replies to the last of these requests, or null. */
  private @Nullable String lineOfLast(List<Request<?>> requests) {
    return peer.last(turns(requests)).stream()
        .filter(Effect.SendReply.class::isInstance)
        .map(effect -> ((Effect.SendReply) effect).at())
        .reduce((earlier, later) -> later)
        .orElse(null);
  }
}
