package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.bundle.StaffTree;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.JsonFile;
import paxoslab.config.ProjectRoot;
import paxoslab.course.grading.HandedIn;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.GeneratedCourse;
import paxoslab.course.rubric.GeneratedCourse.LabSettings;
import paxoslab.course.rubric.GeneratedCourse.Suite;
import paxoslab.course.rubric.LabPoints;
import paxoslab.junit.TestLevel;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/** The bundle, its handouts, {@code test}, {@code grade} and the autograder agree on a course. */
@Tag("slow")
class GeneratedCoursesTest {
  private static final Pattern LISTED_TEST =
      Pattern.compile("(?m)^  ([A-Z]\\d\\d) .* (\\d+) points?$");
  private static final Pattern ID_RANGE = Pattern.compile("([A-Z])(\\d\\d)(?: to [A-Z](\\d\\d))?");
  private static final String OWN_TEST =
      """
      import paxoslab.junit.*;
      class Test%1$s {
        @Lesson(id = "%1$s", title = "An instructor's test", points = 7)
        void run(@Peers(3) Cluster cluster) {}
      }
      """;

  @TempDir private static Path root;
  @TempDir private Path scratch;

  private final Lab staff = new Lab(root, new VerdictWorkers());

  @BeforeAll
  static void writeProject() throws IOException {
    StaffTree tree = StaffTree.in(root);
    tree.withCourse();
    tree.put("lessons/src/TestY01.java", OWN_TEST.formatted("Y01"));
    tree.put("lessons/src/hidden/TestY02.java", "package hidden;" + OWN_TEST.formatted("Y02"));
    HandedIn.store(root.resolve("in"), "ada");
    Files.writeString(
        root.resolve("in/ada/Durable.java"),
        "package paxoslab.student; class Durable { Object disk = env.disk(); }");
    for (LabContents lab : LabContents.all(root)) {
      Path reference = root.resolve("labs/" + lab.name() + "/reference");
      // Without a reference, the autograder command doesn't spend time on running the tests.
      if (Files.isDirectory(reference)) {
        Folders.delete(reference);
      }
    }
  }

