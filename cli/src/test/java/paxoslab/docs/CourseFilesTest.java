package paxoslab.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;
import paxoslab.course.rubric.CourseLabs;

/** The files for running a course can be used as they are. */
class CourseFilesTest {
  private static final Path COURSE = PagesTest.ROOT.resolve("docs/instructor");
  private static final Commands COMMANDS = new Commands(PagesTest.ROOT);

  static Stream<String> workflows() throws IOException {
    return files().filter(name -> name.endsWith(".yml"));
  }

  private static Stream<String> files() throws IOException {
    try (Stream<Path> files = Files.list(COURSE)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList().stream();
    }
  }

  private static Map<String, Object> workflow(String name) throws IOException {
    LoaderOptions strict = new LoaderOptions();
    strict.setAllowDuplicateKeys(false);
    DumperOptions unused = new DumperOptions();
    return new Yaml(
            new SafeConstructor(strict), new Representer(unused), unused, strict, new OnlyText())
        .load(Files.readString(COURSE.resolve(name)));
  }

  /** Reads every scalar as a string, because YAML would take the key "on" for a boolean. */
  private static final class OnlyText extends Resolver {
    @Override
    protected void addImplicitResolvers() {}
  }

  private static Map<?, ?> map(Object value) {
    assertThat(value).isInstanceOf(Map.class);
    return (Map<?, ?>) value;
  }

  /** The steps of all jobs. */
  private static List<Map<?, ?>> steps(Map<String, Object> workflow) {
    List<Map<?, ?>> steps = new ArrayList<>();
    for (Object job : map(workflow.get("jobs")).values()) {
      assertThat(map(job).get("runs-on")).asString().matches("ubuntu-\\d\\d\\.04");
      ((List<?>) map(job).get("steps")).forEach(step -> steps.add(map(step)));
    }
    return steps;
  }

  /** Each plan in the syllabus must be usable as course.json. */
  @Test
  void weightsOfEachCoursePlanAddUpToAHundred(@TempDir Path folder) throws IOException {
    List<Markdown.Block> plans = Markdown.read(COURSE.resolve("syllabus.md")).blocks("json");
    assertThat(plans).hasSize(6);
    for (Markdown.Block plan : plans) {
      Path file = Files.writeString(folder.resolve("course.json"), plan.text());
      assertThat(
              CourseLabs.read(file).weights().values().stream()
                  .mapToInt(Optional::orElseThrow)
                  .sum())
          .as(plan.place())
          .isEqualTo(100);
    }
  }

  @Test
  void plansNameRunsByTheirTitles() throws IOException {
    List<String> titles = new ArrayList<>();
    for (String folder : List.of("docs/gallery", "labs")) {
      try (Stream<Path> files = Files.walk(PagesTest.ROOT.resolve(folder))) {
        for (Path run : files.filter(file -> file.toString().endsWith(".jsonl")).toList()) {
          String header = Files.readAllLines(run).getFirst();
          titles.add(JsonParser.parseString(header).getAsJsonObject().get("title").getAsString());
        }
      }
    }

    assertThat(inTables("syllabus.md", "\"([^\"]+)\"")).isNotEmpty().isSubsetOf(titles);
    assertThat(inTables("in-class.md", "^\\| \\d+ \\| ([A-Z][^|]*) \\|"))
        .isNotEmpty()
        .isSubsetOf(titles);
  }

