package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.wire.Location;

class CodeLinesTest {
  @Test
  void aConditionIsQuotedToItsEnd() {
    CodeLines code =
        new CodeLines(Map.of("A.java", "ok = a\n  && b ||\n  c;\ngo(); // ||\nend();"));

    assertThat(code.codeAt(Location.parse("A.java:1"))).isEqualTo("ok = a && b || c;");
    assertThat(code.codeAt(Location.parse("A.java:4"))).isEqualTo("go(); // ||");
    assertThat(code.codeAt(Location.parse("A.java:5"))).isEqualTo("end();");
    assertThat(code.codeAt(Location.parse("A.java:6"))).isEmpty();
  }
}
