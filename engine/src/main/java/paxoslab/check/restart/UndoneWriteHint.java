package paxoslab.check.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.LabReply;

/**
 * Finds a crash that may explain a wrong result or a stall for which no cause is known. Most
 * crashes are harmless, so it considers only those that undid a write that the node had
 * acknowledged, or half of an update. Even such a crash doesn't prove a bug, so the violation gains
 * a sentence but keeps its source line and cause.
 */
public final class UndoneWriteHint {
  private final Header header;
  private final List<TraceEvent> events;
  private final RunIndex index;
  private final DiskHistory disks;

  private record Clue(String sentence, List<TraceEvent> evidence) {}

  private UndoneWriteHint(Header header, List<TraceEvent> events) {
    this.header = header;
    this.events = events;
    this.index = new RunIndex(events);
    this.disks = new DiskHistory(events, index);
    disks.catchUp();
  }

  /** Adds the latest such crash of a finished run to its violation, if there is one. */
  public static Finding addTo(Finding finding, Header header, List<TraceEvent> events) {
    boolean isUnexplained =
        finding.kind() == Finding.Kind.PROGRESS
            ? !CrashExplainer.hasPersistenceCause(finding)
            : isUnexplainedResult(finding);
    boolean isSymptom =
        !finding.isDeclared() && finding.severity() != Severity.ADVICE && isUnexplained;
    // In a replica group, the disk is written by the consensus code of another lab.
    if (!isSymptom || !header.groups().isEmpty()) {
      return finding;
    }
    return new UndoneWriteHint(header, events)
        .findClue(finding)
        .map(clue -> withClue(finding, clue))
        .orElse(finding);
  }

  private static boolean isUnexplainedResult(Finding finding) {
    return finding.cause() == null
        && (finding.kind() == Finding.Kind.WRONG_ANSWER || finding.kind() == Finding.Kind.REPEATED);
  }

  private Optional<Clue> findClue(Finding finding) {
    List<Disk> latestFirst = new ArrayList<>();
    for (TraceEvent event : events) {
      if (event instanceof Disk write && write.op() == DiskOp.WRITE && disks.isLost(write)) {
        latestFirst.add(0, write);
      }
    }
    Optional<Clue> clue =
        latestFirst.stream().flatMap(write -> acknowledgedWriteClue(write).stream()).findFirst();
    // Don't show a torn update with a stall. Correct code has torn updates too, and shrinking can't
    // remove irrelevant crashes from a stalled run.
    return clue.isPresent() || finding.kind() == Finding.Kind.PROGRESS
        ? clue
        : latestFirst.stream().flatMap(write -> tornUpdateClue(write).stream()).findFirst();
  }

  /** Applies if the handler that made this lost write then replied ok, and the reply arrived. */
  private Optional<Clue> acknowledgedWriteClue(Disk lost) {
    Reply reply = index.replyToDelivery(disks.taskOf(lost.cause())).orElse(null);
    if (reply == null
        || reply.id() < lost.id()
        || !hasArrived(reply)
        || !(reply.msg() instanceof LabReply labReply && labReply.isOk())) {
      return Optional.empty();
    }
    Kill crash = crashAfter(lost);
    String sentence =
        "%s had replied ok before its write of \"%s\" was synced, and its crash at event %d undid that write"
            .formatted(name(lost), lost.name(), crash.id());
    return Optional.of(new Clue(sentence, List.of(lost, reply, crash)));
  }

  /**
   * Applies if the node had just written another record in the same step, and that one survived.
   */
  private Optional<Clue> tornUpdateClue(Disk lost) {
    Disk kept =
        index
            .eventsBefore(lost.id(), Disk.class)
            .filter(write -> write.op() == DiskOp.WRITE && write.peer() == lost.peer())
            .reduce((_, later) -> later)
            .orElse(null);
    if (kept == null
        || disks.isLost(kept)
        || kept.cause() != lost.cause()
        || Objects.equals(kept.name(), lost.name())) {
      return Optional.empty();
    }
    Kill crash = crashAfter(lost);
    String sentence =
        "%s had written \"%s\" and then \"%s\" in one step, and only the first survived its crash at event %d"
            .formatted(name(lost), kept.name(), lost.name(), crash.id());
    return Optional.of(new Clue(sentence, List.of(kept, lost, crash)));
  }

  private boolean hasArrived(Reply reply) {
    return index.request(reply).stream()
        .flatMap(request -> index.eventsOfRequest(request, TraceEvent.DeliverReply.class))
        .anyMatch(arrival -> arrival.send() == reply.id());
  }

  private Kill crashAfter(Disk lost) {
    return RunIndex.eventsOfType(events, Kill.class)
        .filter(crash -> crash.peer() == lost.peer() && crash.id() > lost.id())
        .findFirst()
        .orElseThrow();
  }

  private String name(TraceEvent event) {
    return header.nodes().get(event.peer()).name();
  }

  private static Finding withClue(Finding finding, Clue clue) {
    return finding
        .followedBy(clue.sentence())
        .alsoShownBy(clue.evidence().stream().map(TraceEvent::id));
  }
}
