package paxoslab.diagnose;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * Why something that a lesson waits for does not happen.
 *
 * @param cause its kind
 * @param text the same with the names and numbers of the run, as a clause
 * @param peer the peer that should have done otherwise
 * @param evidence ids of the events that show it, rising; the last is where it shows
 * @param where the student's line, or null
 * @param steps the same as a proof for pictures; empty if the clause is all
 * @param headline a few words, if those of the cause don't fit; else ""
 */
public record Diagnosis(
    Cause cause,
    String text,
    int peer,
    List<Integer> evidence,
    @Nullable String where,
    List<Finding.Step> steps,
    String headline) {
  public Diagnosis(
      Cause cause, String text, int peer, List<Integer> evidence, @Nullable String where) {
    this(cause, text, peer, evidence, where, List.of(), "");
  }

  public Diagnosis with(Finding.Step... proof) {
    return new Diagnosis(cause, text, peer, evidence, where, List.of(proof), headline);
  }

  /** The same with a further clause. */
  public Diagnosis and(String clause) {
    return new Diagnosis(cause, text + "; " + clause, peer, evidence, where, steps, headline);
  }

  public Diagnosis withoutLine() {
    return new Diagnosis(cause, text, peer, evidence, null, steps, headline);
  }

  public Diagnosis headed(String words) {
    return new Diagnosis(cause, text, peer, evidence, where, steps, words);
  }

  /** Sorts the evidence. */
  public static Diagnosis of(
      Cause cause,
      String text,
      int peer,
      @Nullable String where,
      Stream<? extends TraceEvent> evidence) {
    List<Integer> ids = evidence.map(TraceEvent::id).sorted().distinct().toList();
    return new Diagnosis(cause, text, peer, ids, where);
  }
}
