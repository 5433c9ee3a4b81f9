package paxoslab.check.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;

/**
 * Adds to a violation the sentences, diagram steps and source line for a cause that {@link
 * CrashExplainer} has found. There is one method for each cause. A {@link Step} consists of an
 * event's id, a caption, and optionally a short label; with an empty label, the diagram chooses
 * one.
 *
 * @param message the event that the node contradicts after its restart: a reply, a request, or a
 *     result of {@code min()}
 * @param restart the node's first restart after that event
 */
record CrashWording(Header header, DiskHistory disks, TraceEvent message, Restart restart) {
  /** Says that the node sent the message without writing anything to its disk. */
  Finding describeMissingWrite(Finding finding) {
    int crashId = disks.crashBefore(restart);
    String omission =
        message instanceof Reply
            ? "not written to its disk between receiving the request and replying at event "
                + message.id()
            : actionPhrase() + " without a new write to its disk";
    String text = "%s %s. It had %s".formatted(nodeName(), crashPhrase(crashId), omission);
    List<Step> steps =
        List.of(
            new Step(message.id(), nodeName() + " wrote nothing new to its disk", "saves nothing"),
            new Step(crashId, nodeName() + " crashed"));
    return extend(
        finding.because(Cause.UNWRITTEN),
        text,
        steps,
        message.at(),
        message.id(),
        crashId,
        restart.id());
  }

  /**
   * Says that the crash undid a write or deletion that the node had not synced.
   *
   * @param lastVersionId the event of the last lost change to the same record before the message
   */
  Finding describeLostWrite(Finding finding, Disk write, int lastVersionId) {
    int crashId = disks.crashBefore(restart);
    Finding described = addLostWriteText(finding, write, crashId).because(Cause.WRITTEN_LATE);
    return extend(
        described,
        /* sentence= */ "",
        List.of(),
        write.at(),
        write.id(),
        lastVersionId,
        message.id(),
        crashId,
        restart.id());
  }

  private Finding addLostWriteText(Finding finding, Disk write, int crashId) {
    String change = write.op() == DiskOp.WRITE ? "write of" : "deletion of";
    boolean wroteBeforeMessage = write.id() < message.id();
    Step unsynced =
        new Step(
            message.id(),
            nodeName() + " didn't wait for its disk",
            message instanceof Reply ? "replies before a sync" : "");
    Step lost = new Step(crashId, nodeName() + " crashed, and its disk lost that change");
    // A lab's own invariant describes only the effect, so put the cause first. Do that only for a
    // reply, because a leader may correctly send entries before it has synced them.
    boolean isLabInvariant = finding.isDeclared();
    if (isLabInvariant && message instanceof Reply && wroteBeforeMessage) {
      String cause = nodeName() + " replied before its disk had synced";
      String text =
          "%s, and a crash undid the %s \"%s\". %s"
              .formatted(cause, change, write.name(), finding.sentence().withFullStop());
      // Replace the text, add both steps, and make the cause the headline.
      return finding.extended(text, unsynced, lost).headed(cause);
    }
    String omitted = wroteBeforeMessage ? "syncing its disk" : "making that change on its disk";
    String text =
        "%s %s, and its disk lost the %s \"%s\": %1$s had %s before %s"
            .formatted(
                nodeName(), crashPhrase(crashId), change, write.name(), actionPhrase(), omitted);
    return finding.withSteps(unsynced, lost).followedBy(text);
  }

  /**
   * Says that the node deleted a record that it still needed after a crash.
   *
   * @param lostWrite a later write that should have come before the deletion, or null
   */
  Finding describeEarlyDeletion(Finding finding, Disk deletion, @Nullable Disk lostWrite) {
    Disk blamed = lostWrite != null ? lostWrite : deletion;
    Restart nextRestart = disks.restartAfter(blamed).orElseThrow();
    int crashId = disks.crashBefore(nextRestart);
    String loss = lostWrite == null ? "" : ", losing its later write of " + lostWrite.name();
    String text =
        "%s deleted %s from its disk, and %s%s"
            .formatted(nodeName(), deletion.name(), crashPhrase(crashId), loss);
    List<Step> steps =
        List.of(
            new Step(deletion.id(), nodeName() + " deleted " + deletion.name()),
            new Step(crashId, nodeName() + " crashed" + loss));
    return extend(
        finding.because(Cause.DELETED_EARLY),
        text,
        steps,
        blamed.at(),
        deletion.id(),
        message.id(),
        crashId,
        nextRestart.id());
  }

