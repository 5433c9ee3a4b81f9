package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;

/** Tests a lab whose servers crash and restart, and which runs on the peers of part D. */
@Tag("slow")
class DurableGroupsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @Test
  void labWithRestartsUsesTheDurableReferencePeers() {
    InstalledLab lab = Labs.find("shards", ROOT);
    assertThat(lab.compileBase("reference", ROOT).name()).isEqualTo("durable");
  }

  @Test
  void writeLostByTheUnderlyingPeerIsReported() {
    InstalledLab lab = Labs.find("shards", ROOT);
    Sources correct = lab.sources(InstalledLab.REFERENCE, ROOT);
    Sources peers = correct.peers();
    FaultFile fault =
        FaultFile.read(ROOT.resolve("reference-solution/src/faults/disk-never-synced.fault"));
    Sources forgetful =
        new Sources(
            peers.name(), peers.packageName(), fault.apply(peers.files()), List.of(), peers.kit());
    Sources servers =
        new Sources(
            "forgetful",
            correct.packageName(),
            correct.files(),
            List.of(),
            correct.kit(),
            forgetful,
            SourceScope.EVERY_FILE);
    LessonMethod crashes =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals("W18"))
            .findFirst()
            .get();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(SolutionCompiler.compile(servers), pool);
      SeedRun run = runner.run(crashes, RunOptions.defaults()).firstFailure().orElseThrow();
      Finding finding = run.failure().orElseThrow();
      assertThat(finding.text()).contains("and its disk lost the write of \"peer/");
      assertThat(finding.where()).asString().contains("Acceptor.java:");
    }
  }
}
