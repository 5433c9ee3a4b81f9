package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What peers print is shown up to a limit. */
class ConsoleTest {
  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private final PrintStream stream = new PrintStream(shown, true, StandardCharsets.UTF_8);
  private final Console console = new Console();

  @Test
  void isQuietAtFirst() {
    console.show(stream, 0, "p0", "hi");
    assertThat(shown.size()).isZero();
  }

  @Test
  void linesCarryTimeAndNode() {
    console.setQuiet(false);
    console.show(stream, 1_500, "p2", "é 1\n2");
    assertThat(shown.toString(StandardCharsets.UTF_8).lines().map(String::strip))
        .containsExactly("1.5 ms  p2: é 1", "1.5 ms  p2: 2");
  }

  @Test
  void outputBeyondTheLimitIsCutOffWithOneNotice() {
    console.setQuiet(false);
    for (int i = 0; i < 10_000; i++) {
      console.show(stream, 0, "p0", "again");
    }
    assertThat(shown.toString(StandardCharsets.UTF_8).lines())
        .hasSize(5_001)
        .last()
        .asString()
        .contains("no more output");
  }
}
