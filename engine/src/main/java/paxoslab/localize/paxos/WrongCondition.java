package paxoslab.localize.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * Finds the condition that misled a proposer. Correct code sends the wrong request after a reply
 * was misread or miscounted, and a missing request has no line at all.
 *
 * <p>The peer is replayed alone, each time with a different condition inverted, until it behaves
 * correctly. That condition is the line to report.
 */
public final class WrongCondition {
  /** The most {@linkplain paxoslab.host.Host turns} that are tried. */
  static final int MOST_TURNS = 8;

  static final List<Class<?>> PROPOSES = List.of(PrepareArgs.class, AcceptArgs.class);

  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;
  private final PeerReplay peer;
  private final TraceEvent shows;

  /** The turn in which the violation appears, or -1. */
  private final int last;

  public WrongCondition(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
    this.peer = run.peer();
    this.shows = run.shows;
    this.last = peer.turn(shows.cause());
  }

  // ---- a wrong reply ----

  /** The last condition whose inversion makes the handler reply, or act, correctly. */
  public Optional<String> answer() {
    boolean isChoose = finding.rule().equals(Rules.CHOOSE_BELIEVED.id());
    Predicate<List<Effect>> right = isChoose ? this::knowsTheDecision : this::refuses;
    return last < 0 ? Optional.empty() : peer.search(last, last, here -> "", right);
  }

  /** True for a rejection that gives the promise as its reason; others have unrelated causes. */
  private boolean refuses(List<Effect> effects) {
    int asked = index.request(shows).map(send -> Messages.ballot(send.msg())).orElse(0);
    List<Record> replies =
        effects.stream()
            .filter(Effect.SendReply.class::isInstance)
            .map(effect -> ((Effect.SendReply) effect).reply())
            .toList();
    return !replies.isEmpty()
        && replies.stream().noneMatch(Messages::isYes)
        && replies.stream().mapToInt(WrongCondition::promised).allMatch(n -> n >= asked);
  }

  private static int promised(Record reply) {
    if (reply instanceof PrepareReply p) {
      return p.n();
    }
    return reply instanceof AcceptReply a ? a.n() : -1;
  }

