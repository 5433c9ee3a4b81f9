package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.LabVersion;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.course.Digests;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.course.rubric.Base;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that {@code grade} and its workers share. */
public final class CourseOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--rubric",
      paramLabel = "FILE",
      description = "A JSON file with points, seeds, limits, due dates, visibility and hints.")
  private @Nullable Path rubric;

  @Option(
      names = "--stage",
      paramLabel = "NAME",
      description = "Grade only this stage (milestone) of the rubric, with its own due date.")
  private @Nullable String stage;

  @Option(
      names = {"--lab", "--part"},
      paramLabel = "LAB",
      description =
          "A: Paxos; B: the store on top of it; D: crash recovery; or the name of a lab in the"
              + " folder labs.")
  private @Nullable String lab;

  @Option(
      names = {"--base", "--paxos", "--raft"},
      paramLabel = "WHICH",
      description =
          "For a lab built on Paxos or another consensus protocol: whose implementation of it to grade on. One of own, reference, better (whichever of the two earns more), or a solution's path. Later runs into the same results folder keep this choice. Default: \"base\" in course.json.")
  private @Nullable String paxos;

  @Option(
      names = "--only",
      paramLabel = "ID",
      split = ",",
      description = "Only these tests; a prefix selects every id that starts with it.")
  private List<String> only = List.of();

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      converter = Numbers.Count.class,
      description =
          "The time limit for one submission, in wall-clock time; default: ${DEFAULT-VALUE}.")
  private int timeLimit;

  @Option(
      names = "--memory",
      paramLabel = "MB",
      converter = Numbers.Count.class,
      description =
          "The memory for grading one submission, all its processes together; default:"
              + " ${DEFAULT-VALUE}.")
  private int memory;

  private CourseFile known = CourseFile.SUITE;

  CourseOptions() {
    this(900, 3_500);
  }

  /** Creates options with different defaults, in seconds and megabytes. */
  public CourseOptions(int timeLimit, int memory) {
    this.timeLimit = timeLimit;
    this.memory = memory;
  }

  private Surroundings surroundings() {
    return ((RootCommand) command.root().userObject()).surroundings();
  }

  /** Copies these options for one of the course's labs. */
  CourseOptions of(Assignment one) {
    CourseOptions its = new CourseOptions(timeLimit, memory);
    its.command = command;
    its.rubric = rubric;
    its.stage = stage;
    its.lab = one.name();
    its.paxos = GradedBase.isNeeded(one) ? paxos : null;
    its.only = only;
    return its;
  }

  /** True if the user named a lab. */
  boolean isNamed() {
    return lab != null;
  }

  /** True if the user selected only some of a lab's tests. */
  boolean selectsSomeTests() {
    return stage != null || !only.isEmpty();
  }

  /** The lab or part to grade. */
  public Assignment assignment() {
    Path root = surroundings().root();
    // Ignore the file in the working directory, which may be a student's (see takeCourseFile).
    Path course = rubric == null ? root.resolve(CourseFile.NAME) : surroundings().file(rubric);
    return Assignment.of(lab == null ? "A" : lab, root, course);
  }

  /** The whole course as the rubric describes it. */
  public CourseFile course() throws IOException {
    return rubric == null
        ? CourseFile.SUITE
        : CourseFile.read(surroundings().file(rubric), surroundings().root(), null);
  }

  /** True if the user named a rubric. */
  boolean hasRubric() {
    return rubric != null;
  }

  /**
   * Uses the project's course file, or else the one in the working directory, unless the user named
   * a rubric.
   *
   * @param submissions the paths being graded; a course file inside a submission is never used
   */
  public void takeCourseFile(List<Path> submissions) throws IOException {
    Path own = surroundings().root().resolve(CourseFile.NAME);
    Path here = surroundings().directory().resolve(CourseFile.NAME);
    boolean isHere = Files.isRegularFile(here);
    for (Path submission : submissions) {
      // Check the directory rather than the file, because a student's file may link anywhere.
      if (isHere && Files.isDirectory(submission)) {
        isHere = !surroundings().directory().toRealPath().startsWith(submission.toRealPath());
      }
    }
    Path file = Files.isRegularFile(own) || !isHere ? own : here;
    if (Files.isRegularFile(file) && defaultRubricTo(file)) {
      surroundings()
          .err()
          .println("using " + surroundings().named(file) + "; --rubric chooses another file");
      if (isHere && Files.mismatch(file, here) >= 0) {
        surroundings()
            .err()
            .println(
                "warning: the course.json in this folder differs, and is ignored; --rubric course.json uses it");
      }
    }
  }

  /** Uses this rubric unless one is already set; returns true if it is used. */
  boolean defaultRubricTo(Path file) {
    boolean none = rubric == null;
    rubric = none ? file : rubric;
    return none;
  }

  /** The stage to grade, or null. The results folder remembers it for later runs. */
  @Nullable String stage() {
    return stage;
  }

  /** Grades this stage if the user named none. */
  void defaultStageTo(String name) {
    stage = stage == null ? name : stage;
  }

  /** Grades this lab if the user named none. */
  public void takeLab(String name) {
    lab = lab == null ? name : lab;
  }

  /** Reads a different rubric file for the lab being graded. */
  CourseRubric rubric(Path file) throws IOException {
    CourseRubric whole =
        CourseFile.read(file, surroundings().root(), assignment())
            .rubric()
            .orElse(CourseRubric.SUITE);
    return stage == null ? whole : whole.at(stage);
  }

  public CourseRubric rubric() throws IOException {
    if (rubric != null && known == CourseFile.SUITE) {
      known = CourseFile.read(surroundings().file(rubric), surroundings().root(), assignment());
    }
    CourseRubric whole = known.rubric().orElseGet(this::defaultRubric);
    return stage == null ? whole : whole.at(stage);
  }

  private CourseRubric defaultRubric() {
    Assignment graded = assignment();
    if (graded.lab() != null) {
      return CourseRubric.suiteOf(graded.lab().title());
    }
    if (graded.part() == Part.A) {
      return CourseRubric.SUITE;
    }
    return CourseRubric.suiteOf("Paxos, part " + graded.part());
  }

  /**
   * The installed labs (not Paxos's parts) that are graded or that the rubric may name. Call it
   * after {@link #rubric()}.
   */
  public List<InstalledLab> labs() {
    Path root = surroundings().root();
    List<Assignment> named = new ArrayList<>(known.labs());
    named.add(assignment());
    if (rubric != null) {
      Labs.handedOut(surroundings().file(rubric), root).stream()
          .filter(protocol -> !protocol.isPaxos())
          .forEach(protocol -> named.add(Assignment.of(protocol.name(), root)));
    }
    return named.stream().flatMap(one -> Stream.ofNullable(one.lab())).distinct().toList();
  }

  /** All tests that the rubric may name. Call it after {@link #rubric()}. */
  List<LessonMethod> known() {
    return known.all();
  }

  public GradingSettings job(CourseRubric course, @Nullable String secret) throws IOException {
    Path root = surroundings().root();
    List<LessonMethod> lessons = LessonChoice.of(course.taught(known.of(assignment())), only);
    String build = LabVersion.build();
    if (lessons.stream().anyMatch(LessonMethod::isOwn)) {
      build += " with " + Digests.ofLessons(root.resolve(OwnLessons.SOURCES));
    }
    if (assignment().lab() != null) {
      InstalledLab its = assignment().lab();
      // Include the base lab: its invariants are checked too, so changing it changes results.
      Path base = its.below() == null ? its.folder() : its.below().folder();
      for (Path folder : Stream.of(its.folder(), its.origin(), base).distinct().toList()) {
        build += " with " + Digests.ofLessons(folder);
      }
    }
    String below = paxos == null ? coursesBase(course) : paxos;
    if (paxos != null && !GradedBase.isNeeded(assignment())) {
      throw new UserError(
          "this lab builds on no other lab; name one that does with --lab, or leave out --base");
    }
    Base base = Base.named(below).orElse(null);
    if (base == Base.OWN) {
      return new GradingSettings(build, course, lessons, secret, timeLimit, null);
    }
    Solution peers =
        Assignment.peers(base == null ? below : InstalledLab.REFERENCE, assignment().lab(), root);
    String basis = build + " on peers " + peers.sha256();
    return new GradingSettings(
        basis, course, lessons, secret, timeLimit, peers, base == Base.BETTER);
  }

  /** The base that the rubric asks for. */
  String coursesBase(CourseRubric course) {
    Path file = rubric == null ? null : surroundings().file(rubric);
    return GradedBase.of(assignment(), course, file)
        .map(GradedBase::base)
        .orElse(Base.OWN)
        .toString();
  }

  /** The base that the user named, or null. */
  public @Nullable String base() {
    return paxos;
  }

  /** Grades on this base if the user named none. */
  void defaultBaseTo(String name) {
    paxos = paxos == null && GradedBase.isNeeded(assignment()) ? name : paxos;
  }

  public WorkerHeaps memory() {
    return WorkerHeaps.within(memory);
  }

  /** Validates the rubric and returns its file's bytes, or null if there is no file. */
  public byte @Nullable [] rubricFile() throws IOException {
    rubric();
    return rubric == null ? null : Files.readAllBytes(surroundings().file(rubric));
  }

  List<String> arguments() {
    List<String> arguments = argumentsWithoutRubric();
    if (rubric != null) {
      Path file = surroundings().file(rubric).toAbsolutePath();
      arguments.addAll(List.of("--rubric", file.toString()));
    }
    return arguments;
  }

  /** The command-line arguments for all options except {@code --rubric}. */
  public List<String> argumentsWithoutRubric() {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--time-limit", String.valueOf(timeLimit)));
    arguments.addAll(List.of("--memory", String.valueOf(memory)));
    // Without --lab, a course with several labs would be graded as a whole.
    String name = lab == null ? "A" : lab;
    boolean isUsual = name.equalsIgnoreCase("A") && known.named().size() < 2;
    if (!isUsual) {
      arguments.addAll(List.of("--lab", name));
    }
    if (stage != null) {
      arguments.addAll(List.of("--stage", stage));
    }
    if (paxos != null) {
      arguments.addAll(List.of("--base", paxos));
    }
    if (!only.isEmpty()) {
      arguments.addAll(List.of("--only", String.join(",", only)));
    }
    return arguments;
  }
}
