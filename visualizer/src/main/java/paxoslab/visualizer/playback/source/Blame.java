package paxoslab.visualizer.playback.source;

import java.util.Objects;
import java.util.Optional;
import paxoslab.diagnose.LineLabel;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Place;

/**
 * The place in a student's code that a violation points to. If it was only detected at a line that
 * returns a variable, the place covers the method up to that line. If it was detected at a call,
 * the place includes the callback chained to it.
 *
 * @param isCause true if a replay has proved the line to be the cause, and it hasn't changed since
 * @param isRelated true if the line is neither the proved cause nor the violating event's line
 * @param changed true if the code is no longer what ran
 * @param location the location for display, such as {@code Peer.java:88} or {@code Peer.accept,
 *     lines 80 to 88}, with a remark if the code was edited
 * @param text the source line as it was during the run; "" if it is unknown, if it belongs to the
 *     reference solution, or if the location has several lines
 * @param firstLine the file and the first line
 * @param lastLineNumber the number of the last line
 */
public record Blame(
    boolean isCause,
    boolean isRelated,
    boolean changed,
    String location,
    String text,
    Place firstLine,
    int lastLineNumber) {
  /** The place that a violation points to; empty if it names no line. */
  public static Optional<Blame> of(Finding finding, Timeline run, RunSources code) {
    return Place.of(finding.line()).map(line -> forLine(line, finding, run, code));
  }

  /** The label that precedes the location. */
  public String tag() {
    if (isCause) {
      return "Cause:";
    }
    return isRelated ? "Related code:" : "Detected at:";
  }

  private static Blame forLine(Place line, Finding finding, Timeline run, RunSources code) {
    String place = line.toString();
    String currentText = code.text(line).orElse("").strip();
    String recordedText = finding.origin().source();
    boolean fileExists = code.files().containsKey(line.file());
    // Without the line's text, only the digest of the whole solution shows that it is the same.
    boolean changed =
        recordedText == null ? code.changed() : fileExists && !recordedText.equals(currentText);
    String textAsRun = Objects.requireNonNullElse(recordedText, changed ? "" : currentText);
    boolean isProvedCause = finding.origin().proved() && fileExists && !changed;
    Blame singleLine =
        new Blame(
            isProvedCause,
            !isProvedCause && LineLabel.choose(finding, run.run()) != LineLabel.DETECTED,
            changed,
            place + (changed ? " (edited since this run)" : ""),
            code.isReference() ? "" : textAsRun,
            line,
            line.line());
    boolean exact =
        finding.blamed().map(Finding.Step::line).isPresent()
            || finding.hasCause(Cause.WRITTEN_LATE);
    return isProvedCause || changed || exact ? singleLine : singleLine.widen(finding, run, code);
  }

  /** Extends a single line to its callback or its method, as the class comment describes. */
  private Blame widen(Finding finding, Timeline run, RunSources code) {
    var blamed = finding.blamed().flatMap(step -> run.run().event(step.event()));
    if (blamed.orElse(null) instanceof TraceEvent.DeliverReply) {
      return withLineRange(
          firstLine.file(), firstLine.line(), Snippet.callbackEnd(code, firstLine));
    }
    return Snippet.enclosingMethod(code, firstLine)
        .map(method ->
            withLineRange(
                firstLine.file().replaceFirst("java$", "") + method.name(),
                method.first(),
                lastLineNumber))
        .orElse(this);
  }

  private Blame withLineRange(String name, int from, int to) {
    String lines = "%s, lines %d to %d".formatted(name, from, to);
    return from == to
        ? this
        : new Blame(false, isRelated, false, lines, "", new Place(firstLine.file(), from), to);
  }
}
