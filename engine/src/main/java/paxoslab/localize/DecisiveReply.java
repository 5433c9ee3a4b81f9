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
 * Finds the reply that made a node send a wrong request, when a lab's invariant suspects several.
 * The messages don't show which one the node acted on. So for each suspect, the node is replayed
 * without any later replies, to see whether it still sends the wrong request.
 */
final class DecisiveReply {
  private DecisiveReply() {}

  /** Returns the violation with one reply blamed: the earliest that suffices, or else the first. */
  static Finding narrowBlame(FailedRun run) {
    Finding finding = run.finding;
    if (!(run.index.event(finding.at()).orElse(null) instanceof TraceEvent.Send wrongRequest)) {
      return finding;
    }
    List<Step> replies =
        finding.steps().stream()
            .filter(step ->
                step.blamed() && !fieldsNamedByClue(wrongRequest.msg(), step.clue()).isEmpty())
            .toList();
    if (replies.size() < 2) {
      return finding;
    }
    PeerReplay node = run.replay(wrongRequest.from());
    Step decisive =
        replies.stream()
            .filter(reply -> suffices(node, reply, wrongRequest))
            .findFirst()
            .orElse(replies.getFirst());
    List<Integer> laterReplies =
        replies.stream().map(Step::event).filter(id -> id > decisive.event()).toList();
    return finding
        .saying(
            finding.text(),
            finding.steps().stream()
                .filter(step -> step.equals(decisive) || !replies.contains(step))
                .toList())
        .shownBy(
            finding.evidence().stream().filter(id -> !laterReplies.contains(id)).toList(),
            finding.where());
  }

  /** True if the node sends the same wrong values though no reply arrives after this one. */
  private static boolean suffices(PeerReplay node, Step reply, TraceEvent.Send wrongRequest) {
    int turn = node.turnStartedBy(reply.event());
    int lastTurn = node.turnBefore(wrongRequest.id());
    List<Value.Field> values = fieldsNamedByClue(wrongRequest.msg(), reply.clue());
    if (turn < 0 || lastTurn > BlamedLineSearch.MAX_TURN) {
      return false;
    }
    List<IsolatedPeer.Turn> turns = new ArrayList<>(node.turnsUpTo(turn));
    IntStream.rangeClosed(turn + 1, lastTurn)
        .mapToObj(node::inputOf)
        .filter(input -> !(input.stimulus() instanceof Stimulus.ReplyArrived))
        .forEach(input -> turns.add(new IsolatedPeer.Turn(input.nowMicros(), input.stimulus())));
    return node.replayUntilFault(turns).stream()
        .skip(turn)
        .flatMap(List::stream)
        .anyMatch(effect ->
            effect instanceof Effect.SendRequest sent
                && fieldsNamedByClue(sent.request(), reply.clue()).equals(values));
  }

  /** The fields of a request whose accessors the clue names. */
  private static List<Value.Field> fieldsNamedByClue(Request<?> request, Finding.Clue clue) {
    return request instanceof LabRequest lab
        ? lab.body().fields().stream()
            .filter(field -> clue.names().contains("." + field.name() + "()"))
            .toList()
        : List.of();
  }
}
