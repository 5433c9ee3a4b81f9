package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

class GalleryRunsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static Trace run(String name) throws IOException {
    return TraceFile.open(ROOT.resolve("docs/gallery").resolve(name + ".jsonl")).trace();
  }

  @Test
  void withoutTheVoteOfP1AnotherValueIsChosen() throws Exception {
    WhatIf whatIf = GalleryRuns.whatIf(run("02-adoption"), null, SandboxPolicy.of(ROOT));
    Branch original = whatIf.original();
    int asked = 24;
    WhatIfChange lost =
        Runs.changes(original, asked).stream()
            .filter(change -> change.text().startsWith("drop accept 3 \"first\" from p0 to p1"))
            .findFirst()
            .orElseThrow();
    assertThat(whatIf.branchFrom(original, lost).trace().events().toString()).contains("second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"03-why-promises", "04-why-the-highest", "10-why-a-majority"})
  void aRunThatASearchFoundIsBranchedToo(String name) throws Exception {
    WhatIf whatIf = GalleryRuns.whatIf(run(name), null, SandboxPolicy.of(ROOT));
    Branch original = whatIf.original();
    int asked = original.timeline().size() - 1;
    while (Runs.changes(original, asked).isEmpty()) {
      asked--;
    }
    // A message that the run no longer delivers may be lost without a trace.
    assertThat(Runs.changes(original, asked))
        .map(change -> whatIf.branchFrom(original, change).trace().events())
        .anyMatch(events -> !events.equals(original.trace().events()));
  }

  @Test
  void branchingALabsLectureUsesTheSeededBugOfItsScript() throws Exception {
    Trace shown = TraceReader.read(ROOT.resolve("labs/counter/gallery/late-copy.jsonl")).trace();
    assertThat(GalleryRuns.whatIf(shown, null, SandboxPolicy.of(ROOT)).original().trace().failure())
        .isPresent();
  }

  @Test
  void aCopyFromBeforeALectureGotItsTitleStillFindsItsCode() throws IOException {
    Header now = TraceFile.header(ROOT.resolve("labs/raft/gallery/figure-8b-early-commit.jsonl"));
    Header old = now.with("Figure 8: a replicated entry can be overwritten", now.params());

    assertThat(GalleryRuns.findLectureCode(old, ROOT).orElseThrow().title()).isEqualTo(now.title());
  }

  @Test
  void aLabsLectureWithoutAScriptSaysThatItIsOnlyARecording(@TempDir Path folder) throws Exception {
    String run = Files.readString(ROOT.resolve("labs/backup/gallery/split-brain.jsonl"));
    Path other = Files.writeString(folder.resolve("run.jsonl"), run.replace("Split brain", "Mine"));
    Trace shown = TraceReader.read(other).trace();
    assertThatThrownBy(() -> GalleryRuns.whatIf(shown, null, SandboxPolicy.of(ROOT)))
        .hasMessageStartingWith("This lecture is only a recording");
  }

  /** Nobody learns of both values there, so no peer contradicts another. */
  @Test
  void twoChosenValuesBreakARuleInABranchToo() throws Exception {
    WhatIf whatIf = GalleryRuns.whatIf(run("04-why-the-highest"), null, SandboxPolicy.of(ROOT));
    Branch original = whatIf.original();
    WhatIfChange lost =
        Runs.changes(original, 78).stream()
            .filter(change -> change.text().startsWith("drop the reply"))
            .findFirst()
            .orElseThrow();
    Branch branch = whatIf.branchFrom(original, lost);
    assertThat(branch.trace().failure().orElseThrow().ruleId()).isEqualTo("one-choice");
    assertThat(WhatIfOutcome.of(branch, original.timeline(), RunSources.NONE).heading())
        .endsWith("two values were chosen all the same");
  }

  @Test
  void aDuplicatesCaptionGivesItsReply() throws Exception {
    Trace shown =
        TraceReader.read(ROOT.resolve("labs/counter/gallery/01-one-client.jsonl")).trace();
    WhatIf whatIf = GalleryRuns.whatIf(shown, null, SandboxPolicy.of(ROOT));
    Branch original = whatIf.original();
    WhatIfChange twice =
        Runs.changes(original, 7).stream()
            .filter(change -> change.kind() == WhatIfChange.Kind.TWICE)
            .findFirst()
            .orElseThrow();
    WhatIfOutcome outcome =
        WhatIfOutcome.of(whatIf.branchFrom(original, twice), original.timeline(), RunSources.NONE);
    assertThat(outcome.branchSummary().steps())
        .anyMatch(step -> step.caption().matches(".*duplicate.* 7"));
  }
}
