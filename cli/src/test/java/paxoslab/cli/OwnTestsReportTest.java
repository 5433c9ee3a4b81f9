package paxoslab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;

class OwnTestsReportTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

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

  static class NeedsItsLab {
    @Lesson(id = "X02")
    void ofAnotherLab(@Servers(value = 1, clients = 1) Service<Runnable> service) {}
  }

  static class TenFailures {
    @TestFactory
    Stream<DynamicTest> fromAFile() {
      URI file = URI.create("classpath:/ballots.csv");
      return IntStream.range(0, 10)
          .mapToObj(row -> dynamicTest("row " + row, file, () -> assertEquals(-1, row)));
    }
  }

  @Test
  void aFailureFailsMavensBuildUntilTheNextOneBegins() throws IOException {
    assertThat(MavenVerdict.hasFailed(folder)).isFalse();

    run(report(true), BrokenSetup.class);

    assertThat(MavenVerdict.hasFailed(folder)).isTrue();
    MavenVerdict.reset(folder);
    assertThat(MavenVerdict.hasFailed(folder)).isFalse();
  }

  @Test
  void aRunOfNothingButATestThatNeedsItsLabSaysWhy() {
    assertThat(run(true, NeedsItsLab.class, Students.class)).doesNotContain("X02");
    assertThat(run(true, NeedsItsLab.class)).contains("X02", "src/test/java");
  }

  static class WithoutAnnotation {
    @Test
    void forgotten(Cluster cluster) {}
  }

  @Test
  void aParameterWithoutItsAnnotationIsExplained() {
    assertThat(run(true, WithoutAnnotation.class)).contains("forgotten", "@Peers(3) Cluster");
  }

  static class Passing {
    @Test
    void passes() {}
  }

  /** What Maven prints at its end, if these classes run after a grading. */
  private String endOfBuild(Section section, Class<?>... classes) throws IOException {
    MavenExitReporter.Printer printer = new MavenExitReporter.Printer(folder);
    MavenOutput.add(folder, section, "Total 46\n", System.out);
    run(true, classes);
    return printer.takeReport();
  }

  @Test
  void ifOnlyOwnTestsFailTheBuildEndsOnTheirTotal() throws IOException {
    assertThat(endOfBuild(Section.FULL_GRADE, Students.class))
        .doesNotContain("Total")
        .endsWith("2 passed, 1 failed\n");
  }

  @Test
  void aFailingGradeIsTheOnlyTotal() throws IOException {
    assertThat(endOfBuild(Section.GRADE, Students.class))
        .containsSubsequence("Total", "but was: <8>")
        .doesNotContain("2 passed");
  }

  @Test
  void ifAllTestsPassTheBuildEndsOnTheGrade() throws IOException {
    assertThat(endOfBuild(Section.FULL_GRADE, Passing.class))
        .endsWith("Total 46\n")
        .doesNotContain("1 passed");
  }

  private OwnTestsReport report(boolean underMaven) {
    return new OwnTestsReport(folder, new PrintStream(printed, true, UTF_8), underMaven);
  }

  private String run(boolean underMaven, Class<?>... classes) {
    return run(report(underMaven), classes);
  }

  private String run(OwnTestsReport report, Class<?>... classes) {
    printed.reset();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .build(),
            report);
    return printed.toString(UTF_8);
  }

  @Test
  void failuresAreListedWithTheirLinesAndMessages() {
    assertThat(run(true, Students.class, BrokenSetup.class))
        .contains("2 passed, 2 failed", "but was: <8>", "IllegalStateException: no peer")
        .containsPattern("Students\\.ballots \\[2].*OwnTestsReportTest\\.java:\\d+");
  }

  @Test
  void anErrorThatKeepsATestFromRunningIsReported() {
    assertThat(run(true, WrongSignature.class)).contains("Error: ").doesNotContain("passed");
  }

  @Test
  void nothingIsPrintedOutsideMaven() {
    assertThat(run(false, Students.class)).isEmpty();
  }

  @Test
  void aDynamicTestIsNamedAfterItsFactory() {
    assertThat(run(true, TenFailures.class)).contains("10 failed", "TenFailures.fromAFile row 9");
  }

  @Test
  void tenFailuresAreListedAndTheRestCounted() {
    assertThat(run(true, TenFailures.class)).doesNotContain("surefire-reports");

    String twelve = run(true, TenFailures.class, Students.class, BrokenSetup.class);

    assertThat(twelve).contains("12 failed", " 2 more in ");
    assertThat(twelve.lines()).filteredOn(line -> line.contains("FAIL")).hasSize(10);
  }

  @Test
  void aSecondTestPlanRepeatsNothingOfTheFirst() {
    OwnTestsReport report = report(true);
    run(report, Students.class, WrongSignature.class);

    assertThat(run(report, BrokenSetup.class))
        .contains("0 passed, 1 failed")
        .doesNotContain("Error: ");
  }
}
