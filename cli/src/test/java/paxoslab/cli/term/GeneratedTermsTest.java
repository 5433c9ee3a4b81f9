package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.term.TermFiles.Download;
import paxoslab.junit.TestLevel;
import paxoslab.pipeline.InMemoryTempDir;

/**
 * Runs random sequences of grading commands. After each, a student's grades equal those of {@link
 * GradeModel}, or the command names the student with a remedy and exits with 1. {@code
 * -Dlab.terms=N} and {@code -Dlab.terms.from=SEED} choose the terms.
 */
@Tag("slow")
class GeneratedTermsTest {
  private static final int TERMS = Integer.getInteger("lab.terms", TestLevel.NIGHTLY ? 1000 : 8);
  private static final int STEPS = 10;

  /** Leaves few tests in each lab, because every command reads their settings. */
  private static final List<String> LEFT_OUT =
      List.of("A03 A04 A05 A06 A07 A08 A09 A1 B C D E F G", "L M N O S", "Q R");

  private static final int REFUSED = 2;
  private static final int INTERRUPTED = 130;

  @TempDir(factory = InMemoryTempDir.class)
  private Path root;

  private final PreparedWorkers workers = new PreparedWorkers();
  private final List<String> commands = new ArrayList<>();

  /** One results folder, or one for each stage. */
  private final List<ModelledResults> folders = new ArrayList<>();

  private Random random;
  private TermFiles files;
  private Lab program;

