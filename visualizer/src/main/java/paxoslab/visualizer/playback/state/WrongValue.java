package paxoslab.visualizer.playback.state;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.wire.LabReply;
import paxoslab.wire.Value;

/**
 * The wrong value behind a violation in a sharded store: a replica group has a value for an object
 * (a key) that the earlier operations didn't produce. The group reveals it in a reply to a client,
 * or when it hands over a shard that lacks the last write. Events are given by id.
 *
 * @param index the event at which a server of the group reveals the value
 * @param group the number of the group that has the value
 * @param client the lane of the client that got a wrong result; -1 for none
 * @param since the index of the event from which the group has the value
 * @param lateDuplicate the duplicate handover that brought the value, if any
 * @param caption a caption such as {@code g1b hands over "1", which lacks "2"}; "" for a reply
 */
public record WrongValue(
    int index,
    int group,
    int client,
    String object,
    String value,
    int since,
    Optional<Move> lateDuplicate,
    String caption) {

  /** The wrong value behind the run's main violation; empty for other kinds of violation. */
  public static Optional<WrongValue> of(Timeline run, ShardHistory history) {
    Finding finding = Findings.mainViolation(run.trace()).orElse(null);
    TraceEvent event = finding == null ? null : run.run().event(finding.at()).orElse(null);
    // If the history already shows a write taking effect twice, that explains the wrong result.
    boolean hasRepeatedWrite = history.effects().stream().anyMatch(ShardHistory.Effect::isRepeat);
    if (event instanceof TraceEvent.Return result
        && finding != null
        && !(hasRepeatedWrite && finding.violates(LabRules.ONCE))
        && Findings.blamesResult(finding, result.id(), run)
        && result.value() instanceof Value.Text returned) {
      return run.run()
          .event(result.cause())
          .flatMap(run.run()::reply)
          .filter(reply -> history.groupOf(reply.from()) >= 0 && Replies.isOk(reply.msg()))
          // A client may return a different value than its server replied.
          .filter(reply ->
              reply.msg() instanceof LabReply labReply
                  && Records.stringFields(labReply.body()).contains(returned.text()))
          .map(reply -> fromReply(reply, result.peer(), returned.text(), run, history));
    }
    return event instanceof TraceEvent.Send send
        ? fromHandover(send, run, history)
        : Optional.empty();
  }

  private static WrongValue fromReply(
      TraceEvent.Reply reply, int client, String value, Timeline run, ShardHistory history) {
    int index = reply.id();
    int group = history.groupOf(reply.from());
    String object = history.mainObject();
    int part = history.shardOf(object);
    Optional<Move> lastMove =
        Stream.concat(history.moves().stream(), history.duplicateMoves().stream())
            .filter(move -> move.to() == group && move.shards().contains(part))
            .filter(move -> move.arrives() < index)
            .max(Comparator.comparing(Move::arrives));
    // A move is to blame if it came after the last change, and carried the wrong value.
    ShardHistory.Effect effect = history.lastEffect(object, index - 1).orElse(null);
    int contradictingWrite =
        effect == null || effect.value().equals(value) ? run.size() : effect.index();
    Optional<Move> blamed =
        lastMove.filter(
            move -> move.arrives() > contradictingWrite && value.equals(move.values().get(object)));
    int since = blamed.map(Move::arrives).orElse(index);
    Optional<Move> late = blamed.filter(history.duplicateMoves()::contains);
    return new WrongValue(index, group, client, object, value, since, late, "");
  }

  /**
   * The wrong value in a handover that lacks the last write. The handover may be a late duplicate.
   */
  private static Optional<WrongValue> fromHandover(
      TraceEvent.Send send, Timeline run, ShardHistory history) {
    int index = send.id();
    String object = history.mainObject();
    String value = history.correctValue(object, index - 1);
    // The value may include unacknowledged writes, and a swap may have moved it away.
    String written =
        history
            .lastEffect(object, index - 1)
            .map(effect -> effect.operation().written())
            .orElse("");
    Stream<Move> all = Stream.concat(history.duplicateMoves().stream(), history.moves().stream());
    Predicate<Move> lacksLastWrite =
        candidate -> !candidate.values().getOrDefault(object, written).contains(written);
    Move move =
        all.filter(candidate -> candidate.leaves() == index)
            .filter(lacksLastWrite)
            .findFirst()
            .orElse(null);
    if (move == null || history.objects().size() > 1) {
      return Optional.empty();
    }
    String staleValue = move.values().getOrDefault(object, value);
    String sender = run.laneName(send.from());
    String caption =
        "%s hands over \"%s\", which lacks \"%s\"".formatted(sender, staleValue, written);
    int since = history.lastMove(object, index - 1).map(Move::arrives).orElse(index);
    return Optional.of(
        history.duplicateMoves().contains(move)
            ? new WrongValue(index, move.to(), -1, object, value, index, Optional.of(move), caption)
            : new WrongValue(
                index, move.from(), -1, object, staleValue, since, Optional.empty(), caption));
  }
}
