package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VirtualTimeTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 s, 0 ms, 0 s",
    "42, 0 ms, 42 µs, 0.000042 s",
    "2560, 3 ms, 2.6 ms, 0.00256 s",
    "999400, 999 ms, 999.4 ms, 0.9994 s",
    "999940, 1 s, 999.9 ms, 0.99994 s",
    "999960, 1 s, 1 s, 0.99996 s",
    "28456700, 28.5 s, 28.457 s, 28.4567 s",
    "30000000, 30 s, 30 s, 30 s"
  })
  void unitIsChosenAfterRounding(long micros, String rounded, String precise, String exact) {
    assertThat(VirtualTime.format(micros)).isEqualTo(rounded);
    assertThat(VirtualTime.formatPrecise(micros)).isEqualTo(precise);
    assertThat(VirtualTime.formatExact(micros)).isEqualTo(exact);
  }
}
