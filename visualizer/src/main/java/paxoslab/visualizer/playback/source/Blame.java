package paxoslab.visualizer.playback.source;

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
 * @param place a file with the number of a line, or a method with its lines; it says if they
 *     changed
 * @param text the line as it ran; empty for several lines, for the reference's, and where that is
 *     unknown
 * @param last the number of the last line
 */
public record Blame(
    boolean isCause,
    boolean isRelated,
    boolean changed,
    String place,
    String text,
    Place first,
    int last) {
  /** The place that a violation points to; empty if it names no line. */
  public static Optional<Blame> of(Finding finding, Timeline run, RunSources code) {
    return Place.of(finding.line()).map(named -> at(named, finding, run, code));
  }

  /** The label that precedes the location. */
  public String tag() {
    if (isCause) {
      return "Cause:";
    }
    return isRelated ? "Related code:" : "Detected at:";
  }

  private static Blame at(Place line, Finding finding, Timeline run, RunSources code) {
    String place = line.toString();
    String now = code.text(line).orElse("").strip();
    String recorded = finding.origin().source();
    boolean present = code.files().containsKey(line.file());
    // Without the line's text, only the digest of the whole solution shows that it is the same.
    boolean changed = recorded == null ? code.changed() : present && !recorded.equals(now);
    String ran = recorded;
    if (ran == null) {
      ran = changed ? "" : now;
    }
    boolean cause = finding.origin().proved() && present && !changed;
    Blame single =
        new Blame(
            cause,
            !cause && LineLabel.of(finding, run.run()) != LineLabel.DETECTED,
            changed,
            place + (changed ? " (edited since this run)" : ""),
            code.isReference() ? "" : ran,
            line,
            line.line());
    boolean exact =
        finding.blamed().map(Finding.Step::line).isPresent()
            || Cause.WRITTEN_LATE.id().equals(finding.cause());
    return cause || changed || exact ? single : single.widened(finding, run, code);
  }

  private Blame widened(Finding finding, Timeline run, RunSources code) {
    var blamed = finding.blamed().flatMap(step -> run.run().event(step.event()));
    if (blamed.orElse(null) instanceof TraceEvent.DeliverReply) {
      return lines(first.file(), first.line(), Snippet.end(code, first));
    }
    return Snippet.method(code, first)
        .map(
            head -> lines(first.file().replaceFirst("java$", "") + head.name(), head.first(), last))
        .orElse(this);
  }

  private Blame lines(String name, int from, int to) {
    String lines = "%s, lines %d to %d".formatted(name, from, to);
    return from == to
        ? this
        : new Blame(false, isRelated, false, lines, "", new Place(first.file(), from), to);
  }
}
