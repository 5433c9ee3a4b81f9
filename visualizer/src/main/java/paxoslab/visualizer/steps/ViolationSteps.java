package paxoslab.visualizer.steps;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;

/** The steps that close a failing run: the proof of its violation, and the lines responsible. */
final class ViolationSteps {
  private ViolationSteps() {}

  /** The closing steps; none for a run without a violation. */
  static List<Step> closing(Timeline run, RunSources code) {
    Finding violation = run.size() == 0 ? null : Findings.mainViolation(run.trace()).orElse(null);
    if (violation == null) {
      return List.of();
    }
    Step proof = proof(violation, run);
    return Stream.concat(Stream.of(proof), CodeSteps.after(proof, violation, run, code).stream())
        .toList();
  }

  static Step proof(Finding violation, Timeline run) {
    int index = run.eventOf(violation);
    List<Integer> evidence = List.copyOf(Evidence.of(violation, run).steps().values());
    Slide verdict = Slide.of(run, index, Optional.of(violation));
    return new Step(index, index, evidence, verdict, Content.Run.PROOF);
  }
}
