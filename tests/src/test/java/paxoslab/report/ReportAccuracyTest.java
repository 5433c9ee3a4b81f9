package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.junit.TestLevel;
import paxoslab.report.AccuracyPage.Known;
import paxoslab.report.ReportAccuracy.Row;
import paxoslab.store.Part;

/**
 * No reported line is further from its seeded bug than the page on accuracy says. With
 * -Dlab.write=true the page is written anew, which takes minutes.
 */
@Tag("slow")
class ReportAccuracyTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final int SAMPLE = 3;
  private static final String AGAIN =
      "mvn test -pl tests -am -Dtest=ReportAccuracyTest \"-Dlab.write=true\""
          + " \"-Dsurefire.failIfNoSpecifiedTests=false\"";

  /**
   * The nightly build runs all bugs. Other builds run a few, which change whenever the page does.
   */
  @Tag("ci")
  @Test
  void reportedLinesAreAsCloseToTheBugsAsDocumented() throws IOException {
    List<Known> near =
        AccuracyPage.read(Files.readString(ROOT.resolve(AccuracyPage.FILE))).stream()
            .filter(row -> AccuracyPage.isNear(row.line()))
            .toList();
    assertThat(near).isNotEmpty();
    for (Part part : TestLevel.NIGHTLY ? List.of(Part.values()) : List.of(Part.A)) {
      ReportAccuracy reports = new ReportAccuracy(part, ROOT);
      List<FaultFile> faults = new ArrayList<>(reports.faults());
      faults.removeIf(fault -> near.stream().noneMatch(row -> row.fault().equals(fault.name())));
      Collections.shuffle(faults, new Random(near.hashCode()));
      for (FaultFile fault : faults.subList(0, TestLevel.NIGHTLY ? faults.size() / 2 : SAMPLE)) {
        Known known =
            near.stream().filter(row -> row.fault().equals(fault.name())).findFirst().orElseThrow();
        assertThat(reports.row(fault, known.lesson()).line())
            .as("lines between %s and what ./lab test names; to write the page:\n%s", known, AGAIN)
            .matches(AccuracyPage::isNear);
      }
    }
  }

  @Test
  @Tag("ci")
  @EnabledIfSystemProperty(named = "lab.write", matches = "true")
  void pageIsWritten() throws IOException {
    Map<Part, List<Row>> rows = new EnumMap<>(Part.class);
    for (Part part : Part.values()) {
      rows.put(part, new ReportAccuracy(part, ROOT).rows());
    }
    Files.writeString(ROOT.resolve(AccuracyPage.FILE), AccuracyPage.text(rows));
  }

  @Test
  void distanceCountsLinesToTheNearestChange() {
    Map<String, String> correct = Map.of("A.java", "a\nb\nc\nd\ne\nf\n");
    ChangedLines changed = ChangedLines.between(correct, Map.of("A.java", "a\nB\nc\nd\ne\nf\n"));
    ChangedLines missing = ChangedLines.between(correct, Map.of("A.java", "a\nc\nd\ne\nf\n"));

    assertThat(changed.isOmission()).isFalse();
    assertThat(changed.distance("PaxosPeer.accept, A.java:2")).hasValue(0);
    assertThat(changed.distance("A.java:5")).hasValue(3);
    assertThat(changed.distance("B.java:2")).isEmpty();
    assertThat(changed.distance(null)).isEmpty();
    assertThat(missing.isOmission()).isTrue();
    assertThat(missing.distance("A.java:1")).hasValue(1);
    assertThat(missing.distance("A.java:2")).hasValue(1);
  }
}
