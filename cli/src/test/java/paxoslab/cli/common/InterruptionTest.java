package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InterruptionTest {
  /** Begins the shutdown, as a signal does, while its action can't finish. */
  static final class BlockedCommand {
    public static void main(String[] arguments) {
      new Interruption(new CompletableFuture<Void>()::join, /* maxWaitSeconds= */ 0);
      System.exit(0);
    }
  }

  @Test
  void processEndsAlthoughItsActionDoesNot() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                BlockedCommand.class.getName())
            .start();
    try {
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isEqualTo(ExitStatus.INTERRUPTED);
    } finally {
      process.destroyForcibly();
    }
  }
}
