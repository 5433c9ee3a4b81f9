package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.trace.Finding;

/** A later event may prove a bug, but reports still name the moment at which the bug occurred. */
class ProvenLaterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backup | backup-takes-a-late-copy | V11 | 1 | b1 passed on an older state",
        "backup | copy-lacks-what-was-done | V06 | 1 | b0's state transfer to b1 didn't record",
        "raft | old-message-cuts-the-log | T13 | 5 | s0 acts as if it lacked \"b4\" after an old message arrived:"
            + " s2",
      })
  void earlierFaultyActionIsReportedWithItsLine(
      String name, String fault, String id, long seed, String words) {
    Finding finding = failure(name, fault, id, seed);

    assertThat(finding.text()).startsWith(words);
    assertThat(finding.where()).isNotNull();
    assertThat(finding.at()).isLessThan(finding.evidence().getLast());
  }

  @Test
  void indexExceptionIsReportedWithTheWrongIndex() {
    Finding finding = failure("raft", "next-index-underflows", "T12", 5);

    assertThat(finding.ruleId()).isEqualTo("next-index");
    assertThat(finding.text())
        .containsPattern("^s2 got \\d+ rejections in a row from s0")
        .endsWith(" Then IndexOutOfBoundsException (fromIndex = -1) escaped from a callback.");
  }

  private static Finding failure(String name, String fault, String id, long seed) {
    return FaultyRun.of(name, fault, id, seed).failure().orElseThrow();
  }
}
