package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.trace.Finding;

/** The backup lab's tests and invariants compute with the names in a solution's messages. */
class MalformedViewsTest {
  private static final String FAULT =
      """
      title: A message names no server, or the wrong one
      rule: lesson
      severity: hard
      lesson: V08
      file: %s
      --- find
      %s
      --- replace
      %s
      --- end
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ViewServer.java | view = new View(view.number() + 1, primary, backup); | view = new View(view.number() + 1, primary, null);    | exception-escaped
          ViewServer.java | view = new View(view.number() + 1, primary, backup); | view = new View(view.number() + 1, primary, primary); | lesson
          ViewServer.java | return new PingReply(view);                          | return new PingReply(null);                           | exception-escaped
          BankServer.java | this.name = servers.get(me);                         | this.name = null;                                     | exception-escaped
          """)
  void malformedViewIsReportedAsTheSolutionsViolation(
      String file, String code, String replacement, String rule, @TempDir Path folder)
      throws IOException {
    Path fault =
        Files.writeString(folder.resolve("own.fault"), FAULT.formatted(file, code, replacement));

    assertThat(FaultyRun.of("backup", fault, "V08", 1).failure())
        .map(Finding::ruleId)
        .contains(rule);
  }
}
