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
import paxoslab.wire.Location;

/**
 * Describes a peer that behaved differently when it was replayed alone with the same inputs
 * (stimuli). Such a peer must have used information that didn't reach it through the simulator.
 */
final class SoloReplayViolation {
  private static final int MAX_DESCRIPTION_LENGTH = 120;

  private SoloReplayViolation() {}

  /** The violation of the rule "solo-replay". */
  static Finding finding(Trace trace, SoloDifference difference) {
    TraceIndex index = new TraceIndex(trace);
    EventText eventText = new EventText(index);
    int peer = difference.peer();
    Optional<TraceEvent> event = stimulusEvent(trace, peer, difference.stimuliReceived());
    String at =
        event
            .map(stimulus ->
                "at event %d (%s)".formatted(stimulus.id(), eventText.sentence(stimulus)))
            .orElse("before the first event");
    String text =
        "replayed alone with the same input, %s behaved differently %s: it was \"%s\", and is \"%s\""
            .formatted(
                trace.header().nodes().get(peer).name(),
                at,
                abbreviate(describeEffect(eventText, trace, peer, difference.original())),
                abbreviate(describeEffect(eventText, trace, peer, difference.replayed())));
    Location where =
        Optional.ofNullable(sourceLine(difference.original()))
            .orElse(sourceLine(difference.replayed()));
    return Finding.of(HostRules.SOLO_REPLAY, text)
        .at(event.map(TraceEvent::id).orElse(TraceEvent.NONE), peer)
        .shownBy(event.map(stimulus -> List.of(stimulus.id())).orElse(List.of()), where);
  }

  private static String abbreviate(String sentence) {
    String line = Brief.oneLine(sentence);
    return line.length() <= MAX_DESCRIPTION_LENGTH
        ? line
        : line.substring(0, MAX_DESCRIPTION_LENGTH) + "…";
  }

  /**
   * The event of the peer's stimulus number {@code count}, counting from 1; empty for 0. Only
   * stimuli that appear in the trace are counted.
   */
  private static Optional<TraceEvent> stimulusEvent(Trace trace, int peer, int count) {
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

  private static String describeEffect(
      EventText eventText, Trace trace, int peer, @Nullable Effect effect) {
    String name = trace.header().nodes().get(peer).name();
    if (effect instanceof Effect.SendRequest send) {
      return eventText.sentence(
          new TraceEvent.Send(
              TraceEvent.NONE,
              0,
              send.call(),
              peer,
              send.to(),
              send.request(),
              TraceEvent.NONE,
              send.at()));
    } else if (effect instanceof Effect.SendReply reply) {
      return name + " replies " + reply.reply();
    } else if (effect instanceof Effect.SetTimer timer) {
      return "%s waits for %d µs".formatted(name, timer.micros());
    } else if (effect instanceof Effect.StatusIs status) {
      String value = status.value() == null ? "" : " " + Brief.of(status.value());
      return "%s returns status(%d) = %s%s".formatted(name, status.seq(), status.fate(), value);
    } else if (effect instanceof Effect.MinIs min) {
      return "%s returns min() = %d".formatted(name, min.number());
    } else if (effect instanceof Effect.MaxIs max) {
      return "%s returns max() = %d".formatted(name, max.number());
    } else if (effect instanceof Effect.DiskWrite write) {
      return write.value() == null
          ? "%s deletes %s".formatted(name, write.name())
          : "%s writes %s = %s".formatted(name, write.name(), Brief.of(write.value()));
    } else if (effect instanceof Effect.DiskSync) {
      return name + " waits for its disk";
    } else if (effect instanceof Effect.Fault fault) {
      return fault.text();
    }
    return "nothing more";
  }

  private static @Nullable Location sourceLine(@Nullable Effect effect) {
    if (effect instanceof Effect.SendRequest send) {
      return send.at();
    } else if (effect instanceof Effect.SendReply reply) {
      return reply.at();
    } else if (effect instanceof Effect.Fault fault) {
      return fault.where();
    }
    return null;
  }
}
