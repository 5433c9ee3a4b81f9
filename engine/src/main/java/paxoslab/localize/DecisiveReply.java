package paxoslab.localize;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.api.Request;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Picks one of several replies that a {@code Law} blames for a wrong request. The messages don't
 * show which one the node acted on, so for each candidate the node is replayed without later
 * replies.
 */
final class DecisiveReply {
  private DecisiveReply() {}

  /** Returns the violation with one reply blamed: the earliest that suffices, or else the first. */
  static Finding in(FailedRun run) {
    Finding finding = run.finding;
    if (!(run.index.event(finding.at()).orElse(null) instanceof TraceEvent.Send wrong)) {
      return finding;
    }
    List<Step> replies =
        finding.steps().stream()
            .filter(step -> step.blamed() && !named(wrong.msg(), step.clue()).isEmpty())
            .toList();
    if (replies.size() < 2) {
      return finding;
    }
    PeerReplay node = run.replay(wrong.from());
    Step decisive =
        replies.stream()
            .filter(reply -> suffices(node, reply, wrong))
            .findFirst()
            .orElse(replies.get(0));
    List<Integer> later =
        replies.stream().map(Step::event).filter(id -> id > decisive.event()).toList();
    return finding
        .saying(
            finding.text(),
            finding.steps().stream()
                .filter(step -> step.equals(decisive) || !replies.contains(step))
                .toList())
        .shownBy(
            finding.evidence().stream().filter(id -> !later.contains(id)).toList(),
            finding.where());
  }

  /** True if the node sends the same wrong values though no reply arrives after this one. */
  private static boolean suffices(PeerReplay node, Step reply, TraceEvent.Send wrong) {
    int turn = node.turn(reply.event());
    int last = node.turnBefore(wrong.id());
    List<Value.Field> values = named(wrong.msg(), reply.clue());
    if (turn < 0 || last > BlamedLine.LATEST_TURN) {
      return false;
    }
    List<IsolatedPeer.Turn> turns = new ArrayList<>(node.upTo(turn));
    IntStream.rangeClosed(turn + 1, last)
        .mapToObj(node::heard)
        .filter(heard -> !(heard.stimulus() instanceof Stimulus.ReplyArrived))
        .forEach(heard -> turns.add(new IsolatedPeer.Turn(heard.nowMicros(), heard.stimulus())));
    return node.untilFault(turns).stream()
        .skip(turn)
        .flatMap(List::stream)
        .anyMatch(
            effect ->
                effect instanceof Effect.SendRequest sent
                    && named(sent.request(), reply.clue()).equals(values));
  }

  /** The fields of a request whose accessors the clue names. */
  private static List<Value.Field> named(Request<?> request, Finding.Clue clue) {
    return request instanceof LabRequest lab
        ? lab.body().fields().stream()
            .filter(field -> clue.names().contains("." + field.name() + "()"))
            .toList()
        : List.of();
  }
}
