package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.BugDiff;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;

/** The steps after a violation, which show the source lines responsible or say why they can't. */
final class CodeSteps {
  private CodeSteps() {}

  static List<Step> after(Step verdict, Finding violation, Timeline run, RunSources code) {
    BugDiff bug = code.seededBug();
    if (bug != null) {
      return explain(bug, verdict);
    }
    Blame blame = Blame.of(violation, run, code).orElse(null);
    if (blame == null || code.equals(RunSources.NONE)) {
      return List.of();
    }
    if (code.isStudents() && !blame.changed() && code.text(blame.firstLine()).isPresent()) {
      String caption = verdict.text().sentence() + ". " + blame.tag() + " " + blame.location();
      return List.of(step(verdict, caption, Snippet.around(code, blame)));
    }
    String reason = ", because " + obstacle(code, blame);
    if (blame.text().isEmpty()) {
      return List.of(step(verdict, blame.firstLine() + " isn't shown" + reason, /* lines= */ null));
    }
    Snippet.Row recorded =
        new Snippet.Row(
            blame.firstLine().line(), 0, blame.text(), /* marked= */ true, /* gap= */ false);
    String caption =
        blame.tag() + " " + blame.firstLine() + ". Only the recorded line is shown" + reason;
    return List.of(step(verdict, caption, new Snippet(List.of(recorded))));
  }

  private static List<Step> explain(BugDiff bug, Step verdict) {
    int pages = bug.pages().size();
    if (pages == 0) {
      return List.of(
          verdict.saying(Slide.of("The bug behind it"), Snippet.ofProse(bug.description())));
    }
    List<Step> steps = new ArrayList<>();
    for (Snippet page : bug.pages()) {
      String position = pages == 1 ? "" : " (part " + (steps.size() + 1) + " of " + pages + ")";
      // The headline isn't that of a violation, because red in a diff means a removed line.
      Slide text = Slide.of("The bug: " + bug.description() + position);
      steps.add(verdict.saying(text, page));
    }
    return steps;
  }

  private static String obstacle(RunSources code, Blame blame) {
    if (code.isReference()) {
      return code.missing() || code.changed()
          ? "the code that ran is gone. Record the run again."
          : "it belongs to the reference solution";
    } else if (code.missing()) {
      return "the run's code wasn't found. Name it with --solution DIR.";
    }
    return blame.changed()
        ? "the code has changed since this run"
        : "the solution has no such line";
  }

  /** A step at the verdict's event. Without lines, it keeps the violation's diagram and proof. */
  private static Step step(Step verdict, String caption, @Nullable Snippet lines) {
    List<ProofPoint> proof = lines == null ? verdict.text().boxes() : List.of();
    Slide text =
        new Slide(
            caption,
            Slide.Kind.STATEMENT,
            verdict.text().violation(),
            proof,
            /* correctChoice= */ 0);
    return verdict.saying(text, lines);
  }
}
