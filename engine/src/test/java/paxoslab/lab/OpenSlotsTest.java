package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.runner.SeedRun;

@Tag("slow")
class OpenSlotsTest {
  @TempDir Path folder;

  private String failure(String file, String code, String replacement) throws IOException {
    SeedRun run = FaultyRun.mutated(folder, "multipaxos", file, code, replacement, "H03");
    return run.trace().failure().orElseThrow().text();
  }

  @Test
  void reportNamesASlotWhoseVotesWereLost() throws IOException {
    assertThat(failure("Leader.java", "pending.remove(entry.slot());", "pending.clear();"))
        .containsPattern("slot \\d+ .* ok from s\\d and s\\d");
  }

  @Test
  void reportNamesNoSlotIfAllAreAnnounced() throws IOException {
    assertThat(
            failure("MultipaxosServer.java", "return replica.hasExecuted(command)", "return false"))
        .contains("not complete")
        .doesNotContain("slot");
  }
}
