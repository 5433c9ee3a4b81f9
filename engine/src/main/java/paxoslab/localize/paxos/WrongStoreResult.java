package paxoslab.localize.paxos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.KvResult;
import paxoslab.check.store.OperationMatcher;
import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.StoreText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.history.ClientOperation;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;
import paxoslab.wire.Place;

/**
 * Finds the line that led to a store's wrong result. The line that returned the result may be
 * correct, so the client or the server is replayed alone with changes until it behaves correctly.
 */
public final class WrongStoreResult {
  private final FailedRun run;
  private final Finding finding;
  private final TraceIndex index;

  public WrongStoreResult(FailedRun run) {
    this.run = run;
    this.finding = run.finding;
    this.index = run.index;
  }

  // ---- a result that no server gave ----

  /**
   * Blames the last condition that could have kept a client retrying, or else the last line before
   * its method returned.
   */
  public Optional<Finding> byClient() {
    PeerReplay client = run.peer();
    int turn = client.turn(run.shows.cause());
    if (turn < 0) {
      return Optional.empty();
    }
    Predicate<List<Effect>> keepsRetrying =
        effects -> effects.stream().noneMatch(WrongStoreResult::isCompleteOrBroken);
    IntPredicate returns =
        most ->
            client.last(client.upTo(turn, most)).stream()
                .anyMatch(Effect.Completed.class::isInstance);
    return client
        .search(turn, turn, here -> "", keepsRetrying)
        .map(run::provedAt)
        .or(() -> Optional.ofNullable(client.lineThatChanges(turn, returns)).map(run::at));
  }

  private static boolean isCompleteOrBroken(Effect effect) {
    return effect instanceof Effect.Completed || effect instanceof Effect.Fault;
  }

  // ---- a server's unjustified DONE ----

  public Optional<Finding> unearned() {
    return finding.marks().stream()
        .flatMap(id -> index.event(id).stream())
        .filter(Reply.class::isInstance)
        .findFirst()
        .flatMap(reply -> lineOf((Reply) reply))
        .map(run::at);
  }

  /**
   * The first condition whose inversion keeps a server from replying DONE. That proves no cause,
   * because a correct duplicate check also decides wrongly if its table is wrong.
   */
  private Optional<String> lineOf(Reply reply) {
    PeerReplay server = run.replay(reply.from());
    int asked = server.turn(reply.cause());
    if (asked < 0 || !(server.heard(asked).stimulus() instanceof Stimulus.Deliver request)) {
      return Optional.empty();
    }
    int turn = server.turnBefore(reply.id());
    List<Effect> before = server.last(server.upTo(turn));
    return server.firstDecision(
        turn,
        turns -> {
          List<Effect> effects = server.last(turns);
          return ServerReplay.keepsPeerCalls(effects, before)
              && effects.stream()
                  .noneMatch(
                      effect ->
                          effect instanceof Effect.Fault
                              || (effect instanceof Effect.SendReply said
                                  && said.delivery() == request.delivery()
                                  && Messages.result(said.reply()) == KvResult.DONE));
        });
  }

  /**
   * Detects an operation that a server acknowledged although no instance chose it: the get itself,
   * or the last write that the get doesn't reflect.
   */
  public Optional<Finding> unchosen() {
    return WrongGet.of(run.finding, run.trace).flatMap(this::unchosen);
  }

  private Optional<Finding> unchosen(WrongGet get) {
    return Stream.concat(
            Stream.of(get.get()),
            get.all().stream()
                .filter(one -> !StoreChecks.isRead(one))
                .filter(one -> StoreChecks.key(one).equals(get.key()))
                .filter(one -> one.isCompleteBy(get.get().call().id()))
                .filter(one -> !get.returned().contains(StoreChecks.text(one)))
                .sorted(Comparator.comparing(one -> -one.result().id())))
        .filter(one -> !get.chosen().contains(one) && get.chosen().shows(one.call().peer()))
        .findFirst()
        .flatMap(one -> unchosen(one, get));
  }

  private Optional<Finding> unchosen(ClientOperation one, WrongGet get) {
    Reply done = StoreChecks.answer(one);
    if (done == null) {
      return Optional.empty();
    }
    Send request = index.request(done).orElseThrow();
    String server = index.name(done.from());
    String operation = index.name(request.from()) + "'s " + StoreText.request(request.msg());
    Optional<Send> alike =
        get.all().stream()
            .filter(other -> !other.call().equals(one.call()))
            .flatMap(other -> other.sends().stream().limit(1))
            .filter(send -> send.id() < finding.at() && isSameNumber(send, request))
            .min(Comparator.comparingInt(send -> Math.abs(send.id() - request.id())));
    if (alike.isPresent()) {
      Send other = alike.get();
      return Optional.of(
          other.id() < request.id() ? reused(other, request) : reused(request, other));
    }
    return Optional.of(done)
        .filter(any -> get.chosen().lacks(one))
        .flatMap(this::lineOf)
        .map(
            at ->
                explained(
                    "%s replied DONE to %s, although no reported decision contains it. Then %s"
                        .formatted(server, operation, finding.symptom()),
                    done,
                    Cause.WRITE_LEFT_OUT,
                    Place.withoutMethod(at),
                    request));
  }

  private Finding reused(Send earlier, Send later) {
    String headline =
        "%s gave %s and %s the same opId"
            .formatted(
                index.name(later.from()),
                StoreText.request(earlier.msg()),
                StoreText.request(later.msg()));
    String text = headline + ". Then " + finding.symptom();
    return explained(text, later, Cause.NUMBER_REUSED, later.at(), earlier)
        .headed(headline, index.name(later.from()) + " gave two operations the same opId");
  }

  private static boolean isSameNumber(Send one, Send other) {
    return one.from() == other.from()
        && OperationMatcher.parts(one.msg())
            .subList(0, 2)
            .equals(OperationMatcher.parts(other.msg()).subList(0, 2));
  }

  private Finding explained(
      String text, TraceEvent shows, Cause cause, @Nullable String line, TraceEvent more) {
    return finding
        .saying(text)
        .at(finding.at(), shows.peer())
        .shownBy(FailedRun.with(finding.evidence(), shows.id(), more.id()), line)
        .because(cause.id())
        .marking(List.of(shows.id(), finding.at()));
  }
}
