package paxoslab.runner;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.SoloDifference;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;

/** Describes a peer that behaved differently when it was replayed alone with the same input. */
final class SoloRun {
  private static final int LONGEST = 120;

  private SoloRun() {}

  /** The violation of the rule "solo-replay". */
  static Finding finding(Trace trace, SoloDifference difference) {
    TraceIndex index = new TraceIndex(trace);
    EventText eventText = new EventText(index);
    int peer = difference.peer();
    Optional<TraceEvent> event = heard(trace, peer, difference.heard());
    String at =
        event
            .map(e -> "at event %d (%s)".formatted(e.id(), eventText.sentence(e)))
            .orElse("before the first event");
    String text =
        "replayed alone with the same input, %s behaved differently %s: it was \"%s\", and is \"%s\""
            .formatted(
                trace.header().nodes().get(peer).name(),
                at,
                brief(sentence(eventText, trace, peer, difference.was())),
                brief(sentence(eventText, trace, peer, difference.is())));
    String where = Optional.ofNullable(line(difference.was())).orElse(line(difference.is()));
    return Finding.of(HostRules.SOLO_REPLAY, text)
        .at(event.map(TraceEvent::id).orElse(TraceEvent.NONE), peer)
        .shownBy(event.map(e -> List.of(e.id())).orElse(List.of()), where);
  }

  private static String brief(String sentence) {
    String line = Brief.oneLine(sentence);
    return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
  }

  /**
   * The event of the peer's latest stimulus: a stimulus without an event follows one that has one.
   */
  private static Optional<TraceEvent> heard(Trace trace, int peer, int count) {
    return trace.events().stream()
        .filter(event -> isStimulus(event, peer))
        .skip(Math.max(0, count - 1))
        .limit(count)
        .findFirst();
  }

  static boolean isStimulus(TraceEvent event, int peer) {
    return event.peer() == peer
        && (event instanceof TraceEvent.Call
            || event instanceof TraceEvent.Deliver
            || event instanceof TraceEvent.DeliverReply
            || event instanceof TraceEvent.Timeout
            || event instanceof TraceEvent.Timer
            || event instanceof TraceEvent.Kill
            || event instanceof TraceEvent.Restart
            || (event instanceof TraceEvent.Disk disk && disk.op() == TraceEvent.DiskOp.SYNCED));
  }

  private static String sentence(
      EventText eventText, Trace trace, int peer, @Nullable Effect effect) {
    String name = trace.header().nodes().get(peer).name();
    if (effect instanceof Effect.SendRequest s) {
      return eventText.sentence(
          new TraceEvent.Send(
              TraceEvent.NONE, 0, s.call(), peer, s.to(), s.request(), TraceEvent.NONE, s.at()));
    } else if (effect instanceof Effect.SendReply r) {
      return name + " replies " + r.reply();
    } else if (effect instanceof Effect.SetTimer t) {
      return "%s waits for %d µs".formatted(name, t.micros());
    } else if (effect instanceof Effect.StatusIs s) {
      String value = s.value() == null ? "" : " " + Brief.of(s.value());
      return "%s returns status(%d) = %s%s".formatted(name, s.seq(), s.fate(), value);
    } else if (effect instanceof Effect.NumberIs n) {
      return "%s returns %s() = %d".formatted(name, n.op(), n.number());
    } else if (effect instanceof Effect.DiskWrite w) {
      return w.value() == null
          ? "%s deletes %s".formatted(name, w.name())
          : "%s writes %s = %s".formatted(name, w.name(), Brief.of(w.value()));
    } else if (effect instanceof Effect.DiskSync) {
      return name + " waits for its disk";

    } else if (effect instanceof Effect.Fault f) {
      return f.text();
    }
    return "nothing more";
  }

  private static @Nullable String line(@Nullable Effect effect) {
    if (effect instanceof Effect.SendRequest s) {
      return s.at();
    } else if (effect instanceof Effect.SendReply r) {
      return r.at();
    } else if (effect instanceof Effect.Fault f) {
      return f.where();
    }
    return null;
  }
}
