package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.course.grading.HandedIn;
import paxoslab.lab.NewLab;

/** A search follows the course's hints, and names the options that it doesn't use. */
@Tag("slow")
class ExploreOptionsTest {
  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new Lab(root);
  }

  private void course(String json) throws IOException {
    Files.writeString(root.resolve(CourseFile.NAME), json);
  }

  private void writeLock() throws IOException {
    Path template = Path.of("labs/new-lab.txt");
    Files.createDirectories(root.resolve("labs"));
    Files.copy(ProjectRoot.ofProcess().resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
  }

  private String explore(int status, String line) {
    assertThat(lab.run(("explore " + line).split(" "))).as(lab.err()).isEqualTo(status);
    return lab.out();
  }

  @Test
  void courseWithoutHintsHidesRuleAndLineUnlessTheUserAsks() throws IOException {
    // A bug that the first run shows, because each search shrinks its run.
    Path peer = HandedIn.correct(root, "bob").resolve("PaxosPeer.java");
    Files.writeString(
        peer, Files.readString(peer).replace("AcceptArgs(seq, n, v)", "AcceptArgs(seq, n, 7)"));
    String search = "--jobs 1 --proposers 1 --solution " + peer.getParent();
    course("{\"hints\": \"none\"}");

    assertThat(explore(ExitStatus.FAILED, search))
        .doesNotContain("value-proposed", "PaxosPeer.java:");
    assertThat(explore(ExitStatus.FAILED, search + " --hints rule"))
        .contains("value-proposed", "PaxosPeer.java:");
    Files.writeString(
        root.resolve("1.json"), explore(ExitStatus.FAILED, search + " --shard 1/1 --json"));
    assertThat(explore(ExitStatus.FAILED, "--merge 1.json"))
        .doesNotContain("value-proposed", "PaxosPeer.java:");
  }

  @Test
  void searchOfAnotherLabUsesTheCoursesHintsAndWarnsAboutPaxosOptions() throws IOException {
    writeLock();
    Path server = root.resolve("labs/lock/reference/LockServer.java");
    Files.writeString(
        server, Files.readString(server).replace("SwapReply(text)", "SwapReply(\"?\")"));
    String search = "--lab lock --solution reference";
    String none = explore(ExitStatus.FAILED, search + " --hints none");
    assertThat(explore(ExitStatus.FAILED, search)).isNotEqualTo(none);
    assertThat(lab.err()).doesNotContain("warning");
    course("{\"labs\": \"lock\", \"hints\": \"none\"}");

    assertThat(explore(ExitStatus.FAILED, search + " --peers 3 --jobs 2")).isEqualTo(none);
    assertThat(lab.err()).contains("warning", "--peers", "lab lock").doesNotContain("--jobs");
  }

  @Test
  void searchOfALabReportsTheSameRunsForAnyNumberOfJobs() throws IOException {
    writeLock();
    String search = "--lab lock --solution reference --budget 25 --jobs ";

    assertThat(explore(ExitStatus.PASSED, search + 3))
        .contains("25 runs")
        .isEqualTo(explore(ExitStatus.PASSED, search + 1));
  }

  @Test
  void optionWithoutEffectIsNamedAndChangesNoExitStatus() throws IOException {
    String ada = "--solution " + HandedIn.correct(root, "ada") + " --budget 1";

    explore(ExitStatus.PASSED, ada + " --exhaustive --seed 4");
    assertThat(lab.err()).contains("warning", "--seed", "--exhaustive");
    Files.writeString(
        root.resolve("1.json"), explore(ExitStatus.PASSED, ada + " --shard 1/1 --json"));
    assertThat(lab.err()).isEmpty();
    explore(ExitStatus.PASSED, "--merge 1.json --budget 9 --crashes");
    assertThat(lab.err()).contains("warning", "--budget, --crashes", "--merge");
  }

  @Test
  void errorInTheCourseFileDoesNotStopASearch() throws IOException {
    course("{\"hints\": \"few\"}");

    explore(ExitStatus.PASSED, "--solution " + HandedIn.correct(root, "ada") + " --budget 1");
    assertThat(lab.err()).contains("warning", "few");
  }
}
