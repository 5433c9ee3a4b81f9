package paxoslab.visualizer.branch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;

/** In a run with concurrent instances, a what-if shows only the instance of its message. */
@Tag("slow")
class WhatIfInstanceTest {

  private static final int QUESTIONS = 8;

  @ParameterizedTest
  @ValueSource(strings = {"B08", "B11"})
  void questionAndAnswerStayOnTheInstanceOfTheMessage(String test) throws Exception {
    WhatIf whatIf =
        GalleryRuns.whatIf(
            Runs.of(test, Runs.reference()), null, SandboxPolicy.of(ProjectRoot.ofProcess()));
    Branch original = whatIf.original();
    Timeline run = original.timeline();
    List<WhatIfChange> changes =
        IntStream.range(1, QUESTIONS)
            .mapToObj(part -> Runs.changes(original, run.size() * part / QUESTIONS))
            .flatMap(offered -> offered.stream().limit(3))
            .filter(change -> instanceOf(change, run) >= 0)
            .toList();
    assertThat(changes.stream().map(change -> instanceOf(change, run)).distinct())
        .hasSizeGreaterThan(1);

    for (WhatIfChange change : changes) {
      int instance = instanceOf(change, run);
      WhatIfDiagram question =
          WhatIfDiagram.upTo(
              run,
              change.lastSharedEvent(),
              change.messageId(),
              new WhatIfLayout.Choice(/* asks= */ true, /* manual= */ false, List.of()),
              /* showsViolation= */ false);
      assertThat(instances(question, run)).as(change.text()).containsExactly(instance);

      Branch branch = whatIf.branchFrom(original, change);
      WhatIfOutcome outcome = WhatIfOutcome.of(branch, run, RunSources.NONE);
      for (boolean ofParent : List.of(true, false)) {
        Timeline shown = ofParent ? run : branch.timeline();
        WhatIfDiagram answer =
            WhatIfDiagram.outcome(run, branch.timeline(), change, outcome, ofParent);
        assertThat(instances(answer, shown)).as(outcome.heading()).containsExactly(instance);
        assertThat(outcome.summary(ofParent).events())
            .as(outcome.heading())
            .allMatch(index -> shown.matter().instance(index) == instance);
      }
    }
  }

  private static int instanceOf(WhatIfChange change, Timeline run) {
    return Acceptors.of(run).instance(change.messageId());
  }

  private static Set<Integer> instances(WhatIfDiagram diagram, Timeline run) {
    BitSet events = diagram.content().events();
    return events.stream()
        .map(run.matter()::instance)
        .filter(instance -> instance >= 0)
        .boxed()
        .collect(Collectors.toSet());
  }
}