  /** Mentions a deletion that was legal, and keeps the violation's cause. */
  Finding mentionDeletion(Finding finding, Disk deletion) {
    String text = "It had deleted %s from its disk".formatted(deletion.name());
    Step step = new Step(deletion.id(), nodeName() + " deleted " + deletion.name(), "deletes");
    return extend(finding, text, List.of(step), finding.where(), deletion.id());
  }

  /** Names the later write that the node's last restart found instead; empty if there is none. */
  private String describeOverwrite(Finding finding, Disk write) {
    return disks
        .writesBetween(write.peer(), write.id(), disks.latestRestart(finding, restart))
        .stream()
        .filter(later -> Objects.equals(later.name(), write.name()) && !disks.isLost(later))
        .reduce((_, later) -> later)
        .filter(last -> last.op() == DiskOp.WRITE && !Objects.equals(last.value(), write.value()))
        .map(last -> ". It overwrote that record at event " + last.id())
        .orElse("");
  }

  /** Shows a write that survived the crash, so that it must be incomplete or never read back. */
  Finding describeSurvivingWrite(Finding finding, Disk write) {
    int crashId = disks.crashBefore(restart);
    int lastCrashId = disks.crashBefore(disks.latestRestart(finding, restart));
    String crashes =
        crashPhrase(crashId) + (lastCrashId == crashId ? "" : ", and last at event " + lastCrashId);
    String action =
        message instanceof Reply reply ? "replied to " + receiverName(reply) : actionPhrase();
    String record = disks.isOnlyRecord(write) ? "to its disk" : "the record " + write.name();
    String text =
        "%s %s. Before it %s, it had written %s (%s)"
                .formatted(nodeName(), crashes, action, record, Brief.allParts(write.value()))
            + describeOverwrite(finding, write);
    List<Step> steps =
        List.of(
            new Step(
                write.id(),
                "%s wrote the record %s: %s"
                    .formatted(nodeName(), write.name(), Brief.parts(write.value())),
                "writes to its disk"),
            new Step(crashId, nodeName() + " crashed"));
    return extend(
        finding.because(Cause.WRITTEN_WRONG),
        text,
        steps,
        write.at(),
        write.id(),
        message.id(),
        crashId,
        restart.id());
  }

  Finding mentionNoFurtherWrite(Finding finding) {
    return finding.withSteps(
        new Step(message.id(), "It wrote nothing more to its disk before it replied"));
  }

  String nodeName() {
    return header.nodes().get(message.peer()).name();
  }

  private String receiverName(Reply reply) {
    return reply.to() == reply.from() ? "itself" : header.nodes().get(reply.to()).name();
  }

  /** Includes the event's id, because the text may mention several crashes. */
  private static String crashPhrase(int crashId) {
    return "crashed at event " + crashId;
  }

  /** Says what the node did at {@link #message}, such as "replied". */
  private String actionPhrase() {
    if (message instanceof MinIs min) {
      return "returned min() = " + min.number();
    }
    return message instanceof Reply ? "replied" : "sent the request of event " + message.id();
  }

  /**
   * Appends a sentence, steps and evidence to a violation.
   *
   * @param sentence has no full stop; "" leaves the text as it is
   * @param sourceLine the student's line to report, or null to keep the violation's line
   */
  static Finding extend(
      Finding finding,
      String sentence,
      List<Step> steps,
      @Nullable Location sourceLine,
      Integer... evidenceIds) {
    List<Integer> evidence = new ArrayList<>(finding.evidence());
    evidence.addAll(List.of(evidenceIds));
    List<Integer> sortedEvidence =
        evidence.stream().filter(id -> id != TraceEvent.NONE).sorted().distinct().toList();
    // The disk is the cause, so the step that an invariant has blamed no longer is.
    List<Step> unblamed = finding.steps().stream().map(step -> step.blamed(false)).toList();
    return finding
        .saying(finding.text(), unblamed) // Keeps the text, and replaces the steps.
        .withSteps(steps.toArray(Step[]::new))
        .followedBy(sentence)
        .shownBy(sortedEvidence, sourceLine != null ? sourceLine : finding.where());
  }
}