  static IntStream seeds() {
    int first = Integer.getInteger("lab.terms.from", 1);
    return IntStream.range(first, first + TERMS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void gradesEqualTheModelAfterEveryCommand(int seed) throws IOException {
    random = new Random(new SplittableRandom(seed).nextLong());
    program = new Lab(root, workers);
    files = new TermFiles(root, random);
    if (seed % 4 == 0) {
      writeStages();
    } else {
      writeCourse(seed % 4);
    }
    try {
      for (int step = 0; step < STEPS; step++) {
        takeStep(pick(folders));
      }
      followRemedies();
    } catch (AssertionError e) {
      throw new AssertionError(
          "seed %d: %s%n%s%n%s"
              .formatted(
                  seed, e.getMessage(), String.join("\n", commands), program.out() + program.err()),
          e);
    }
  }

  private void writeCourse(int labCount) throws IOException {
    ModelledResults results =
        new ModelledResults(
            root.resolve("results"),
            IntStream.range(0, labCount).mapToObj(TermFiles::deadline).toList());
    folders.add(results);
    List<String> labs = new ArrayList<>();
    for (int lab = 0; lab < labCount; lab++) {
      results.downloads.addAll(files.write(lab, lab, labCount));
      labs.add(
          "{'lab': '%s', 'weight': 1000, 'due': '%s', 'leaveOut': '%s'}"
              .formatted(TermFiles.LABS.get(lab), TermFiles.deadline(lab), LEFT_OUT.get(lab)));
    }
    writeCourseFile("'labs': " + labs);
  }

  private void writeStages() throws IOException {
    List<String> stages = new ArrayList<>();
    for (int stage = 0; stage < 2; stage++) {
      ModelledResults results =
          new ModelledResults(root.resolve("week" + stage), List.of(TermFiles.deadline(stage)));
      folders.add(results);
      results.downloads.addAll(files.write(stage, 0, 1));
      stages.add(
          "{'stage': 'week%d', 'lessons': 'A0%d', 'due': '%s'}"
              .formatted(stage, stage + 1, TermFiles.deadline(stage)));
    }
    writeCourseFile("'stages': " + stages);
  }

  private void writeCourseFile(String fields) throws IOException {
    String course =
        "{'zone': 'UTC', 'visibility': 'after_published', 'late': {'percentPerDay': %d}, %s}";
    Files.writeString(
        root.resolve("course.json"),
        course.formatted(GradeModel.PERCENT_PER_DAY, fields).replace('\'', '"'));
  }

  private void takeStep(ModelledResults results) throws IOException {
    Download download = pick(results.downloads);
    int student = pick(List.copyOf(download.uploads().keySet()));
    int lab = results.labOf(download);
    switch (random.nextInt(results.hasTables() ? 12 : 2)) {
      case 0 -> gradeInShards(results);
      case 1, 2, 3, 4 -> grade(results, download, "");
      case 5 -> interrupt(results, download);
      case 6 -> refuse(results, results.folder);
      case 7 -> extend(results, download, student);
      case 8 -> giveWorksheet(results, download);
      case 9 -> {
        appeal(results, results.folder, download, student);
        check(results, "");
      }
      case 10 -> {
        results.add(download);
        results.model.accept(download.uploads().get(student));
        check(
            results,
            input(results, download)
                + " --regrade "
                + files.submission(download.assignment(), student).replace(' ', '+'));
      }
      default -> {
        results.publishedLabs.add(lab);
        grade(results, download, "--publish");
      }
    }
  }

  /** Grading the downloads again, as the output advises, must settle every grade. */
  private void followRemedies() throws IOException {
    for (ModelledResults results : folders) {
      int status = results.hasTables() ? check(results, "") : 0;
      for (int turn = 0; status != 0; turn++) {
        // A newly graded version may make one from an earlier download relevant.
        assertThat(turn).isLessThan(2 * results.downloads.size());
        status = grade(results, results.downloads.get(turn % results.downloads.size()), "");
      }
    }
  }

  private String input(ModelledResults results, Download download) {
    String stage = folders.size() > 1 ? " --stage " + results.folder.getFileName() : "";
    return "--in " + download.folder() + " --roster " + download.roster() + stage;
  }

  private int grade(ModelledResults results, Download download, String options) throws IOException {
    results.add(download);
    return check(results, input(results, download) + " " + options);
  }

  /** Grades one or two downloads into parts, and merges them with one command. */
  private void gradeInShards(ModelledResults results) throws IOException {
    List<String> parts = new ArrayList<>();
    String unfinished = null;
    for (Download download :
        new LinkedHashSet<>(List.of(pick(results.downloads), pick(results.downloads)))) {
      results.add(download);
      int count = 1 + random.nextInt(2);
      for (int index = 1; index <= count; index++) {
        // Later steps reuse these folders, as a cluster's job script does.
        String part = results.folder.getFileName() + "-part" + parts.size();
        parts.add(part);
        String shard =
            "%s --out %s --shard %d/%d".formatted(input(results, download), part, index, count);
        if (unfinished == null && random.nextInt(6) == 0) {
          workers.resultsLeft = random.nextInt(2);
          unfinished = shard;
          assertThat(run(shard)).isNotEqualTo(REFUSED);
          continue;
        }
        assertThat(run(shard)).isZero();
        switch (random.nextInt(6)) {
          case 0 -> refuse(results, root.resolve(part));
          case 1 -> appeal(results, root.resolve(part), download, 0);
          default -> {}
        }
      }
    }
    Collections.shuffle(parts, random);
    String merge = "--merge " + String.join(" ", parts);
    check(results, merge);
    if (unfinished != null) {
      assertThat(run(unfinished)).isZero();
      check(results, merge);
    }
  }

  private void interrupt(ModelledResults results, Download download) throws IOException {
    results.add(download);
    workers.resultsLeft = random.nextInt(3);
    assertThat(run(input(results, download) + " --out " + results.folder.getFileName()))
        .isIn(0, 1, INTERRUPTED);
    if (random.nextBoolean()) {
      grade(results, download, "");
    } else {
      check(results, "");
    }
  }

  /** Runs a command with a mistake, which must leave the folder as it was. */
  private void refuse(ModelledResults results, Path folder) throws IOException {
    Download download = pick(results.downloads);
    Files.writeString(root.resolve("broken.csv"), "email,due\n" + TermFiles.email(0) + ",soon\n");
    String mistake = pick(List.of("--roster broken.csv", "--regrade nobody", "--after nowhere"));
    Map<Path, String> before = contents(folder);
    assertThat(
            run(
                "--in %s --out %s --publish %s"
                    .formatted(download.folder(), folder.getFileName(), mistake)))
        .isEqualTo(REFUSED);
    assertThat(changedFiles(folder, before)).as("changed by a refused command").isEmpty();
  }

  private void extend(ModelledResults results, Download download, int student) throws IOException {
    Instant deadline =
        TermFiles.deadline(download.assignment()).plus(Duration.ofDays(pick(List.of(1, 2, 5, 40))));
    Files.writeString(
        root.resolve("extension.csv"),
        "email,due\n" + TermFiles.email(student) + "," + deadline + "\n");
    results.model.replaceDeadline(student, results.labOf(download), deadline);
    check(results, "--roster extension.csv --lab " + TermFiles.LABS.get(results.labOf(download)));
  }

  /** Gives Moodle's worksheet without its download. Only its extensions may count. */
  private void giveWorksheet(ModelledResults results, Download download) throws IOException {
    if (!files.usesMoodle) {
      extend(results, download, 0);
      return;
    }
    int lab = results.labOf(download);
    download
        .extensions()
        .forEach((student, deadline) -> results.model.extend(student, lab, deadline));
    check(results, "--roster " + download.roster() + " --lab " + TermFiles.LABS.get(lab));
  }

  /** Adds a row to the changes in the results or a part, if the student has a grade there. */
  private void appeal(ModelledResults results, Path top, Download download, int student)
      throws IOException {
    int lab = results.labOf(download);
    Path labFolder = results.labFolder(top, lab);
    if (ModelledResults.row(labFolder.resolve("grades.csv"), student).isPresent()) {
      String row = "%s,+7,Appeal %d,Ray\n".formatted(TermFiles.email(student), commands.size());
      Files.writeString(labFolder.resolve("changes.csv"), row, StandardOpenOption.APPEND);
      commands.add("# " + root.relativize(labFolder) + ": " + row.strip());
      results.model.appeal(student, lab, 7);
    }
  }

  /**
   * Runs a command, sometimes twice, and compares its tables with the model; returns its status.
   */
  private int check(ModelledResults results, String options) throws IOException {
    String command = options + " --out " + results.folder.getFileName();
    ModelledResults first = folders.get(0);
    ModelledResults last = folders.get(folders.size() - 1);
    if (results != first && first.hasTables() && results.earlierStage == null) {
      command += " --after " + first.folder.getFileName();
      results.earlierStage = first;
    }
    Set<Integer> staleBefore = results == last ? Set.of() : staleSums(last);
    int status = run(command);
    assertThat(status).as("the exit status").isIn(0, 1);
    Set<Integer> stale = staleSums(last);
    stale.removeAll(staleBefore);
    for (int student = 0; student < TermFiles.NAMES.size(); student++) {
      List<String> differences = results.differences(student);
      if (stale.contains(student)) {
        differences.add("sum.csv is stale");
      }
      if (status != 1 || !isNamedWithRemedy(student)) {
        assertThat(differences).as("student " + student).isEmpty();
      }
    }
    if (random.nextInt(8) == 0) {
      Map<Path, String> before = contents(results.folder);
      run(command);
      // Hidden files may list the same facts in another order.
      assertThat(changedFiles(results.folder, before))
          .as("changed by a repeated command")
          .allMatch(file -> file.toString().startsWith("."));
    }
    return status;
  }

  private static Set<Integer> staleSums(ModelledResults results) throws IOException {
    Set<Integer> students = new HashSet<>();
    for (int student = 0; student < TermFiles.NAMES.size(); student++) {
      if (!results.hasCurrentSum(student)) {
        students.add(student);
      }
    }
    return students;
  }

  /** True if a paragraph of the output has the student's address and a command. */
  private boolean isNamedWithRemedy(int student) {
    return Stream.of(program.out().split("\\R\\R"))
        .anyMatch(
            paragraph ->
                paragraph.contains(TermFiles.email(student)) && paragraph.contains("lab grade"));
  }

  /** Runs {@code ./lab grade}. A plus stands for a space within an argument. */
  private int run(String options) {
    int status =
        program.run(
            Stream.of(("grade " + options).split(" +"))
                .map(argument -> argument.replace('+', ' '))
                .toArray(String[]::new));
    commands.add("./lab grade " + options + "  # status " + status);
    workers.resultsLeft = Integer.MAX_VALUE;
    return status;
  }

  private static Set<Path> changedFiles(Path folder, Map<Path, String> before) throws IOException {
    Map<Path, String> after = contents(folder);
    Set<Path> changed = new TreeSet<>(before.keySet());
    changed.addAll(after.keySet());
    changed.removeIf(file -> Objects.equals(before.get(file), after.get(file)));
    return changed;
  }

  private static Map<Path, String> contents(Path folder) throws IOException {
    Map<Path, String> contents = new HashMap<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        contents.put(folder.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }

    return contents;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
