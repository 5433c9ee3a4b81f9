package paxoslab.visualizer.playback;

import java.util.Optional;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Code.Line;

/**
 * The place in a student's code that a finding points to. A line that only returns a variable says
 * nothing of the mistake, so there it is the one that uses what is asked about, or else the method.
 *
 * @param place a file with the number of a line, or a method with its lines
 * @param text the line's code; empty for a method, and where the sources aren't at hand
 * @param isCause false for a line that only sends or stores what a mistake elsewhere has led to
 */
public record Blame(String place, String text, boolean isCause) {

  /** Empty if the finding names no line. */
  public static Optional<Blame> of(Finding finding, Timeline run, Code code) {
    return Line.of(finding.where()).map(named -> at(named, finding, run, code));
  }

  private static Blame at(Line named, Finding finding, Timeline run, Code code) {
    Optional<TraceEvent> blamed = finding.blamed().flatMap(step -> run.run().event(step.event()));

    if (Cause.WRITTEN_LATE.id().equals(finding.cause())) {
      return new Blame("the missing wait after " + named.file() + ":" + named.number(), "", true);
    } else if (blamed.orElse(null) instanceof TraceEvent.DeliverReply) {
      // The call is right; the use of its answer follows it.
      int end = Snippet.end(code, named);
      String until = end > named.number() ? " to " + end : " and following";
      return new Blame(named.file() + ", lines " + named.number() + until, "", true);
    }

    Line line = Snippet.using(code, named, Wording.partsAsked(run, run.indexOf(finding)));
    // A write that says too little may be right, and only come too soon.
    boolean stored = Cause.WRITTEN_WRONG.id().equals(finding.cause());
    boolean cause =
        run.isPaxos() || !line.equals(named) || (new Code.Places(run).isBlamed(finding) && !stored);
    String text = code.text(line).orElse("").strip();
    return Snippet.inMethod(code, line)
        .map(method -> new Blame(method, "", true))
        .orElse(new Blame(line.file() + ":" + line.number(), text, cause));
  }
}
