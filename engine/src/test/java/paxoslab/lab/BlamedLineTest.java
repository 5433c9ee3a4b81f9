package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;

/** A law's clue leads to the wrong line, also in servers that differ from the reference. */
@Tag("slow")
class BlamedLineTest {
  private static final String FILE = "RaftServer.java";

  private Finding unsearched;
  private Finding searched;

  /** Puts a bug into a correct server, and returns the code that a replay points to. */
  private String blamed(String style, String lesson, String right, String wrong) {
    Path root = ProjectRoot.ofProcess();
    InstalledLab lab = Labs.find("raft", root);
    Sources correct =
        lab.sources(root.resolve("engine/src/test/labs/raft/" + style).toString(), root);
    return blamed(lab, correct, FILE, lesson, right, wrong);
  }

  private String blamed(
      InstalledLab lab, Sources correct, String file, String lesson, String right, String wrong) {
    Map<String, String> files = new HashMap<>(correct.files());
    assertThat(files.get(file)).containsOnlyOnce(right);
    files.put(file, files.get(file).replace(right, wrong));
    LessonMethod method = FaultyRun.lesson(lab, lesson);

    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(SolutionCompiler.compile(correct.with("wrong", files)), pool);
      SeedRun run =
          LongStream.rangeClosed(1, 20)
              .mapToObj(seed -> runner.run(method, seed))
              .filter(outcome -> !outcome.passed())
              .findFirst()
              .orElseThrow();
      unsearched = run.failure().orElseThrow();
      searched = runner.replay(method, run.trace()).failure().orElseThrow();
    }
    int number = searched.line().place().orElseThrow().line();
    return files.get(file).lines().toList().get(number - 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tasks     | T17 | votedFor == NOBODY && newer           | votedFor == NOBODY && me >= 0
          tasks     | T05 | if (args.term() == term)              | if (args.term() <= term)
          tasks     | T04 | 2 * votes[0] > servers.size()         | 2 * votes[0] >= servers.size()
          callbacks | T07 | standing && state.term() == args.term() | standing && args.term() > 0
          tasks     | T01 | 300 + env.random().nextInt(300)       | 301
          tasks     | T02 | Duration.ofMillis(100)                | Duration.ofMillis(700)
          callbacks | T04 | votes.size() > servers.size() / 2     | votes.size() >= servers.size() / 2
          callbacks | T03 | me, length(), termOf(length())        | me, length(), state.term()
          """)
  void replayNamesTheLineWithTheBug(String style, String lesson, String right, String wrong) {
    assertThat(blamed(style, lesson, right, wrong)).contains(wrong);
    assertThat(searched.where())
        .as("by which reports group failed lessons")
        .isEqualTo(unsearched.where())
        .isNotEqualTo(searched.line());
  }

  @Test
  void builtInCluesDoNotDependOnStudentsIdentifiers() throws IOException {
    Pattern clue = Pattern.compile("\\.(?:at|decidedAt)\\(\\s*((?:\"[^\"]*\",?\\s*)+)\\)");
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(ProjectRoot.ofProcess().resolve("labs"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        clue.matcher(Files.readString(file))
            .results()
            .forEach(found -> names.addAll(List.of(found.group(1).split(",\\s*"))));
      }
    }

    assertThat(names).isNotEmpty().allMatch(name -> name.matches("\"(new \\w+|\\.?\\w+\\(\\))\""));
  }

  @Tag("ci")
  @Test
  void aConditionThatDoesNotChangeTheReplyIsNotNamed() {
    Path root = ProjectRoot.ofProcess();
    InstalledLab lab = Labs.find("backup", root);
    String right = "      return new DepositReply(false, 0);";
    String wrong = right.replace("false", "true");

    assertThat(
            blamed(
                lab, lab.referenceInStudentPackage(root), "BankServer.java", "V11", right, wrong))
        .isEqualTo(wrong);
  }

  @Test
  void missingSyncIsBlamedOnTheReplyAndNotOnASharedWrite() {
    String line =
        blamed(
            "tasks", "T22", "env.disk().sync();\n    return new VoteReply", "return new VoteReply");

    assertThat(line).contains("return new VoteReply");
  }
}
