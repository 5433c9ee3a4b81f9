package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

class StuckViewTest {
  private static final String FAULT =
      """
      title: The view service starts a needless view just before the primary crashes
      rule: view-ends
      severity: bound
      lesson: V04
      file: ViewServer.java
      --- find
          change();
      --- replace
          change();
          if (ready && env.now().toMillis() >= 2_900) {
            begin(view.primary(), view.backup());
          }
      --- end
      """;

  @Test
  void aViewThatNeverBecameReadyIsBlamedInsteadOfTheWaitingClient(@TempDir Path folder)
      throws IOException {
    Path fault = Files.writeString(folder.resolve("own.fault"), FAULT);

    Finding failure = FaultyRun.of("backup", fault, "V04", 1).failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("view-ends");
    assertThat(failure.peer()).as("the view service").isZero();
  }

  @Test
  void aBackupThatIsRemovedWhileItPingsIsShownWithItsPing(@TempDir Path folder) throws IOException {
    String removes = FAULT.replace("view.primary(), view.backup()", "view.primary(), \"\"");
    Path fault = Files.writeString(folder.resolve("own.fault"), removes);

    SeedRun run = FaultyRun.of("backup", fault, "V02", 1);

    Finding failure = run.failure().orElseThrow();
    assertThat(failure.peer()).as("the view service").isZero();
    TraceEvent first =
        new RunIndex(run.trace().events()).event(failure.marks().getFirst()).orElseThrow();
    assertThat(first)
        .isInstanceOfSatisfying(
            TraceEvent.Reply.class, reply -> assertThat(reply.to()).as("the backup").isEqualTo(2));
  }

  @Tag("ci")
  @Test
  void aViewServiceThatNamesNoPrimaryIsBlamedInsteadOfTheClient(@TempDir Path folder)
      throws IOException {
    SeedRun run =
        FaultyRun.mutated(
            folder, "backup", "ViewServer.java", "view.number() == 0", "false", "V01");

    assertThat(run.failure().orElseThrow().peer()).as("the view service").isZero();
  }

  @Tag("ci")
  @Test
  void aReadyPingThatTheViewServiceIgnoresIsPartOfTheProof(@TempDir Path folder)
      throws IOException {
    String ignores =
        FAULT.replaceFirst("(?s)--- find.*", "--- find\nready = true;\n--- replace\n{}\n--- end\n");
    Path fault = Files.writeString(folder.resolve("own.fault"), ignores);

    SeedRun run = FaultyRun.of("backup", fault, "V02", 1);

    RunIndex index = new RunIndex(run.trace().events());
    assertThat(run.failure().orElseThrow().marks())
        .map(id -> index.request(index.event(id).orElseThrow()).orElseThrow().msg().toString())
        .anyMatch(ping -> ping.contains("ready=1"));
  }
}
