package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledCourseTest {
  @Test
  void eachLabHasItsOwnOrTheInheritedDeadlines(@TempDir Path root) throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        """
        {"due": "2027-02-01T12:00:00Z", "paxos": "reference", "labs": [
          {"lab": "A", "stages": [{"stage": "Week 1", "lessons": "A", "due": "2027-01-04T12:00:00Z"}]},
          {"lab": "B", "due": "2027-03-01T12:00:00Z", "late": {"percentPerDay": 10}}]}
        """);

    BundledCourse course = BundledCourse.ofProject(root);

    assertThat(course.terms("A"))
        .containsExactly(
            "Week 1: tests A01 to A11; due Monday 4 January 2027, 12:00 (UTC).",
            "Due Monday 1 February 2027, 12:00 (UTC).");
    assertThat(course.terms("B"))
        .containsExactly(
            "Due Monday 1 March 2027, 12:00 (UTC).", "Late work: each day costs 10 %.");
    assertThat(course.terms("D")).isEmpty();
    assertThat(course.references()).containsExactly("Paxos");
  }
}
