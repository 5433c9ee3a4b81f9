package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TextOnlyFindings;
import paxoslab.wire.Location;
import paxoslab.wire.Locations;

class SameBugTest {
  private static Finding violation(String law, String text, String where) {
    RuleEntry rule = RuleEntry.ofLab(Severity.HARD, law, "A sentence.", "a source", "");
    Finding finding = Finding.of(rule, text).shownBy(List.of(), Locations.of(where)).by(rule);
    return TextOnlyFindings.inferFactsAndSummary(
        finding, TraceBuilder.peers(3).trace().header(), new RunIndex(List.of()));
  }

  private static Finding ofBug(String id, Finding finding) {
    return finding.with(finding.facts().withKey(id));
  }

  @Test
  void violationsAreGroupedByInvariantAndBugKeyNotByText() {
    Finding index = violation("match-index", "s0 took s1 to have more.", "RaftServer.java:1");
    Finding reworded = violation("match-index", "Quite other words.", "RaftServer.java:2");
    Finding early = violation("majority-first", "s0 took s1 to have more.", "RaftServer.java:3");

    assertThat(SameBug.matches(index, reworded)).isTrue();
    assertThat(SameBug.matches(index, early)).isFalse();
    assertThat(SameBug.matches(ofBug("late", index), ofBug("late", early))).isTrue();
    assertThat(SameBug.matches(ofBug("late", index), reworded)).isFalse();
  }

  @Test
  void oneLoopIsOneBugWhicheverLimitEndsIt() {
    Finding spins =
        Finding.of(HostRules.BUSY_LOOP, "spins")
            .shownBy(List.of(), Location.parse("KvServer.java:1"));
    Finding large = Finding.of(HostRules.RUN_LIMITS, "too large");

    assertThat(SameBug.matches(large.shownBy(List.of(), Location.parse("KvServer.java:1")), spins))
        .isTrue();
    assertThat(SameBug.matches(large.shownBy(List.of(), Location.parse("KvServer.java:2")), spins))
        .isFalse();
  }
}