  /** What the pattern's group matches in the rows of a page's tables. */
  private static List<String> inTables(String page, String pattern) throws IOException {
    return Files.readAllLines(COURSE.resolve(page)).stream()
        .filter(line -> line.startsWith("|"))
        .flatMap(row -> Pattern.compile(pattern).matcher(row).results())
        .map(match -> match.group(1))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void workflowIsYamlAndEachStepRunsOrUsesSomething(String name) throws IOException {
    Map<String, Object> workflow = workflow(name);

    assertThat(workflow).containsKeys("name", "on", "permissions", "jobs");
    assertThat(steps(workflow))
        .isNotEmpty()
        .allSatisfy(
            step -> assertThat(step.containsKey("run")).isNotEqualTo(step.containsKey("uses")));
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void commandsOfAWorkflowExist(String name) throws IOException {
    List<String> commands =
        steps(workflow(name)).stream()
            .filter(step -> step.containsKey("run"))
            .map(step -> step.get("run").toString())
            .toList();

    assertThat(commands).anyMatch(command -> command.startsWith("sh lab grade "));
    assertThat(commands)
        .as("a repository made on Windows has no executable launcher")
        .noneMatch(command -> command.contains("./lab"));
    for (String command : commands) {
      assertThat(COMMANDS.problem(command.replace("sh lab ", "./lab ")))
          .as(name + ": " + command)
          .isEmpty();
      if (command.contains("apt-get install")) {
        assertThat(command).containsSubsequence("apt-get update &&", "apt-get install");
      }
    }
  }

  /** Runs the steps after the checkouts, with a student's project as the repository. */
  @ParameterizedTest
  @ValueSource(strings = {"{\"lab\": \"A\"}", "{\"lab\": \"A\"}, {\"lab\": \"B\"}"})
  @DisabledOnOs(
      value = {OS.WINDOWS, OS.MAC},
      disabledReason = "needs GNU find and tail")
  void studentsWorkflowPrintsScoresAndKeepsFeedbackPages(String labs, @TempDir Path work)
      throws Exception {
    Path root = Files.createDirectories(work.resolve("lab"));
    Files.writeString(root.resolve("course.json"), "{\"labs\": [" + labs + "]}");
    HandedIn.store(work, "handed-in");
    Files.createDirectories(work.resolve("handed-in/labs/raft"));
    List<Map<?, ?>> steps = steps(workflow("github-students.yml"));
    List<String> commands =
        steps.stream().filter(s -> s.containsKey("run")).map(s -> s.get("run").toString()).toList();
    Object kept = map(steps.getLast().get("with")).get("path");

    String[] grade = commands.get(0).substring("sh lab ".length()).split(" ");
    assertThat(new Lab(root, new VerdictWorkers()).run(grade)).isZero();

    int count = labs.split(",").length;
    assertThat(shell(work, commands.get(1)).filter(line -> line.contains("\"scores\"")))
        .hasSize(count);
    assertThat(shell(work, "find " + kept + " -name '*.html' ! -name total.html")).hasSize(count);
  }

  private static Stream<String> shell(Path directory, String command) throws Exception {
    Process shell =
        new ProcessBuilder("sh", "-c", command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output.lines();
  }

  @Test
  void studentsWorkflowDoesNotUseTheSecretSeed() throws IOException {
    assertThat(Files.readString(COURSE.resolve("github-students.yml")))
        .as("a student's workflow can print it")
        .doesNotContain("LAB_SECRET_SEED");
  }

  @Test
  void matrixHasAllShardsAndTheMergeReadsThem() throws IOException {
    Map<?, ?> jobs = map(workflow("github-matrix.yml").get("jobs"));
    Map<?, ?> matrix = map(map(map(jobs.get("shard")).get("strategy")).get("matrix"));
    String text = Files.readString(COURSE.resolve("github-matrix.yml"));

    assertThat(matrix.get("shard")).isEqualTo(List.of("1", "2", "3", "4"));
    assertThat(text)
        .contains("--shard \"${{ matrix.shard }}/4\"")
        .containsPattern("--merge part1 part2 part3 part4 .*--roster ");
    assertThat(text.lines().filter(line -> line.strip().startsWith("path: ")))
        .as("GitHub leaves hidden files out, which hold roster and rubric")
        .hasSize(2)
        .allMatch(line -> line.endsWith(".tar.gz"));
  }

  @Test
  void slurmScriptGradesOneShardForEachTask() throws IOException {
    List<String> script = Files.readAllLines(COURSE.resolve("grade.slurm"));

    assertThat(script).contains("#SBATCH --array=1-8");
    assertThat(script.getLast()).contains("--shard \"$SLURM_ARRAY_TASK_ID/8\"");
    assertThat(COMMANDS.problem(script.getLast())).isEmpty();
  }

  @Test
  void indexLinksToEveryFileForInstructors() throws IOException {
    Markdown page = Markdown.read(COURSE.resolveSibling("README.md"));

    assertThat(page.links()).containsAll(files().map(file -> "instructor/" + file).toList());
  }
}
