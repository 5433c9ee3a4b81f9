package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.InstalledGit;
import paxoslab.bundle.StaffTree;
import paxoslab.cli.common.Lab;

@Tag("slow")
class BundleCommandTest {
  private static final String LESSON =
      """
      import paxoslab.junit.*;
      @Topic(value = "Examples", stage = 9)
      class ExampleLessons {
        @Lesson(id = "Y30", points = 5, seeds = 1, title = "One proposer")
        void one(@Peers(3) Cluster cluster) {}
      }
      """;

  @TempDir private Path root;
  private Lab lab;
  private StaffTree tree;

  @BeforeEach
  void open() throws IOException {
    lab = new Lab(root);
    tree = StaffTree.in(root);
  }

  private String out() {
    return root.resolve("out.zip").toString();
  }

  /** Lets git track what there is. */
  private void track() throws Exception {
    for (List<String> words : List.of(List.of("git", "init", "-q"), List.of("git", "add", "."))) {
      assertThat(new ProcessBuilder(words).directory(root.toFile()).start().waitFor()).isZero();
    }
  }

  @Test
  @EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
  void playsALessonInTheBundleAndTellsWhatItWroteAndLeftOut() throws Exception {
    tree.complete();
    tree.put("docs/slides.pdf", "%PDF-1.7");
    track();
    tree.put("docs/gallery/yours/01-new.jsonl", "");

    assertThat(lab.run("bundle", out())).as(lab.err()).isZero();

    assertThat(lab.out())
        .containsPattern("out\\.zip: \\d+ files, \\d+\\.\\d MB\\R")
        .contains("labs      A B D")
        .containsPattern("folder    paxos-lab-[0-9.]+-[0-9a-f]{7}\\R")
        .containsPattern("sha256    [0-9a-f]{64}\\R")
        .containsPattern("(?s)left out  \\D+notes-for-staff.md\\R")
        .containsPattern("checked   .* \\d+ staff files\\R.* A01 runs\\R");
    assertThat(lab.out().lines().skip(1)).allMatch(line -> line.length() <= 80);
    assertThat(lab.err())
        .isEqualTo(
            """
            lab bundle: warning: left out, because git doesn't track it; "git add" what students need:
              docs/gallery/yours/01-new.jsonl
            lab bundle: warning: not text, so not checked for staff material; check it yourself:
              docs/slides.pdf
            """);
    assertThat(root.resolve("out.zip")).isNotEmptyFile();
  }

  @Tag("ci")
  @Test
  @EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
  void thereIsNoBundleWithoutALessonThatTheCourseGrades() throws Exception {
    tree.complete();
    tree.put("course.json", "{\"lessons\": [{\"id\": \"Y30\", \"points\": 5}]}");
    track();
    tree.put("lessons/src/ExampleLessons.java", LESSON);

    assertThat(lab.run("bundle", out())).isEqualTo(1);

    assertThat(lab.err())
        .startsWith("lab bundle: not written: ")
        .contains("Y30")
        .contains("git doesn't track lessons/src/ExampleLessons.java: add what students need");
    assertThat(root.resolve("out.zip")).doesNotExist();
  }

  @Tag("ci")
  @Test
  void testOfTheHiddenPackageOutsideItsFolderIsRejected() throws IOException {
    tree.complete();
    tree.put("lessons/src/exam/hidden/ExampleLessons.java", "package exam.hidden;" + LESSON);

    assertThat(lab.run("bundle", out())).isEqualTo(1);

    assertThat(lab.err()).contains("Y30", "lessons/src/hidden");
    assertThat(root.resolve("out.zip")).doesNotExist();
  }

  @Test
  void replacesNoFileUnasked() throws IOException {
    Files.writeString(root.resolve("out.zip"), "mine");

    assertThat(lab.run("bundle", out())).isEqualTo(2);
    assertThat(lab.err()).isEqualTo("lab bundle: " + out() + " exists; --force replaces it\n");
    assertThat(root.resolve("out.zip")).hasContent("mine");
  }

  @Test
  void aNameThatIsNoZipIsRefused() {
    assertThat(lab.run("bundle", "out.tar")).isEqualTo(2);
    assertThat(lab.err()).contains("give a name that ends in .zip").hasLineCount(1);
  }

  @Test
  void writesNothingIfSomethingOfTheStaffsIsInIt() throws IOException {
    tree.complete();
    tree.put("handout.md", "Avoid acceptor-lies.\n");

    assertThat(lab.run("bundle", out())).isEqualTo(1);
    assertThat(lab.err())
        .isEqualTo(
            """
            lab bundle: not written, because it would contain staff material:
              handout.md:1: acceptor-lies is the name of a seeded bug
            """);
    assertThat(root.resolve("out.zip")).doesNotExist();
    assertThat(lab.out()).isEmpty();
  }

  @Test
  void aStudentsTreeMakesNoBundle(@TempDir Path other) {
    Lab students = new Lab(other);

    assertThat(students.run("bundle", "a.zip")).isEqualTo(2);
    assertThat(students.err()).contains("no reference solution").hasLineCount(1);
  }
}
