package paxoslab.check.restart;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;

/**
 * Attributes a violation to a crash that interrupted a handler after a disk write and before its
 * reply. If the handler needed a further write, the restarted peer has half of an update. {@link
 * CrashExplainer} tries this when the peer contradicts no earlier message.
 */
record CrashMidRequest(Header header, List<TraceEvent> events, RunIndex index) {
  /** Adds such a crash to a violation about a reply that the peer sent after its restart. */
  Finding explain(Finding finding) {
    return index
        .event(finding.at())
        .filter(Reply.class::isInstance)
        .flatMap(index::request)
        .flatMap(this::interruptedWrite)
        .map(write -> withCrash(finding, write))
        .orElse(finding);
  }

  /**
   * The last write that survived the crash, by a handler that never replied and was handling the
   * same instance as this request.
   */
  private Optional<Disk> interruptedWrite(Send request) {
    int peer = request.to();
    @Nullable Restart restart =
        RunIndex.eventsOfType(events, Restart.class)
            .filter(event -> event.peer() == peer && !event.memory())
            .reduce((_, later) -> later)
            .orElse(null);
    if (restart == null || Messages.isOfStore(request.msg())) {
      return Optional.empty();
    }
    // The cause of a reply is its request's arrival, and the cause of a loss is the lost write.
    Set<Integer> answeredOrLost = new HashSet<>();
    for (TraceEvent event : events) {
      if (event instanceof Reply || (event instanceof Disk disk && disk.op() == DiskOp.LOST)) {
        answeredOrLost.add(event.cause());
      }
    }
    return RunIndex.eventsOfType(events, Disk.class)
        .filter(
            disk -> disk.peer() == peer && disk.id() < restart.id() && disk.op() == DiskOp.WRITE)
        .filter(write ->
            !answeredOrLost.contains(write.cause()) && !answeredOrLost.contains(write.id()))
        .filter(write ->
            requestOf(write)
                .filter(handled -> !(handled.msg() instanceof SeqArgs))
                .filter(handled -> Messages.seq(handled.msg()) == Messages.seq(request.msg()))
                .isPresent())
        .max(Comparator.comparingInt(Disk::id));
  }

  private Optional<Send> requestOf(Disk write) {
    return index.event(write.cause()).filter(Deliver.class::isInstance).flatMap(index::request);
  }

  private Finding withCrash(Finding finding, Disk write) {
    Send request = requestOf(write).orElseThrow();
    int ballot = Messages.ballot(request.msg());
    String peerName = header.nodes().get(write.peer()).name();
    String text =
        "%s had crashed while it handled %s%s, after it wrote %s = %s"
            .formatted(
                peerName,
                Messages.name(request.msg()).replace("Args", "").toLowerCase(Locale.ROOT),
                ballot < 0 ? "" : " " + ballot,
                write.name(),
                Brief.parts(write.value()));
    int crashId =
        RunIndex.eventsOfType(events, Kill.class)
            .filter(kill -> kill.peer() == write.peer() && kill.id() > write.id())
            .mapToInt(Kill::id)
            .findFirst()
            .orElse(write.id());
    Finding halfWritten = finding.because(Cause.HALF_WRITTEN);

    List<Step> steps =
        List.of(
            new Step(
                write.id(),
                "%s wrote %s = %s".formatted(peerName, write.name(), Brief.parts(write.value()))),
            new Step(crashId, peerName + " crashed before it had replied"));
    return CrashWording.extend(
        halfWritten, text, steps, write.at(), request.id(), write.id(), crashId);
  }
}
