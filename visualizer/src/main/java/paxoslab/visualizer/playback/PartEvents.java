package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.stream.IntStream;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.PartHistory.Move;

/** The events that a picture of parts which move shows. */
public record PartEvents(Timeline timeline, PartHistory parts) {

  /** The indexes of the events that a picture shows. */
  BitSet shown() {
    BitSet shown = new BitSet();
    for (ClientOperation one : parts.operations()) {
      shown.set(one.call());
      shown.set(one.isPending() ? one.call() : one.result());
    }
    parts.effects().forEach(effect -> shown.set(effect.index()));
    parts.waits().forEach(wait -> shown.set(wait.index()));
    Difference.of(timeline, parts).stream()
        .flatMapToInt(wrong -> IntStream.of(wrong.index(), wrong.since()))
        .forEach(shown::set);
    news().forEach(shown::set);
    for (Move move : parts.moves()) {
      shown.set(move.leaves());
      shown.set(Math.min(move.arrives(), timeline.size() - 1));
    }
    for (Finding finding : timeline.trace().findings()) {
      Evidence.of(finding, timeline)
          .numbers()
          .forEach((index, number) -> shown.set(index, shown.get(index) || number > 0));
      refusals(finding).forEach(shown::set);
    }
    return shown;
  }

  /** The indexes at which a server of a group hears news that prove the run's finding. */
  public IntStream news() {
    return Evidence.main(timeline.trace()).stream()
        .flatMap(finding -> finding.evidence().stream())
        .mapToInt(timeline::indexOf)
        .filter(i -> i >= 0 && timeline.event(i) instanceof TraceEvent.DeliverReply)
        .filter(i -> parts.groupOf(timeline.lane(i)) >= 0 && timeline.sent(i) >= 0);
  }

  /** The indexes of the groups' answers that keep a client waiting in vain. */
  public IntStream refusals(Finding finding) {
    boolean waits = finding.severity() == Severity.BOUND && parts.waits().isEmpty();
    return finding.evidence().stream()
        .mapToInt(timeline::indexOf)
        .filter(i -> waits && i >= 0)
        .filter(i -> timeline.answersClient(i) && parts.groupOf(timeline.lane(i)) >= 0);
  }
}
