package paxoslab.visualizer.playback;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * The answers that a server has when it hears the last of them: on these it acts.
 *
 * @param asked the request that they answer
 * @param yes those that agree, one from each server; or if the finding marks what was heard, that
 */
public record Round(TraceEvent.Send asked, List<Arrow> yes) {
  /** The one whose answer arrives at an event; empty if none does. */
  public static Optional<Round> heard(int index, Timeline timeline, List<Integer> marks) {
    boolean arrives = index >= 0 && timeline.event(index) instanceof TraceEvent.DeliverReply;
    Optional<TraceEvent.Send> asked = arrives ? timeline.matter().request(index) : Optional.empty();
    return asked.map(its -> new Round(its, yes(its, index, timeline, marks)));
  }

  /** True where a reply arrives after a majority has said yes without it. */
  public static boolean isSpare(Timeline run, int index) {
    List<Arrow> yes = heard(index, run, List.of()).map(Round::yes).orElse(List.of());
    long others = yes.stream().filter(one -> one.end() < index).count();
    return run.isIdle(index) && 2 * others > run.peerLanes().size();
  }

  /** True in Paxos for a yes whose receiver has gone on to another phase without it. */
  public static boolean isNeedless(Timeline run, Arrow reply) {
    int sent = reply.start();
    return Messages.isYes(run.carries(sent))
        && run.arrows().stream()
            .filter(a -> a.kind() == Arrow.Kind.REQUEST && a.start() > run.matter().sentAt(sent))
            .anyMatch(a -> a.from() == reply.to() && a.phase() != reply.phase());
  }

  /** The peers of Paxos that have said yes to a request, by the step in which one answers it. */
  public static List<String> agreed(int index, Timeline timeline) {
    Object asked = timeline.matter().asked(index);
    return IntStream.rangeClosed(0, timeline.lastOfStep(index))
        .filter(i -> Messages.isYes(timeline.carries(i)))
        .filter(i -> Objects.equals(asked, timeline.matter().asked(i)))
        .mapToObj(i -> timeline.laneName(timeline.lane(i)))
        .distinct()
        .sorted()
        .toList();
  }

  static List<Arrow> yes(TraceEvent.Send asked, int last, Timeline timeline, List<Integer> marks) {
    boolean marked = marks.contains(timeline.event(last).id()) && !timeline.isPaxos();
    Map<Integer, Arrow> yes = new LinkedHashMap<>();
    for (Arrow answer : timeline.arrows()) {
      if (answer.kind() == Arrow.Kind.REPLY
          && answer.to() == asked.from()
          && answer.isHeard()
          && answer.end() <= last
          && (marked
              ? marks.contains(timeline.event(answer.end()).id())
              : !answer.rejected()
                  && asked.msg().equals(timeline.matter().asked(answer.start())))) {
        yes.put(answer.from(), answer);
      }
    }
    return List.copyOf(yes.values());
  }
}
