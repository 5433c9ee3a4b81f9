package paxoslab.check.restart;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Send;

/**
 * Finds the persistence bug behind a violation in which a restarted node contradicts a message that
 * it sent before its crash. For example, an acceptor promises ballot 5, restarts, and accepts
 * ballot 3.
 *
 * <p>It works for any protocol, because it only compares the message with the node's disk writes.
 * It considers these causes in order, and {@link CrashWording} adds the first that applies to the
 * violation:
 *
 * <ol>
 *   <li>The node wrote a record before the message, but deleted it later.
 *   <li>The crash undid a write, because the node sent the message before the write was synced.
 *   <li>The node wrote nothing before the message.
 *   <li>The write survived, so it was incomplete or the node didn't read it back.
 * </ol>
 *
 * <p>A message's {@code cause()} is the id of the event that triggered it, such as a request's
 * arrival. Event ids rise with time, so comparing two ids tells which event came first. The events
 * are read only after a violation, so passing runs don't pay for this class.
 */
public final class CrashExplainer {
  private static final List<Cause> CAUSES =
      List.of(
          Cause.WRITTEN_LATE,
          Cause.UNWRITTEN,
          Cause.WRITTEN_WRONG,
          Cause.RECORD_UNREAD,
          Cause.HALF_WRITTEN,
          Cause.DELETED_EARLY);

  private final Header header;
  private final List<TraceEvent> events;
  private final RunIndex index;
  private final DiskHistory disks;

  /** Creates an explainer for a run to which later events may be added. */
  public CrashExplainer(Header header, List<TraceEvent> events, RunIndex index) {
    this.header = header;
    this.events = events;
    this.index = index;
    this.disks = new DiskHistory(events, index);
  }

  /** Returns true if a violation's cause is one of the persistence bugs. */
  public static boolean hasPersistenceCause(Finding finding) {
    return finding.hasAnyCause(CAUSES);
  }

  /**
   * Adds to a violation the crash that explains it, if there is one. It extends the text, and
   * points to the line that wrote too late or not at all.
   *
   * @param events the events up to the violation
   */
  public static Finding explain(Finding finding, Header header, List<TraceEvent> events) {
    return new CrashExplainer(header, events, new RunIndex(events)).addCause(finding);
  }

  /** As {@link #explain(Finding, Header, List)}, for this run's events so far. */
  public Finding addCause(Finding finding) {
    disks.catchUp(); // Reads the events that were added since the last call.
    return new DeletedRecordExplainer(header, events, disks)
        .explain(finding)
        .orElseGet(() -> explainByCrash(finding));
  }

  private Finding explainByCrash(Finding finding) {
    // The real processes of a store restart without their disks, so their writes explain nothing.
    if (!disks.hasRestarts() || header.isStoreOfProcesses()) {
      return finding;
    }
    return contradictedMessage(finding)
        .map(message -> explainContradiction(finding, message))
        .orElseGet(() -> new CrashMidRequest(header, events, index).explain(finding));
  }

  /** The message from before a crash that its sender now contradicts, if the evidence has one. */
  private Optional<TraceEvent> contradictedMessage(Finding finding) {
    // In Paxos the violation names the peer that lost its state, so other crashes don't matter.
    boolean isPaxos = header.lab().isEmpty();
    List<TraceEvent> messages =
        finding.evidence().stream()
            .flatMap(id -> replyOrEvent(id).stream())
            .filter(event -> event instanceof Reply || event instanceof Send)
            .filter(event -> disks.restartAfter(event).isPresent())
            .filter(event -> !isPaxos || event.peer() == finding.peer())
            .toList();
    // Prefer the latest reply, which binds its sender. Otherwise take the node's first request,
    // which shows where a ballot came from.
    return messages.stream()
        .filter(Reply.class::isInstance)
        .reduce((_, later) -> later)
        .or(() -> messages.stream().filter(send -> send.peer() == finding.peer()).findFirst());
  }

  /**
   * Returns the reply if this event is the arrival of an answered request, and otherwise the event.
   */
  private Optional<TraceEvent> replyOrEvent(int eventId) {
    return index
        .replyToDelivery(eventId)
        .map(TraceEvent.class::cast)
        .or(() -> index.event(eventId));
  }

  /**
   * Handles the special case of a Paxos instance that the peer forgot before a crash. The peer may
   * delete that instance's records, but then its {@code min()}, below which all instances are
   * forgotten, must survive instead.
   */
  private Finding explainContradiction(Finding finding, TraceEvent message) {
    ForgottenInstance forgotten =
        ForgottenInstance.find(message, events, index, disks).orElse(null);
    if (forgotten == null) {
      return explainByWrites(finding, message);
    }
    CrashWording wording =
        new CrashWording(header, disks, forgotten.minBefore(), forgotten.restart());
    Disk minWrite = forgotten.writeThatRaisedMin(disks).orElse(null);
    if (minWrite == null) {
      return forgotten.addTo(explainByWrites(finding, message), wording.nodeName());
    }
    // The write that raised min() survived, and yet min() fell after the restart.
    Finding explained =
        forgotten.addTo(wording.describeSurvivingWrite(finding, minWrite), wording.nodeName());
    return disks
        .findDeletion(
            message, disks.writesBetween(message.peer(), message.cause(), forgotten.restart()))
        .map(deletion -> wording.mentionDeletion(explained, deletion))
        .orElse(explained);
  }

