package paxoslab.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.StaffTree;
import paxoslab.cli.bundle.StudentsCourse;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;

/** The course of the instructor's walk-through has the maximum that the page names, everywhere. */
@Tag("slow")
class WalkThroughTest {
  private static final Path PAGE = PagesTest.ROOT.resolve("docs/instructor/README.md");

  @Test
  void listHandoutAndGraderHaveOneMaximum(@TempDir Path root) throws IOException {
    Markdown page = Markdown.read(PAGE);
    String maximum =
        Pattern.compile("maximum, (\\d+) points")
            .matcher(Files.readString(PAGE))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    StaffTree tree = StaffTree.in(root);
    tree.withCourse();
    tree.put("course.json", page.blocks("json").getFirst().text());
    tree.put("lessons/src/hidden/LateAccept.java", page.blocks("java").getFirst().text());
    Lab lab = new Lab(root, new VerdictWorkers());
    Path correct = HandedIn.correct(root.resolve("in"), "ada");
    Path unsafe = HandedIn.promiseBreaker(root.resolve("in"), "bob");

    assertThat(lab.run("test", "--only", "Y01", "--solution", correct.toString())).isZero();
    assertThat(lab.run("test", "--only", "Y01", "--solution", unsafe.toString())).isOne();
    assertThat(lab.run("test", "--list", "--lab", "A")).isZero();
    assertThat(lab.out()).containsPattern("Total.* " + maximum + " points");
    assertThat(lab.run("grade", "--lab", "A", "--in", "in", "--out", "results")).isZero();
    assertThat(lab.out()).contains(maximum + " / " + maximum);
    assertThat(lab.err()).doesNotContain("warning");
    String handout =
        new String(StudentsCourse.files(root).get("handout.md"), StandardCharsets.UTF_8);
    assertThat(handout)
        .containsPattern("\\| all \\|.*\\| " + maximum + " \\|")
        .containsSubsequence("5 February", "5 March", "2 April", "70 %")
        .contains("America/New_York");
    assertThat(handout.replaceAll("(?s)```.*?```", "").lines())
        .filteredOn(line -> line.startsWith("# "))
        .hasSize(1);
  }
}
