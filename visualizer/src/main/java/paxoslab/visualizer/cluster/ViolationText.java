package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.diagnose.Hints;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.FindingText;

/**
 * The cluster view's explanation of the violation that ends a run, limited by the course's hint
 * setting.
 */
public record ViolationText(String headline, List<Section> sections) {
  /** A heading with a paragraph, which may be empty. */
  public record Section(String heading, String text, boolean isCode) {
    Section(String heading, String text) {
      this(heading, text, false);
    }
  }

  /** Empty for a run without a violation. Only a student's own code is ever quoted. */
  public static Optional<ViolationText> of(Timeline run, RunSources code, Hints hints) {
    return run.trace().failure().map(failure -> of(failure, run, code, hints));
  }

  private static ViolationText of(Finding failure, Timeline run, RunSources code, Hints hints) {
    FindingText text = new FindingText(failure, run);
    if (isNotImplemented(failure)) {
      return new ViolationText(text.verdict(), List.of(whatToWriteFirst(run)));
    }
    List<Section> sections = new ArrayList<>();
    if (hints != Hints.NONE) {
      failure
          .ruleInWords()
          .ifPresent(rule -> sections.add(new Section("Rule: " + rule.id(), rule.sentence())));
      Blame.of(failure, run, code).ifPresent(blame -> sections.add(sourceLineSection(blame, code)));
    }
    String details = hints.redact(failure.ruleId(), text.reason());
    if (!details.isEmpty()) {
      sections.add(new Section("What happened", details));
    }
    return new ViolationText(hints.redact(failure.ruleId(), text.verdict()), sections);
  }

  /**
   * True if the run has only reached a method that the student hasn't implemented yet, which is not
   * a bug.
   */
  public static boolean isNotImplemented(Finding failure) {
    return failure.violates(HostRules.NOT_IMPLEMENTED);
  }

  private static Section whatToWriteFirst(Timeline run) {
    boolean failedBeforeFirstPaxosEvent = run.trace().header().lab().isEmpty() && run.size() == 0;
    String advice =
        failedBeforeFirstPaxosEvent
            ? "Make status() return PENDING, max() return -1, and min() return 0. The simulator"
                + " calls all three whenever your peer has run."
            : "The run needs this method to continue, so implement it next.";
    return new Section(
        "What to write first", advice + " The lab's handout lists the further steps.");
  }

  private static Section sourceLineSection(Blame blame, RunSources code) {
    // A student's servers may run on the reference's consensus, whose lines a trace may record.
    boolean isStudentsFile =
        code.isStudents() && code.files().containsKey(blame.firstLine().file());
    return new Section(
        blame.tag() + " " + blame.location(), isStudentsFile ? blame.text() : "", true);
  }
}
