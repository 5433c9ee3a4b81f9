package paxoslab.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.StaffTree;
import paxoslab.cli.bundle.BundledCourse;
import paxoslab.cli.bundle.StudentsCourse;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.config.ProjectRoot;
import paxoslab.store.Part;

/** The commands of a handout exist and mean its own lab, also in a zip of several labs. */
@Tag("slow")
class BundledCommandsTest {
  private static final Pattern LAB = Pattern.compile("(?:--lab |--part |-Dlab\\.part=)(\\w+)");
  private static final Pattern TESTS = Pattern.compile("(?:--only |-Dtest=)([\\w,]+)");

  /** The mention of an option, the command for a clone, the student's own test, and all labs. */
  private static final Pattern OF_NO_LAB =
      Pattern.compile("--only$|lab\\.grade|MyFirstTest|--lab all$");

  @TempDir private Path root;

  @Test
  void eachHandoutGradesItsOwnLab() throws IOException {
    StaffTree tree = StaffTree.in(root);
    tree.withCourse();
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"counter backup A B\"}");
    Map<String, byte[]> files =
        tree.bundled(StudentsCourse.files(root), StudentsCourse.untaughtLabFiles(root));
    Commands known = new Commands(ProjectRoot.ofProcess());

    for (LabContents lab : TaughtLabs.listedOrAll(root)) {
      String text = new String(files.get(lab.handout()), StandardCharsets.UTF_8);
      // The list of all labs precedes the Paxos handout.
      Markdown page =
          Markdown.of(
              lab.handout(),
              text.substring(text.indexOf("\n## " + BundledCourse.PAXOS_SECTION) + 1)
                  .lines()
                  .toList());
      List<String> commands = new ArrayList<>(page.spans());
      page.blocks("sh").forEach(block -> commands.addAll(block.text().lines().toList()));
      commands.removeIf(command -> !command.matches("(\\./lab|mvn) .*"));

      assertThat(commands).isNotEmpty();
      for (String command : commands) {
        assertThat(known.problemOfMention(command)).as(command).isEmpty();
        if (command.matches("\\S+ (test|submit).*") && !OF_NO_LAB.matcher(command).find()) {
          assertThat(labsOf(command)).as("%s: %s", lab.handout(), command).containsOnly(lab.name());
        }
      }
    }
  }

  private List<String> labsOf(String command) {
    Matcher tests = TESTS.matcher(command);
    if (!tests.find()) {
      return LAB.matcher(command).results().map(lab -> lab.group(1)).toList();
    }
    return LessonChoice.of(root, List.of(tests.group(1).split(","))).stream()
        .map(test -> test.lab() == null ? Part.of(test).name() : test.lab().name())
        .toList();
  }
}
