package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's first command, on a machine without a screen. */
@EndToEnd
@Tag("ci")
class DemoIT {
  @Test
  void printsTheReportOfTheReadmeAndDrawsBothRuns(Checkout checkout, @TempDir Path folder)
      throws Exception {
    Terminal clone = checkout.copyTo(folder);
    String shown = clone.read("README.md").split("```text\n", -1)[1].split("```", -1)[0];

    Screen demo = clone.succeed("env -u WAYLAND_DISPLAY ./lab demo");

    assertThat(demo.text()).contains("\n" + shown);
    assertThat(clone.folder().resolve("target/lab/demo/right.png")).isNotEmptyFile();
    assertThat(clone.folder().resolve("target/lab/demo/wrong.png")).isNotEmptyFile();
  }
}
