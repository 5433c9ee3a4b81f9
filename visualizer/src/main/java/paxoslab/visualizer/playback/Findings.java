package paxoslab.visualizer.playback;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/** Picks the finding that a run is about, and classifies findings. */
public final class Findings {
  private static final Set<String> ANSWERS = Set.of(LabRules.ONCE.id(), LabRules.LINEARIZABLE.id());

  private Findings() {}

  /**
   * The finding that a run is about: what made it fail, or else the first; empty without any. Where
   * a client's answer shows a mistake, a picture shows the cause as well.
   */
  public static Optional<Finding> main(Trace trace) {
    Stream<Finding> answers = trace.findings().stream().filter(one -> ANSWERS.contains(one.rule()));
    return answers.findFirst().or(trace::failure).or(() -> trace.findings().stream().findFirst());
  }

  /**
   * False for a run that broke a rule between servers, or in which somebody waits in vain: what the
   * clients' object held proves nothing there.
   */
  public static boolean isOfAnswers(Trace trace) {
    return main(trace).filter(finding -> !isOfAnswer(finding)).isEmpty();
  }

  /** True for a finding that says that a client got a wrong answer. */
  private static boolean isOfAnswer(Finding finding) {
    return finding.law() == null
        && finding.kind() != Finding.Kind.PROGRESS
        && finding.kind() != Finding.Kind.EXPECTATION;
  }

  /** True if a violation says that the result which a client gets at an event is wrong. */
  public static boolean accusesResult(Finding finding, int index, Timeline run) {
    boolean ofResult =
        switch (finding.kind()) {
          case WRONG_ANSWER, REPEATED -> true;
          case PROGRESS, EXPECTATION -> false;
          // A violation inside a server is detected at whichever event comes last.
          case OTHER -> finding.law() != null && finding.evidence().contains(run.event(index).id());
        };
    return ofResult && run.indexOf(finding) == index;
  }

  /** True if the run's violation knows that just this result would have been correct. */
  public static boolean expectsOnly(String result, Trace trace) {
    return main(trace).filter(one -> one.facts().expected().equals(List.of(result))).isPresent();
  }

  /** True if a law tells the steps, or a lab's violation knows which of its steps has the bug. */
  public static boolean isWorded(Finding finding, Timeline run) {
    return finding.law() != null
        ? !finding.steps().isEmpty()
        : !run.isPaxos() && finding.blamed().isPresent();
  }
}