  static IntStream seeds() {
    if (TestLevel.NIGHTLY) {
      return IntStream.range(0, 20);
    }
    return IntStream.range(0, TestLevel.CI ? 5 : 2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allCommandsAgreeWithTheCourse(int seed) throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Assignment> labs = pickLabs(seed, random);
    List<String> names = labs.stream().map(Assignment::name).toList();
    GeneratedCourse course = writeCourse(labs, random);
    for (Assignment lab : labs) {
      if (lab instanceof LabAssignment(InstalledLab installed)) {
        handIn(installed);
      }
    }

    Path student = writeStudentsFiles();
    ResultFolder results = new ResultFolder(scratch.resolve("results"));
    staff.setSecret("s");
    // The course has a penalty but no deadline, which only an autograder's format accepts.
    run(staff, "grade", "--in", "in", "--out", results.root().toString(), "--format", "autolab");

    assertThat(CourseFile.ofProject(student).labs()).map(Assignment::name).isEqualTo(names);
    for (LabContents contents : TaughtLabs.listed(root)) {
      String lab = contents.name();
      Map<String, Integer> visible = course.lab(lab).shownPoints();
      int maximum = course.lab(lab).maximum();
      String total = String.format(Locale.ROOT, "Total.* %,d points?\\R", maximum);
      assertThat(listedPoints(staff, lab)).as("the staff's tests").isEqualTo(visible);
      assertThat(staff.out()).containsPattern(total);
      Lab studentsLab = new Lab(student);
      assertThat(listedPoints(studentsLab, lab)).as("the students' tests").isEqualTo(visible);
      assertThat(studentsLab.out()).containsPattern(total);
      assertTableHas(Files.readString(student.resolve(contents.handout())), visible, maximum);
      assertThat(gradedPoints(names.size() > 1 ? results.lab(lab) : results))
          .as("grade")
          .isEqualTo(course.lab(lab).points());
    }
    assertThat(autogradedPoints(names.getFirst())).isEqualTo(course.lab(names.getFirst()).points());
  }

  static IntStream manySeeds() {
    return IntStream.range(0, Integer.getInteger("lab.courses", TestLevel.NIGHTLY ? 1000 : 40));
  }

  @ParameterizedTest
  @MethodSource("manySeeds")
  void studentsCopyAndHandoutsAgreeWithTheCourse(int seed) throws IOException {
    Random random = new Random(new SplittableRandom(-1 - seed).nextLong());
    List<Assignment> labs = pickLabs(seed, random);
    GeneratedCourse course = writeCourse(labs, random);
    Path file = root.resolve("course.json");
    CourseFile staffsCourse = CourseFile.read(file, root);

    String copy =
        CourseFileRedactor.redact(staffsCourse, JsonFile.readObject("course.json", course.text()));
    CourseFile studentsCourse = CourseFile.read(Files.writeString(file, copy), root);

    assertThat(copy).doesNotContain("secret", "\"hidden\"", "Y02");
    HandoutAdapter adapter = new HandoutAdapter(staffsCourse);
    for (LabContents contents : TaughtLabs.listed(root)) {
      Assignment lab = Assignment.of(contents.name(), root);
      LabSettings model = course.lab(lab.name());
      LabPoints seen = studentsCourse.points(lab);
      Map<String, Integer> points = new TreeMap<>();
      seen.counted().tests().forEach(test -> points.put(test.id(), test.points()));
      assertThat(points).as("%s%n%s", course.text(), copy).isEqualTo(model.shownPoints());
      assertThat(seen.maximum() + studentsCourse.hiddenPoints(lab)).isEqualTo(model.maximum());
      assertThat(studentsCourse.describeUnsafeLimit(lab))
          .contains(model.maximum() * 70 / 100 + " of " + model.maximum());
      String page = Files.readString(ProjectRoot.ofProcess().resolve(contents.handout()));
      assertTableHas(
          lab instanceof Part ? adapter.adapt(page) : adapter.adaptLab(page, lab),
          points,
          model.maximum());
    }
  }

  /** One lab with its own folder, and up to three parts of Paxos. */
  private static List<Assignment> pickLabs(int seed, Random random) {
    List<String> others =
        LabContents.all(root).stream()
            .map(LabContents::name)
            .filter(name -> name.length() > 1)
            .toList();
    List<String> names = new ArrayList<>(List.of(others.get(seed % others.size())));
    names.addAll(List.of(List.of("A"), List.<String>of(), List.of("A", "B", "D")).get(seed % 3));
    Collections.shuffle(names, random);
    return names.stream().map(name -> Assignment.of(name, root)).toList();
  }

  private static GeneratedCourse writeCourse(List<Assignment> labs, Random random)
      throws IOException {
    List<Suite> suites = new ArrayList<>();
    for (Assignment lab : labs) {
      List<LessonMethod> tests = new ArrayList<>(lab.lessons());
      if (lab.name().equals("A")) {
        tests.addAll(LessonMethod.named("Y", OwnLessons.load(root)));
      }
      suites.add(Suite.of(lab.name(), tests));
    }
    GeneratedCourse course =
        GeneratedCourse.of(suites, random, /* hasTopics= */ true)
            .withoutHiddenSources()
            .perhapsWithStage(random);
    Files.write(root.resolve("course.json"), course.file(random));
    return course;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'attested': {'share': 50}, 'lessons': [{'id': 'F08', 'points': 300}]}",
        "{'lessons': [{'id': 'F08', 'points': 90}, {'id': 'Y02', 'points': 900}]}",
        "{'leaveOut': 'Y02', 'lessons': [{'id': 'Y02', 'points': 9}]}",
        "{'stages': [{'stage': '1', 'lessons': 'A Y02'}, {'stage': '2', 'lessons': 'Y'},], 'lessons': [{'id': 'Y02'}]}",
        "{'leaveOut': 'G', 'due': null, 'labs': [{'lab': 'A', 'leaveOut': null}]}",
        "{'topics': [{'topic': 'B', 'points': 101}], 'lessons': [{'id': 'Y02', 'visibility': 'hidden'}]}"
      })
  void removingSecretsChangesNoVisibleTest(String course) throws IOException {
    Files.writeString(root.resolve("course.json"), course);

    Path student = writeStudentsFiles();

    Map<String, Integer> points = listedPoints(staff, "A");
    int maximum = CourseFile.ofProject(root).points(Assignment.of("A", root)).maximum();
    assertThat(listedPoints(new Lab(student), "A")).isEqualTo(points);
    assertTableHas(Files.readString(student.resolve("handout.md")), points, maximum);
    assertThat(student.resolve("handout.md")).content(StandardCharsets.UTF_8).doesNotContain("Y02");
  }

  private Path writeStudentsFiles() throws IOException {
    Path student = scratch.resolve("student");
    WholeFile.write(student.resolve("lessons/src/TestY01.java"), OWN_TEST.formatted("Y01"));
    for (Map.Entry<String, byte[]> file : StudentsCourse.files(root).entrySet()) {
      Path path = student.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
    return student;
  }

  /** Adds the reference solutions of a lab and its base to the submission. */
  private static void handIn(@Nullable InstalledLab lab) throws IOException {
    if (lab == null) {
      return;
    }
    handIn(lab.baseLab());
    for (Path folder : List.of(lab.originFolder(), lab.folder())) {
      Path reference =
          ProjectRoot.ofProcess().resolve("labs/" + folder.getFileName() + "/reference");
      for (Path file : Folders.files(reference, 1)) {
        WholeFile.write(
            root.resolve("in/ada/" + lab.kit().apiLab() + "/" + file.getFileName()),
            Files.readString(file)
                .replace(folder.getFileName() + ".reference", lab.studentPackage()));
      }
    }
  }

  private static void run(Lab lab, String... arguments) {
    assertThat(lab.run(arguments)).as(() -> lab.out() + lab.err()).isZero();
  }

  private static Map<String, Integer> listedPoints(Lab project, String lab) {
    run(project, "test", "--list", "--lab", lab);
    Map<String, Integer> points = new TreeMap<>();
    LISTED_TEST
        .matcher(project.out())
        .results()
        .forEach(test -> points.put(test.group(1), Integer.valueOf(test.group(2))));
    return points;
  }

  private static Map<String, Integer> gradedPoints(ResultFolder results) throws IOException {
    Map<String, Integer> points = new TreeMap<>();
    results
        .read("ada")
        .orElseThrow()
        .parts()
        .forEach(part -> points.merge(part.lesson(), part.points(), Integer::sum));
    return points;
  }

  /** Grades in the unpacked autograder, with the arguments that its script would pass. */
  private Map<String, Integer> autogradedPoints(String lab) throws IOException {
    Path zip = scratch.resolve("autograder.zip");
    Path source = scratch.resolve("source");
    run(staff, "autograder", "--lab", lab, zip.toString());
    try (FileSystem files = FileSystems.newFileSystem(zip)) {
      VerdictWorkers.copy(files.getPath("/"), source);
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "grade",
                root.resolve("in/ada").toString(),
                "--rubric",
                "rubric.json",
                "--format",
                "gradescope",
                "--out",
                "results"));
    arguments.addAll(Files.readAllLines(source.resolve("options")));
    run(new Lab(source, new VerdictWorkers()), arguments.toArray(String[]::new));
    return gradedPoints(new ResultFolder(source.resolve("results")));
  }

  private static void assertTableHas(String page, Map<String, Integer> points, int maximum) {
    List<List<String>> rows =
        page.lines()
            .dropWhile(line -> !line.endsWith("| points |"))
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> List.of(line.split(" *\\| *")))
            .toList();
    List<String> listed = new ArrayList<>();
    int sum = 0;
    for (List<String> row : rows.subList(2, rows.size())) {
      List<String> ids = idsIn(row.get(rows.getFirst().indexOf("tests")));
      listed.addAll(ids);
      int expected = ids.stream().mapToInt(id -> points.getOrDefault(id, 0)).sum();
      if (row.contains("all")) {
        expected = maximum;
      } else if (ids.isEmpty()) {
        expected = maximum - sum;
      }
      assertThat(Integer.parseInt(row.get(3))).as("%s", row).isEqualTo(expected);
      sum += row.contains("all") ? 0 : expected;
    }
    assertThat(sum).isEqualTo(maximum);
    assertThat(listed).containsExactlyInAnyOrderElementsOf(points.keySet());
  }

  private static List<String> idsIn(String cell) {
    List<String> ids = new ArrayList<>();
    for (MatchResult range : ID_RANGE.matcher(cell).results().toList()) {
      int last = Integer.parseInt(Objects.requireNonNullElse(range.group(3), range.group(2)));
      for (int number = Integer.parseInt(range.group(2)); number <= last; number++) {
        ids.add("%s%02d".formatted(range.group(1), number));
      }
    }
    return ids;
  }
}
