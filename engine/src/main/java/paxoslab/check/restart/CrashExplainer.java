package paxoslab.check.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;

/**
 * Explains why a restarted node contradicts its earlier messages, from what its disk held when it
 * sent them. It works for any protocol, and knows only the names of a Paxos acceptor's replies.
 *
 * <p>It reads a run's events only after a violation, so that other runs don't pay for it.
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
  public CrashExplainer(Header header, List<TraceEvent> run, RunIndex index) {
    this.header = header;
    this.events = run;
    this.index = index;
    this.disks = new DiskHistory(run, index);
  }

  /** Whether a violation's cause came from this class. */
  public static boolean explain(Finding finding) {
    return CAUSES.stream().anyMatch(cause -> cause.id().equals(finding.cause()));
  }

  /**
   * Adds to a violation the crash that explains it, if there is one. It extends the text, and
   * points to the line that wrote too late or not at all.
   *
   * @param run the events up to the violation
   */
  public static Finding explain(Finding finding, Header header, List<TraceEvent> run) {
    return new CrashExplainer(header, run, new RunIndex(run)).explained(finding);
  }

  /** As {@link #explain(Finding, Header, List)}, for this run's events so far. */
  public Finding explained(Finding finding) {
    disks.read();
    return new DeletedRecord(header, events, disks)
        .explain(finding)
        .orElseGet(() -> byCrash(finding));
  }

  private Finding byCrash(Finding finding) {
    if (!disks.hasRestarts() || header.isStoreOfProcesses()) {
      return finding;
    }
    return contradictedMessage(finding)
        .map(message -> explain(finding, message, disks.restartAfter(message).orElseThrow()))
        .orElseGet(() -> new CrashMidRequest(header, events, index).explain(finding));
  }

  /** The message from before a crash that its sender now contradicts, if the evidence has one. */
  private Optional<TraceEvent> contradictedMessage(Finding finding) {
    List<TraceEvent> messages =
        finding.evidence().stream()
            .flatMap(
                id -> Stream.concat(index.answer(id).stream(), index.event(id).stream()).limit(1))
            .filter(event -> event instanceof Reply || event instanceof Send)
            .filter(event -> disks.restartAfter(event).isPresent())
            // In Paxos the violation names the forgetful peer, so other crashes don't matter.
            .filter(event -> !header.lab().isEmpty() || event.peer() == finding.peer())
            .toList();
    // The latest reply is the binding one. The first request shows where a ballot came from.
    return messages.stream()
        .filter(Reply.class::isInstance)
        .reduce((earlier, later) -> later)
        .or(() -> messages.stream().filter(send -> send.peer() == finding.peer()).findFirst());
  }

  /** A peer may drop what it has forgotten: then it is its min() that has to survive a crash. */
  private Finding explain(Finding finding, TraceEvent message, Restart restart) {
    String peerName = header.nodes().get(message.peer()).name();
    ForgottenInstance forgot = ForgottenInstance.of(message, events, index, disks).orElse(null);
    if (forgot == null) {
      return byDisk(finding, peerName, message, restart);
    }
    int crash = disks.crashBefore(forgot.restart());
    Disk saved = forgot.savedBy(disks).orElse(null);
    if (saved == null) {
      return forgot.addTo(byDisk(finding, peerName, message, restart), peerName);
    }
    Finding kept = kept(finding, peerName, forgot.minBefore(), saved, crash, forgot.restart());
    Finding fell = forgot.addTo(kept, peerName);
    // The peer may delete what it has forgotten, so the deletion is shown but isn't the cause.
    return disks
        .deletion(message, disks.writes(message.peer(), message.cause(), forgot.restart()))
        .map(gone -> withDeletion(fell, peerName, gone))
        .orElse(fell);
  }

  private static Finding withDeletion(Finding finding, String peerName, Disk gone) {
    String text = "It had deleted %s from its disk".formatted(gone.name());
    return with(
        finding,
        text,
        List.of(new Step(gone.id(), peerName + " deleted " + gone.name(), "deletes")),
        null,
        gone.id());
  }

  private Finding byDisk(Finding finding, String peerName, TraceEvent message, Restart restart) {
    // A handler writes just before its reply; a proposer may have written its ballot long before.
    int begin = message instanceof Reply ? message.cause() : TraceEvent.NONE;
    Restart latest = disks.latestRestart(finding, restart);
    List<Disk> until = disks.writes(message.peer(), begin, latest);
    Optional<Disk> deletion = disks.deletion(message, until);
    if (deletion.isPresent()) {
      return deleted(finding, peerName, message, deletion.get(), until);
    }
    int crash = disks.crashBefore(restart);
    List<Disk> all = disks.writes(message.peer(), TraceEvent.NONE, restart);
    List<Disk> since = disks.writes(message.peer(), message.cause(), restart);
    List<Disk> own = disks.byTheTaskOf(message, since, all);
    for (Disk write : own) {
      // What another task wrote after the message may have nothing to do with it.
      if (disks.isLost(write)
          && (write.id() < message.id()
              || disks.task(write.cause()) == disks.task(message.cause()))) {
        Finding late =
            writtenLate(finding, peerName, message, write, crash).because(Cause.WRITTEN_LATE.id());
        // A handler may write a record twice, and only the last version matches its reply.
        int last =
            own.stream()
                .filter(its -> its.id() < message.id() && disks.isLost(its))
                .filter(its -> Objects.equals(its.name(), write.name()))
                .mapToInt(Disk::id)
                .max()
                .orElse(write.id());
        Finding told =
            blame(
                message,
                with(
                    late,
                    "",
                    List.of(),
                    write.at(),
                    write.id(),
                    last,
                    message.id(),
                    crash,
                    restart.id()));
        // Many handlers share the line that writes, and only this one doesn't wait.
        return told.blamed().isPresent() ? told.blaming(message.at()) : told;
      }
    }
    if (own.stream().noneMatch(write -> write.id() < message.id())) {
      if (disks.continuesSavedWork(message, all)) {
        return finding;
      }
      String deed =
          message instanceof Reply
              ? "not written to its disk between receiving the request and replying at event "
                  + message.id()
              : spoke(message) + " without a new write to its disk";
      String text = "%s %s. It had %s".formatted(peerName, crashed(crash), deed);
      Finding unwritten = finding.because(Cause.UNWRITTEN.id());
      List<Step> steps =
          List.of(
              new Step(message.id(), peerName + " wrote nothing new to its disk", "saves nothing"),
              new Step(crash, peerName + " crashed"));
      return blame(
          message, with(unwritten, text, steps, message.at(), message.id(), crash, restart.id()));
    }
    Optional<Disk> record =
        own.stream()
            .filter(write -> write.id() < message.id() && write.op() == DiskOp.WRITE)
            .reduce((earlier, later) -> later);
    if (record.isEmpty()) {
      return finding; // It has only deleted.
    }
    Finding kept = blame(message, kept(finding, peerName, message, record.get(), crash, restart));
    Step unsaved = new Step(message.id(), "It wrote nothing more to its disk before it replied");
    boolean last =
        since.stream().filter(write -> write.id() < message.id()).allMatch(own::contains);
    return kept.blamed().isPresent() && last ? kept.withSteps(unsaved) : kept;
  }

  /** Blames an invariant's step for a reply that a crash undid, if it has a clue to its line. */
  private static Finding blame(TraceEvent message, Finding finding) {
    Predicate<Step> answers =
        step ->
            message instanceof Reply
                && step.event() == message.id()
                && !step.clue().names().isEmpty();
    return finding.saying(
        finding.text(),
        finding.steps().stream().map(step -> step.blamed(answers.test(step))).toList());
  }

  /**
   * Explains a write that wasn't synced in time. A lab's invariant describes the effect, so the
   * cause comes first. That holds only for replies, because a leader may send entries before it has
   * synced them.
   */
  private static Finding writtenLate(
      Finding finding, String peerName, TraceEvent message, Disk write, int crash) {
    String what = write.op() == DiskOp.WRITE ? "write of" : "deletion of";
    // A write that came after the message may have nothing to do with it.
    boolean pending = write.id() < message.id();
    Step unsynced =
        new Step(
            message.id(),
            peerName + " didn't wait for its disk",
            message instanceof Reply ? "replies before a sync" : "");
    Step lost = new Step(crash, peerName + " crashed, and its disk lost that change");
    if (finding.law() != null && message instanceof Reply && pending) {
      String cause = peerName + " replied before its disk had synced";
      String text =
          "%s, and a crash undid the %s \"%s\". %s"
              .formatted(cause, what, write.name(), finding.sentence().closed());
      return finding.extended(text, unsynced, lost).headed(cause);
    }
    String omitted = pending ? "syncing its disk" : "making that change on its disk";
    String text =
        "%s %s, and its disk lost the %s \"%s\": %1$s had %s before %s"
            .formatted(peerName, crashed(crash), what, write.name(), spoke(message), omitted);
    return finding.withSteps(unsynced, lost).followedBy(text);
  }

  /** Names the event, because the text may mention this crash already, or several crashes. */
  private static String crashed(int event) {
    return "crashed at event " + event;
  }

  private static String spoke(TraceEvent message) {
    if (message instanceof Result min) {
      return "returned min() = " + min.number();
    }
    return message instanceof Reply ? "replied" : "sent the request of event " + message.id();
  }

  private Finding deleted(
      Finding finding, String peerName, TraceEvent message, Disk deletion, List<Disk> since) {
    String text = "%s deleted %s from its disk, and %s%s";
    Optional<Disk> late =
        since.stream()
            .filter(write -> write.id() > deletion.id() && disks.isLost(write))
            .filter(write -> write.op() == DiskOp.WRITE)
            .findFirst();
    Restart restart = disks.restartAfter(late.orElse(deletion)).orElseThrow();
    String more = late.map(w -> ", losing its later write of " + w.name()).orElse("");
    return with(
        finding.because(Cause.DELETED_EARLY.id()),
        text.formatted(peerName, deletion.name(), crashed(disks.crashBefore(restart)), more),
        List.of(
            new Step(deletion.id(), peerName + " deleted " + deletion.name()),
            new Step(disks.crashBefore(restart), peerName + " crashed" + more)),
        late.orElse(deletion).at(), // The write that should have come first.
        deletion.id(),
        message.id(),
        disks.crashBefore(restart),
        restart.id());
  }

  private String receiver(Reply reply) {
    return reply.to() == reply.from() ? "itself" : header.nodes().get(reply.to()).name();
  }

  /** Explains a record that survived the crash, but is incomplete or isn't read. */
  private Finding kept(
      Finding finding, String peerName, TraceEvent message, Disk last, int crash, Restart restart) {
    int lastCrash = disks.crashBefore(disks.latestRestart(finding, restart));
    String spoke =
        message instanceof Reply reply ? "replied to " + receiver(reply) : spoke(message);
    String text =
        "%s %s. Before it %s, it had written %s (%s)"
            .formatted(
                peerName,
                crashed(crash) + (lastCrash == crash ? "" : ", and last at event " + lastCrash),
                spoke,
                disks.isOnlyRecord(last) ? "to its disk" : "the record " + last.name(),
                Brief.allParts(last.value()));
    return with(
        finding.because(Cause.WRITTEN_WRONG.id()),
        text,
        List.of(
            new Step(
                last.id(),
                peerName + " wrote to its disk: " + Brief.parts(last.value()),
                "writes to its disk"),
            new Step(crash, peerName + " crashed")),
        last.at(),
        last.id(),
        message.id(),
        crash,
        restart.id());
  }

  static Finding with(
      Finding finding, String text, List<Step> steps, @Nullable String where, Integer... proof) {
    List<Integer> evidence = new ArrayList<>(finding.evidence());
    evidence.addAll(List.of(proof));
    List<Integer> rising =
        evidence.stream().filter(id -> id != TraceEvent.NONE).sorted().distinct().toList();
    // The crash is the cause, whichever step an invariant has blamed.
    var own = finding.steps().stream().map(step -> step.blamed(false)).toList();
    return finding
        .saying(finding.text(), own)
        .withSteps(steps.toArray(Step[]::new))
        .followedBy(text)
        .shownBy(rising, where != null ? where : finding.where());
  }
}