  /** Decides among the four causes that the class comment lists. */
  private Finding explainByWrites(Finding finding, TraceEvent message) {
    Restart restart = disks.restartAfter(message).orElseThrow();
    CrashWording wording = new CrashWording(header, disks, message, restart);

    // A handler writes just before its reply; a proposer may have written its ballot long before.
    // NONE is below all ids, so it selects the writes since the run began.
    int searchFrom = message instanceof Reply ? message.cause() : TraceEvent.NONE;
    List<Disk> untilLastRestart =
        disks.writesBetween(message.peer(), searchFrom, disks.latestRestart(finding, restart));
    Disk deletion = disks.findDeletion(message, untilLastRestart).orElse(null);
    if (deletion != null) {
      return wording.describeEarlyDeletion(
          finding, deletion, firstLostWriteAfter(deletion, untilLastRestart));
    }

    List<Disk> allWrites = disks.writesBetween(message.peer(), TraceEvent.NONE, restart);
    List<Disk> writesSinceCause = disks.writesBetween(message.peer(), message.cause(), restart);
    // The writes of the sending task, or all since the cause if that task had written nothing.
    List<Disk> relevantWrites = disks.writesRelevantTo(message, writesSinceCause, allWrites);
    List<Disk> earlierWrites = before(message, relevantWrites);
    Disk lostWrite = firstLostWriteFor(message, relevantWrites);
    if (lostWrite != null) {
      int lastVersionId = lastLostVersionId(lostWrite, earlierWrites);
      Finding explained =
          blameReply(message, wording.describeLostWrite(finding, lostWrite, lastVersionId));
      // Point at the line that replies, because correct handlers may share the line that writes.
      return explained.blamed().isPresent() ? explained.blaming(message.at()) : explained;
    }

    if (earlierWrites.isEmpty()) {
      // For example, an accept needs no write if the ballot of its prepare was saved.
      boolean neededNoWrite = disks.continuesSavedWork(message, allWrites);
      return neededNoWrite ? finding : blameReply(message, wording.describeMissingWrite(finding));
    }

    Optional<Disk> survivingWrite =
        earlierWrites.stream()
            .filter(write -> write.op() == DiskOp.WRITE)
            .reduce((_, later) -> later);
    if (survivingWrite.isEmpty()) {
      return finding; // The node only deleted records.
    }
    Finding explained =
        blameReply(message, wording.describeSurvivingWrite(finding, survivingWrite.get()));
    boolean wroteNothingElse = relevantWrites.containsAll(before(message, writesSinceCause));
    return explained.blamed().isPresent() && wroteNothingElse
        ? wording.mentionNoFurtherWrite(explained)
        : explained;
  }

  private static List<Disk> before(TraceEvent message, List<Disk> writes) {
    return writes.stream().filter(write -> write.id() < message.id()).toList();
  }

  private @Nullable Disk firstLostWriteAfter(Disk deletion, List<Disk> writes) {
    return writes.stream()
        .filter(write -> write.id() > deletion.id() && disks.isLost(write))
        .filter(write -> write.op() == DiskOp.WRITE)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the first lost write that the message should have waited for, or null. A write after
   * the message counts only if the same task made it, because otherwise it may be unrelated.
   */
  private @Nullable Disk firstLostWriteFor(TraceEvent message, List<Disk> writes) {
    int senderTask = disks.taskOf(message.cause());
    return writes.stream()
        .filter(disks::isLost)
        .filter(write -> write.id() < message.id() || disks.taskOf(write.cause()) == senderTask)
        .findFirst()
        .orElse(null);
  }

  /** A handler may write a record twice, and only the last version matches its reply. */
  private int lastLostVersionId(Disk lostWrite, List<Disk> writes) {
    return writes.stream()
        .filter(write -> disks.isLost(write) && Objects.equals(write.name(), lostWrite.name()))
        .mapToInt(Disk::id)
        .max()
        .orElse(lostWrite.id());
  }

  /**
   * Marks the reply's step in the violation (a captioned event of its diagram) as <em>blamed</em>,
   * so that the report looks there for the faulty line. This needs a <em>clue</em> from the
   * invariant: names that the line probably contains. If the message is not a reply, or has no
   * clue, no step is blamed.
   */
  private static Finding blameReply(TraceEvent message, Finding finding) {
    Predicate<Step> isReplyWithClue =
        step ->
            message instanceof Reply
                && step.event() == message.id()
                && !step.clue().names().isEmpty();
    return finding.saying(
        finding.text(),
        finding.steps().stream().map(step -> step.blamed(isReplyWithClue.test(step))).toList());
  }
}
