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
 * A group's wrong value for an object at a violation, which differs from the value that the earlier
 * operations produced.
 *
 * @param index the event at which a server of the group reveals the value
 * @param group the number of the group that has the value
 * @param client the lane of the client that got a wrong result; -1 for none
 * @param since the index of the event from which the group has the value
 * @param late the duplicate handover that brought the value, if any
 * @param caption a caption such as {@code g1b hands over "1", which lacks "2"}; "" for a reply
 */
public record WrongValue(
    int index,
    int group,
    int client,
    String object,
    String value,
    int since,
    Optional<Move> late,
    String caption) {

  /** The wrong value behind the run's main violation; empty for other kinds of violation. */
  public static Optional<WrongValue> of(Timeline run, ShardHistory parts) {
    Finding finding = Findings.main(run.trace()).orElse(null);
    TraceEvent event = finding == null ? null : run.run().event(finding.at()).orElse(null);
    // A second effect explains a wrong result, but within one group no reply shows it.
    boolean twice = parts.effects().stream().anyMatch(ShardHistory.Effect::again);
    if (event instanceof TraceEvent.Result result
        && finding != null
        && !(twice && finding.rule().equals(LabRules.ONCE.id()))
        && Findings.blamesResult(finding, run.indexOf(result.id()), run)
        && result.value() instanceof Value.Text answer) {
      return run.run()
          .event(result.cause())
          .flatMap(run.run()::reply)
          .filter(reply -> parts.groupOf(reply.from()) >= 0 && Replies.isOk(reply.msg()))
          // A client may return a different value than its server replied.
          .filter(
              reply ->
                  reply.msg() instanceof LabReply said
                      && Records.texts(said.body()).contains(answer.text()))
          .map(reply -> fromReply(reply, result.peer(), answer.text(), run, parts));
    }
    return event instanceof TraceEvent.Send send
        ? fromHandover(send, run, parts)
        : Optional.empty();
  }

  private static WrongValue fromReply(
      TraceEvent.Reply reply, int client, String value, Timeline run, ShardHistory parts) {
    int index = run.indexOf(reply.id());
    int group = parts.groupOf(reply.from());
    String object = parts.object();
    int part = parts.part(object);
    Optional<Move> last =
        Stream.concat(parts.moves().stream(), parts.duplicateMoves().stream())
            .filter(move -> move.to() == group && move.parts().contains(part))
            .filter(move -> move.arrives() < index)
            .max(Comparator.comparing(Move::arrives));
    // A move is to blame if it came after the last change, and carried the wrong value.
    ShardHistory.Effect effect = parts.latest(object, index - 1).orElse(null);
    int differs = effect == null || effect.value().equals(value) ? run.size() : effect.index();
    Optional<Move> blamed =
        last.filter(move -> move.arrives() > differs && value.equals(move.values().get(object)));
    int since = blamed.map(Move::arrives).orElse(index);
    Optional<Move> late = blamed.filter(parts.duplicateMoves()::contains);
    return new WrongValue(index, group, client, object, value, since, late, "");
  }

  /** A server may hand over an older value, also once another one has handed over the latest. */
  private static Optional<WrongValue> fromHandover(
      TraceEvent.Send send, Timeline run, ShardHistory parts) {
    int index = run.indexOf(send.id());
    String object = parts.object();
    String value = parts.value(object, index - 1);
    // The value may include unacknowledged writes, and a swap may have moved it away.
    String written = parts.latest(object, index - 1).map(e -> e.operation().written()).orElse("");
    Stream<Move> all = Stream.concat(parts.duplicateMoves().stream(), parts.moves().stream());
    Predicate<Move> differs = its -> !its.values().getOrDefault(object, written).contains(written);
    Move move = all.filter(its -> its.leaves() == index).filter(differs).findFirst().orElse(null);
    if (move == null || parts.objects().size() > 1) {
      return Optional.empty();
    }
    String old = move.values().getOrDefault(object, value);
    String who = run.laneName(send.from());
    String words = "%s hands over \"%s\", which lacks \"%s\"".formatted(who, old, written);
    int since = parts.arrived(object, index - 1).map(Move::arrives).orElse(index);
    return Optional.of(
        parts.duplicateMoves().contains(move)
            ? new WrongValue(index, move.to(), -1, object, value, index, Optional.of(move), words)
            : new WrongValue(index, move.from(), -1, object, old, since, Optional.empty(), words));
  }
}
