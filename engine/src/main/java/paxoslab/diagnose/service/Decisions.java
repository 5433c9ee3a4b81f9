package paxoslab.diagnose.service;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Result;

/** What the servers' peers learned and forgot of their instances in a run. */
record Decisions(List<TraceEvent> events, RunIndex run) {
  /** The server's first call of done for an instance whose decision its peer didn't know yet. */
  @Nullable Call doneTooEarly(Call start) {
    long learned =
        events.stream()
            .filter(event -> learnedAt(event, start.peer()) == start.seq())
            .mapToLong(TraceEvent::t)
            .min()
            .orElse(Long.MAX_VALUE);
    return TraceIndex.all(events, Call.class)
        .filter(done -> done.peer() == start.peer() && done.op().equals("done"))
        .filter(done -> done.seq() >= start.seq() && done.t() < learned)
        .findFirst()
        .orElse(null);
  }

  /** The instance whose decision a server's peer hears, tells or reports at this event; or NONE. */
  private int learnedAt(TraceEvent event, int server) {
    if (event.peer() != server) {
      return TraceEvent.NONE;
    } else if (event instanceof Result result && result.isChosen()) {
      return result.seq();
    }
    TraceEvent sent = event instanceof Deliver told ? run.request(told).orElse(null) : event;
    return sent instanceof TraceEvent.Send send && send.msg() instanceof ChooseArgs choose
        ? choose.seq()
        : TraceEvent.NONE;
  }

  /**
   * The first instance that a server can't know although it has started a later one, or -1. It
   * learns one if it starts it, or is told.
   */
  int missedBefore(Call start) {
    int server = start.peer();
    Set<Integer> known = new HashSet<>();
    int first = start.seq();
    int min = 0;
    for (TraceEvent event : events) {
      known.add(learnedAt(event, server));
      if (event instanceof Call any && any.op().equals("start") && !any.isStores()) {
        first = Math.min(first, any.seq());
        if (any.peer() == server) {
          known.add(any.seq());
        }
      } else if (event instanceof Result r && r.peer() == server && r.op().equals("min")) {
        min = r.number();
      }
    }
    return IntStream.range(Math.max(min, first), start.seq())
        .filter(seq -> !known.contains(seq))
        .findFirst()
        .orElse(-1);
  }

  /** The answer by which a server's peer had forgotten an instance. */
  @Nullable Result minAbove(int server, int seq) {
    return TraceIndex.all(events, Result.class)
        .filter(result -> result.peer() == server && result.op().equals("min"))
        .filter(result -> result.number() > seq)
        .findFirst()
        .orElse(null);
  }

  @Nullable Result first(Fate fate, int seq, Predicate<Result> which) {
    return TraceIndex.all(events, Result.class)
        .filter(result -> result.fate() == fate && result.seq() == seq)
        .filter(which)
        .findFirst()
        .orElse(null);
  }
}