  private boolean knowsTheDecision(List<Effect> effects) {
    return effects.stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.StatusIs status
                    && status.seq() == seq()
                    && status.value() != null);
  }

  // ---- an unjustified request ----

  /** The condition at which the proposer misread the promise whose value it had to adopt. */
  public Optional<String> adoption() {
    return replies(Comparator.comparing(turn -> -accepted(turn)))
        .limit(MOST_TURNS)
        .flatMap(turn -> lineOf(turn, this::proposesTheDemanded).stream())
        .findFirst();
  }

  /** Blames the condition that let the proposer count a rejection or a timeout as a vote. */
  public Optional<Finding> count() {
    if (run.shows instanceof TraceEvent.Reply) {
      return Optional.empty(); // A later promise exposed the count, and is not its effect.
    }
    // An inverted condition may try to read a missing reply, so ignore exceptions.
    Predicate<List<Effect>> right = effects -> isSilent(withoutException(effects));
    // Omitting a real vote would only make the count smaller, not correct.
    return replies(Comparator.comparing(this::isYes))
        .filter(this::isCounted)
        .limit(MOST_TURNS)
        .flatMap(turn -> lineOf(turn, right).map(line -> counted(turn, line)).stream())
        .findFirst();
  }

  /** Searches the first method of a turn, which is the one that reads the reply. */
  private Optional<String> lineOf(int turn, Predicate<List<Effect>> right) {
    return peer.search(turn, last, Effect.Located::at, right);
  }

  /** The condition that let the latest start launch another proposer for the same instance. */
  public Optional<String> rivals() {
    List<Integer> starts = starts(peer.turns() - 1);
    int latest = starts.isEmpty() ? 0 : starts.get(starts.size() - 1);
    return peer.search(
        latest, latest, Effect.Located::entry, effects -> !PeerReplay.sends(PROPOSES, effects));
  }

  /**
   * The condition that let a second start of an instance launch a second proposer; empty if the
   * wrong request is also sent without it.
   */
  public Optional<String> secondStart() {
    List<Integer> starts = starts(last);
    return starts.size() < 2
        ? Optional.empty()
        : peer.search(starts.get(starts.size() - 1), last, Effect.Located::entry, this::agrees);
  }

  /** True if the wrong request isn't sent, or no other value is sent with its ballot. */
  private boolean agrees(List<Effect> effects) {
    return isSilent(effects)
        || (shows instanceof Send send
            && send.msg() instanceof AcceptArgs wrong
            && finding.rule().equals(Rules.ONE_VALUE_PER_BALLOT.id())
            && effects.stream()
                .noneMatch(
                    effect ->
                        effect instanceof Effect.SendRequest sent
                            && sent.request() instanceof AcceptArgs accept
                            && accept.seq() == wrong.seq()
                            && accept.n() == wrong.n()
                            && !accept.v().equals(wrong.v())));
  }

  /** The turns in which the application starts the instance. */
  private List<Integer> starts(int last) {
    return IntStream.rangeClosed(0, last)
        .filter(
            turn ->
                peer.heard(turn).stimulus() instanceof Stimulus.Start start && start.seq() == seq())
        .boxed()
        .toList();
  }

  /** Reports a rejection or a timeout that was counted as a vote. The threshold may be correct. */
  private Finding counted(int turn, String line) {
    TraceEvent heard = event(turn).orElseThrow();
    String acceptor = index.name(index.request(heard).orElseThrow().to());
    String text =
        heard instanceof TraceEvent.Timeout
            ? "%s Its call to %s had timed out (event %d); in a replay with a rejection instead, it"
                + " doesn't take this step."
            : "%s It had received a rejection from %s (event %d); in a replay without that reply,"
                + " it doesn't take this step.";
    // The replay disproves the earlier guess that a vote for another request was counted.
    String wrong =
        Cause.MISCOUNTED.id().equals(finding.cause()) ? finding.symptom() : finding.text();
    return run.provedAt(line)
        .saying(text.formatted(wrong, acceptor, heard.id()))
        .withAside(" (event %d)".formatted(heard.id()))
        .lineRanAt(heard.id())
        .because(Cause.NO_COUNTED.id());
  }

  /**
   * The turns in which the proposer got replies.
   *
   * @param order puts the likeliest causes first
   */
  private Stream<Integer> replies(Comparator<Integer> order) {
    return IntStream.rangeClosed(0, last)
        .map(i -> last - i)
        .filter(turn -> asked(turn).filter(this::isOfItsPhase).isPresent())
        .boxed()
        .sorted(order);
  }

  private Optional<TraceEvent> event(int turn) {
    return index.event(peer.heard(turn).event());
  }

  /** The request whose reply or timeout began a turn. */
  private Optional<Request<?>> asked(int turn) {
    return event(turn)
        .filter(e -> e instanceof TraceEvent.DeliverReply || e instanceof TraceEvent.Timeout)
        .flatMap(index::request)
        .map(Send::msg);
  }

  private boolean isOfItsPhase(Request<?> asked) {
    return shows instanceof Send send && send.msg() instanceof AcceptArgs wrong
        ? asked instanceof PrepareArgs prepare
            && prepare.seq() == wrong.seq()
            && prepare.n() == wrong.n()
        : asked instanceof AcceptArgs accept && accept.seq() == seq();
  }

  private int seq() {
    return shows instanceof TraceEvent.Result result
        ? result.seq()
        : index.request(shows).map(send -> Messages.seq(send.msg())).orElse(TraceEvent.NONE);
  }

  private Optional<Record> reply(int turn) {
    return event(turn).flatMap(index::reply).map(TraceEvent.Reply::msg);
  }

  private int accepted(int turn) {
    return reply(turn)
        .filter(reply -> reply instanceof PrepareReply promise && promise.ok())
        .map(reply -> ((PrepareReply) reply).na())
        .orElse(TraceEvent.NONE);
  }

  private boolean isYes(int turn) {
    return reply(turn).filter(Messages::isYes).isPresent();
  }

  /**
   * True if the peer counted a rejection or a timeout as a vote: swapping one for the other makes
   * it behave correctly.
   */
  private boolean isCounted(int turn) {
    if (isYes(turn)) {
      return false;
    }
    Stimulus heard = peer.heard(turn).stimulus();
    Stimulus other;
    if (heard instanceof Stimulus.ReplyArrived refusal) {
      other = new Stimulus.NoReply(refusal.call());
    } else {
      Request<?> request = asked(turn).orElseThrow();
      Record rejection =
          request instanceof PrepareArgs prepare
              ? new PrepareReply(false, prepare.n() + 1, TraceEvent.NONE, null)
              : new AcceptReply(false, Messages.ballot(request) + 1);
      other = new Stimulus.ReplyArrived(((Stimulus.NoReply) heard).call(), rejection);
    }
    return isSilent(peer.hearing(other, turn, last));
  }

  private boolean proposesTheDemanded(List<Effect> effects) {
    AcceptArgs wrong = (AcceptArgs) ((Send) shows).msg();
    Object demanded =
        replies(Comparator.comparing(turn -> -accepted(turn)))
            .findFirst()
            .flatMap(this::reply)
            .map(reply -> reply instanceof PrepareReply promise ? promise.va() : null)
            .orElse(null);
    return effects.stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SendRequest sent
                    && sent.request() instanceof AcceptArgs accept
                    && accept.seq() == wrong.seq()
                    && accept.n() == wrong.n()
                    && accept.v().equals(demanded));
  }

  private boolean isSilent(List<Effect> effects) {
    return effects.stream().noneMatch(this::isAsWrong);
  }

  private static List<Effect> withoutException(List<Effect> effects) {
    return effects.stream()
        .filter(
            effect ->
                !(effect instanceof Effect.Fault fault
                    && fault.rule().equals(HostRules.EXCEPTION_ESCAPED.id())))
        .toList();
  }

  private boolean isAsWrong(Effect effect) {
    if (effect instanceof Effect.StatusIs status) {
      return status.seq() == seq() && status.value() != null;
    }
    if (!(effect instanceof Effect.SendRequest sent)) {
      return effect instanceof Effect.Fault;
    }
    if (sent.request() instanceof ChooseArgs choose) {
      return choose.seq() == seq();
    }
    return shows instanceof Send send && sent.request().equals(send.msg());
  }
}
