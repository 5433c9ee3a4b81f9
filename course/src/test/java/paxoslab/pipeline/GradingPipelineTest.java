package paxoslab.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.course.grading.EndedProcess;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Shard;
import paxoslab.course.grading.Verdicts;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.gradebook.ExportFormat;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.files.Folders;

/** However a term is graded, it gets the same grades, pages and upload files. */
@Tag("slow")
class GradingPipelineTest {
  private static final int TERMS = Integer.getInteger("lab.terms", TestLevel.NIGHTLY ? 100 : 6);
  private static final int UNINTERRUPTED = Integer.MAX_VALUE;
  private static final Map<Part, GradingSettings> JOBS = new EnumMap<>(Part.class);

  @TempDir(factory = InMemoryTempDir.class)
  private Path root;

  private SeededTerm term;

  @BeforeAll
  static void readRubrics(@TempDir Path folder) throws IOException {
    for (Part part : Part.values()) {
      String json = "{\"zone\": \"UTC\", \"late\": {\"percentPerDay\": 10}, \"due\": \"%s\"}";
      Path file =
          Files.writeString(
              folder.resolve("rubric.json"), json.formatted(SeededTerm.due(part.ordinal())));
      List<LessonMethod> tests = part.lessons().subList(0, 1);
      JOBS.put(
          part,
          new GradingSettings(
              "1", CourseRubric.read(file, tests, tests, folder), tests, null, 60, null));
    }
  }

  static IntStream seeds() {
    return IntStream.iterate(Integer.getInteger("lab.terms.from", 1), seed -> seed + 1)
        .limit(TERMS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shardsInterruptionsAndRepetitionsChangeNothing(int seed) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    term = SeededTerm.write(root, random);
    for (SeededTerm.Download download : term.downloads()) {
      grade("direct", download, null, UNINTERRUPTED);
      Step last =
          random.nextInt(3) == 0 ? interrupted(download, random) : sharded(download, random);
      last.run();
      assertSame(published("other"), published("direct"), download.folder() + " differs");

      if (random.nextInt(3) == 0) {
        Map<String, String> before = files("other", path -> !path.matches("(.*/)?\\..*"));
        last.run();
        assertSame(
            files("other", path -> !path.matches("(.*/)?\\..*")),
            before,
            download.folder() + " was repeated");
      }
      if (download.appellant().isPresent()) {
        appeal(download.appellant().get());
      }
    }
  }

  private interface Step {
    void run() throws Exception;
  }

  /** Stops a grading after a few results; returns the command that resumes it. */
  private Step interrupted(SeededTerm.Download download, Random random) throws Exception {
    grade("other", download, null, random.nextInt(4));
    return () -> grade("other", download, null, UNINTERRUPTED);
  }

  /** Grades into parts, which later downloads reuse as with SLURM; returns the final merge. */
  private Step sharded(SeededTerm.Download download, Random random) throws Exception {
    int count = 1 + random.nextInt(3);
    List<ResultFolder> parts = new ArrayList<>();
    for (int index = 1; index <= count; index++) {
      String part = "part" + index;
      parts.add(random.nextInt(index), new ResultFolder(root.resolve(part)));
      if (random.nextInt(8) == 0) {
        // The task is killed, and somebody merges too early.
        grade(part, download, new Shard(index, count), random.nextInt(2));
        merge("other", parts, download.roster());
      }
      grade(part, download, new Shard(index, count), UNINTERRUPTED);
    }
    return () -> merge("other", parts, download.roster());
  }

  private void appeal(String student) throws Exception {
    for (String out : List.of("direct", "other")) {
      Path table = root.resolve(out).resolve("grades.csv");
      List<String> before = Files.readAllLines(table);
      Path lab = root.resolve(term.labs().size() == 1 ? out : out + "/labs/A");
      Files.writeString(
          lab.resolve(ResultFolder.CHANGES),
          student + ",+10,Appeal,Ray\n",
          StandardOpenOption.APPEND);

      merge(out, List.of(), null);

      assertThat(Files.readAllLines(table))
          .hasSameSizeAs(before)
          .filteredOn(row -> !before.contains(row))
          .singleElement()
          .asString()
          .contains(student);
    }
  }

  private void grade(String out, SeededTerm.Download download, Shard shard, int stopAfter)
      throws Exception {
    Path roster = shard == null ? download.roster() : null;
    try (GradingPipeline pipeline = pipeline(out, stopAfter)) {
      new SubmittedFiles(List.of(), List.of(download.folder()), roster, List.of(), shard)
          .grade(pipeline, 1);
    }
  }

  private void merge(String out, List<ResultFolder> parts, Path roster) throws Exception {
    try (GradingPipeline pipeline = pipeline(out, 0)) {
      new PartMerge(pipeline, new MergedFolders(pipeline.course, parts, pipeline.listener))
          .run(roster);
    }
  }

  private GradingPipeline pipeline(String out, int stopAfter) throws IOException {
    ResultFolder results = new ResultFolder(root.resolve(out));
    AtomicInteger left = new AtomicInteger(stopAfter);
    boolean isAlone = term.labs().size() == 1;
    List<CourseLab> labs = new ArrayList<>();
    for (Part part : term.labs()) {
      String key = isAlone ? "" : part.name();
      GradingSettings job = JOBS.get(part);
      labs.add(
          new CourseLab(
              Assignment.of(part),
              key,
              isAlone ? results : results.lab(key),
              job.rubric(),
              100,
              true,
              new PreparedResults(job, left)));
    }
    // Nobody reads a part's pages, and they would take most of the time.
    Set<ExportFormat> formats =
        out.startsWith("part") ? Set.of() : Set.of(ExportFormat.CSV, ExportFormat.HTML);
    return new GradingPipeline(
        new Course(results, labs.get(0).rubric(), null, labs, isAlone),
        new GradeExport(formats, false, List.of()),
        new PipelineListener() {});
  }

  /** Workers that read the points off the sources, and are interrupted when none are left. */
  private record PreparedResults(GradingSettings settings, AtomicInteger left)
      implements CourseLab.Options {
    @Override
    public CourseRubric readRubric(Path file) {
      return settings.rubric();
    }

    @Override
    public List<String> knownTests() {
      return settings.inputs("").lessonIds();
    }

    @Override
    public WorkerLauncher workers() {
      return (submission, out, slot) -> {
        if (left.getAndDecrement() <= 0) {
          return EndedProcess.stopped();
        }
        ResultFolder.write(
            out, Verdicts.pointsIn(settings, submission, settings.gradedPart().part()));
        return EndedProcess.doing(secret -> {});
      };
    }

    @Override
    public void save(SavedGradingInputs saved) {}
  }

  private Map<String, String> published(String out) throws IOException {
    return files(out, path -> path.matches("(labs/./)?(grades|moodle|html/|handed-in/).*"));
  }

  private Map<String, String> files(String out, Predicate<String> wanted) throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (Path file : Folders.files(root.resolve(out))) {
      String path = root.resolve(out).relativize(file).toString().replace('\\', '/');
      if (wanted.test(path)) {
        files.put(path, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }

  private static void assertSame(
      Map<String, String> actual, Map<String, String> expected, String when) {
    assertThat(actual).containsKey("grades.csv");
    Set<String> paths = new TreeSet<>(expected.keySet());
    paths.addAll(actual.keySet());
    for (String path : paths) {
      assertThat(actual.get(path)).as("%s: %s", when, path).isEqualTo(expected.get(path));
    }
  }
}
