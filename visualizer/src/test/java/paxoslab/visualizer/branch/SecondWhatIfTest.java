package paxoslab.visualizer.branch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

/** The user drops both requests of a Raft candidate, one after the other. */
@Tag("slow")
class SecondWhatIfTest {
  private static WhatIfChange dropFirst(Branch run, int index) {
    return Runs.changes(run, index).stream()
        .filter(change -> change.kind() == WhatIfChange.Kind.DROP)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theFirstLossIsDrawnInTheSecondQuestionAndItsOutcome() throws Exception {
    Path root = ProjectRoot.ofProcess();
    Trace election = TraceFile.open(root.resolve("labs/raft/gallery/01-election.jsonl")).trace();
    WhatIf tree = WhatIf.of(election, "reference", SandboxPolicy.of(root));
    int requestsSent = tree.original().timeline().arrows().getFirst().start();
    Branch once = tree.branchFrom(tree.original(), dropFirst(tree.original(), requestsSent));
    Arrow lost = once.timeline().arrows().stream().filter(Arrow::isLost).findFirst().orElseThrow();
    int now = once.timeline().lastOfStep(lost.end());
    WhatIfChange second = dropFirst(once, now);
    Branch twice = tree.branchFrom(once, second);

    WhatIfLayout.Choice asks = new WhatIfLayout.Choice(true, false, List.of());
    WhatIfDiagram question =
        WhatIfDiagram.upTo(once.timeline(), now, second.sendIn(once.timeline()), asks, false);
    WhatIfOutcome result = WhatIfOutcome.of(twice, once.timeline(), RunSources.NONE);
    WhatIfDiagram outcome =
        WhatIfDiagram.outcome(once.timeline(), twice.timeline(), second, result, false);

    for (WhatIfDiagram diagram : List.of(question, outcome)) {
      BitSet drawn = diagram.content().events();
      assertThat(drawn.stream()).contains(lost.start(), lost.end());
    }
  }
}
