package paxoslab.diagnose;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * Explains why a run doesn't make the progress that a test waits for.
 *
 * @param cause the kind of problem
 * @param text sentences with the run's names and numbers, without the last full stop
 * @param peer the peer at fault
 * @param evidence the ids of the events that show the problem, ascending. The report points to the
 *     last one.
 * @param where the responsible line of the student's code, or null if it is unknown
 * @param steps the explanation as steps for a diagram; empty if there is only the text
 * @param headline a short title, or null to use the standard title of the cause
 */
public record Diagnosis(
    Cause cause,
    String text,
    int peer,
    List<Integer> evidence,
    @Nullable Location where,
    List<Finding.Step> steps,
    @Nullable String headline) {
  public Diagnosis(
      Cause cause, String text, int peer, List<Integer> evidence, @Nullable Location where) {
    this(cause, text, peer, evidence, where, List.of(), null);
  }

  public Diagnosis withSteps(Finding.Step... proof) {
    return new Diagnosis(cause, text, peer, evidence, where, List.of(proof), headline);
  }

  public Diagnosis withHeadline(String newHeadline) {
    return new Diagnosis(cause, text, peer, evidence, where, steps, newHeadline);
  }

  /** Creates a diagnosis from events in any order, ignoring duplicates. */
  public static Diagnosis of(
      Cause cause,
      String text,
      int peer,
      @Nullable Location where,
      Stream<? extends TraceEvent> evidence) {
    List<Integer> ids = evidence.map(TraceEvent::id).sorted().distinct().toList();
    return new Diagnosis(cause, text, peer, ids, where);
  }
}
