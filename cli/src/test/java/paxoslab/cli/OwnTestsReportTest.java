package paxoslab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import paxoslab.junit.Lesson;

class OwnTestsReportTest {
  @TempDir private Path folder;

  static class Students {
    @ParameterizedTest
    @ValueSource(ints = {7, 8, 7})
    void ballots(int ballot) {
      assertEquals(7, ballot, "ballot");
    }

    @Test
    void skipped() {
      Assumptions.abort();
    }
  }

  static class BrokenSetup {
    @BeforeAll
    static void open() {
      throw new IllegalStateException("no peer");
    }

    @Test
    void neverRuns() {}
  }

  static class WrongSignature {
    @Lesson(id = "X01")
    void withoutCluster() {}
  }

  private String run(boolean underMaven, Class<?>... classes) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasses(classes))
                .build(),
            new OwnTestsReport(folder, new PrintStream(printed, true, UTF_8), underMaven));
    return printed.toString(UTF_8);
  }

  @Test
  void failuresAreListedWithTheirLinesAndMessages() {
    assertThat(run(true, Students.class, BrokenSetup.class))
        .contains("2 passed, 2 failed", "but was: <8>", "IllegalStateException: no peer")
        .containsPattern("Students.*ballots.*OwnTestsReportTest\\.java:\\d+");
  }

  @Test
  void anErrorThatKeepsATestFromRunningIsReported() {
    assertThat(run(true, WrongSignature.class)).contains("Error: ").doesNotContain("passed");
  }

  @Test
  void nothingIsPrintedOutsideMaven() {
    assertThat(run(false, Students.class)).isEmpty();
  }
}
