package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.trace.Finding;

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

    assertThat(failure.rule()).isEqualTo("view-ends");
    assertThat(failure.peer()).as("the view service").isZero();
  }
}
