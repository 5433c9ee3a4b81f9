package paxoslab.cli.bundle;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import paxoslab.bundle.ExcludedLabFiles;
import paxoslab.bundle.FileTexts;
import paxoslab.bundle.ProjectFiles;
import paxoslab.bundle.StudentLabs;
import paxoslab.bundle.ZipFile;
import paxoslab.cli.common.CourseExamples;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.config.JsonFile;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.ReferencePeers;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * Generates the course-specific files of a <i>bundle</i>, the zip that an instructor hands out to
 * students. The rest of the bundle is copied from the project.
 *
 * <p>The generated files are the labs' files for students, the README and handouts with the
 * course's labs, points and dates, any compiled reference solution that the course hands out, and
 * {@code course.json} without its secrets.
 *
 * <p>A course teaches <i>parts</i> of the Paxos assignment (A, B and D), or other labs, each of
 * which has a folder in {@code labs} ({@link InstalledLab}). A lab's <i>base</i> is the consensus
 * implementation that it builds on.
 */
public final class StudentsCourse {
  private static final String README = "README.md";
  private static final String HANDOUT = "handout.md";
  private static final String PART_B_PAGE = "docs/student/store.md";
  private static final String PART_D_PAGE = "docs/student/crashes.md";

  /** The IDEs' launch configurations that name a Paxos test as their example. */
  private static final List<String> LAUNCH_CONFIGURATIONS =
      List.of(
          ".idea/runConfigurations/One_stage.xml",
          ".vscode/launch.json",
          "lab-skeleton/eclipse/Lab-one-lesson.launch");

  private final Path root;
  private final CourseFile course;
  private final JsonObject courseJson;
  private final HandoutAdapter adapter;
  private final BundledCourse bundled;
  private final Predicate<String> isTracked;

  /**
   * The names of the labs and parts that students get only because the course's labs build on them.
   */
  private final List<String> prerequisites;

  /** The course's labs that are not parts of Paxos. */
  private final List<InstalledLab> otherLabs;

  /** The files generated so far, by their path in the bundle. */
  private final Map<String, byte[]> files = new TreeMap<>();

  private StudentsCourse(Path root, CourseFile course) throws IOException {
    this.root = root;
    this.course = course;
    courseJson =
        JsonFile.readObject(CourseFile.NAME, FileTexts.read(root.resolve(CourseFile.NAME)));
    isTracked = ProjectFiles.tracked(root);
    adapter = new HandoutAdapter(course);
    bundled = new BundledCourse(course, root);
    prerequisites = LabPrerequisites.of(course.labs(), root).ungradedLabs();
    otherLabs = LabAssignment.labsAmong(course.labs());
  }

  /**
   * Returns the files to omit from the bundle: those of the labs that the course neither teaches
   * nor builds on.
   */
  public static ExcludedLabFiles untaughtLabFiles(Path root) throws IOException {
    List<LabContents> taught = TaughtLabs.listedOrAll(root);
    // Such a course teaches Paxos, and its students get no lab's folder.
    boolean listsNoLabs = TaughtLabs.listed(root).isEmpty();
    List<String> needed =
        new ArrayList<>(
            LabPrerequisites.of(CourseFile.ofProject(root).labs(), root).ungradedLabs());
    // Parts B and D always need the files of part A, whose package and invariants they share.
    taught.forEach(lab -> needed.addAll(lab.needs()));
    List<String> prefixes = new ArrayList<>();
    boolean hasLabFolder = false;
    for (LabContents lab : LabContents.all(root)) {
      boolean hasFolder = !LabPrerequisites.isPart(lab.name());
      if (!taught.contains(lab) && !needed.contains(lab.name())) {
        prefixes.addAll(lab.pathPrefixes());
      } else if (hasFolder && listsNoLabs) {
        prefixes.addAll(lab.files());
      } else {
        hasLabFolder |= hasFolder;
      }
    }
    if (!hasLabFolder) {
      prefixes.add("tests/README.md#Labs with clients");
    }
    return new ExcludedLabFiles(prefixes);
  }

  /** Returns the generated files by path, or none if the project has no {@code course.json}. */
  public static Map<String, byte[]> files(Path root) throws IOException {
    CourseFile course = CourseFile.ofProject(root);
    return course.rubric().isEmpty() ? Map.of() : new StudentsCourse(root, course).generate();
  }

  private Map<String, byte[]> generate() throws IOException {
    addLabFiles();
    addReferenceSolutions();
    if (!hasPaxos()) {
      replacePaxosExamples();
    }
    addPartPages();
    addNotesOnBases();
    putText(HANDOUT, adapter.adapt(FileTexts.read(root.resolve(HANDOUT))));
    addTerms();
    addReadmeAndHandout();
    putText(CourseFile.NAME, CourseFileRedactor.redact(course, courseJson));
    return files;
  }

  private void addLabFiles() throws IOException {
    List<InstalledLab> labs = new ArrayList<>(otherLabs);
    for (String name : prerequisites) {
      if (!LabPrerequisites.isPart(name)) {
        labs.add(0, Labs.find(name, root));
      }
    }
    files.putAll(StudentLabs.files(labs, root));
    for (Assignment lab : course.labs()) {
      String path = Labs.FOLDER + "/" + lab.name() + "/" + HANDOUT;
      byte[] page = files.get(path);
      if (page != null) {
        putText(path, adapter.adaptLab(new String(page, StandardCharsets.UTF_8), lab));
      }
    }
  }

  /** Adds a jar for each consensus protocol whose reference solution the course hands out. */
  private void addReferenceSolutions() throws IOException {
    for (ConsensusProtocol protocol :
        Labs.handedOutProtocols(root.resolve(CourseFile.NAME), root)) {
      if (protocol.isPaxos()) {
        boolean needsCrashRecovery =
            otherLabs.stream().anyMatch(lab -> !lab.durableServers().isEmpty());
        files.put(
            ReferencePeers.PAXOS_JAR,
            ZipFile.ofClasses(ReferencePeers.compilePaxos(root, needsCrashRecovery)));
      } else {
        InstalledLab base = Labs.find(protocol.name(), root);
        files.put(
            ReferencePeers.jar(base.kit()),
            ZipFile.ofClasses(
                ReferencePeers.compileLab(base.sourcesAsBase(InstalledLab.REFERENCE, root))));
        // Running on this base also requires its messages and invariants.
        StudentLabs.filesForDependentLabs(base, root).forEach(files::putIfAbsent);
      }
    }
  }

  /** Makes the example test and the launch configurations use the course's first lab. */
  private void replacePaxosExamples() throws IOException {
    Assignment firstLab = course.labs().getFirst();
    ExampleLesson.generate(otherLabs.getFirst(), CourseExamples.testsOf(firstLab))
        .ifPresent(source -> putText(ExampleLesson.FILE, source));
    CourseExamples examples = CourseExamples.of(firstLab);
    for (String path : LAUNCH_CONFIGURATIONS) {
      Path file = root.resolve(path);
      if (Files.isRegularFile(file) && isTracked.test(path)) {
        putText(path, examples.rewrite(FileTexts.read(file)));
      }
    }
  }

  private void addPartPages() throws IOException {
    ExcludedLabFiles excluded = untaughtLabFiles(root);
    for (String page : List.of(PART_B_PAGE, PART_D_PAGE)) {
      Path file = root.resolve(page);
      if (Files.isRegularFile(file) && isTracked.test(page) && !excluded.excludes(page)) {
        putText(page, adapter.adapt(FileTexts.read(file)));
      }
    }
  }

  /**
   * States on each lab's page which base it is graded on. Among the parts of Paxos, only B has a
   * base.
   */
  private void addNotesOnBases() {
    for (Assignment lab : course.labs()) {
      String page =
          switch (lab) {
            case Part _ -> PART_B_PAGE;
            case LabAssignment _ -> Labs.FOLDER + "/" + lab.name() + "/" + HANDOUT;
          };
      GradedBase.of(lab, course, root)
          .ifPresent(base -> insertBelowHeading(page, "**" + base.describe(lab) + "**"));
    }
  }

  /** States each lab's dates and penalties on its page. */
  private void addTerms() throws IOException {
    for (LabContents lab : TaughtLabs.listedOrAll(root)) {
      List<String> terms = bundled.terms(lab.name());
      if (lab.handout().equals(HANDOUT) && isPlainPaxosCourse()) {
        terms.addAll(datesOfLaterParts());
      }
      if (!terms.isEmpty()) {
        insertBelowHeading(
            lab.handout(),
            terms.stream().map(sentence -> "- " + sentence).collect(Collectors.joining("\n")));
      }
    }
  }

  /** Such a course keeps the standard README, and its handout has no list of labs. */
  private boolean isPlainPaxosCourse() {
    return otherLabs.isEmpty() && course.labs().getFirst() == Part.A;
  }

  private List<String> datesOfLaterParts() {
    List<String> dates = new ArrayList<>();
    for (Assignment part : course.labs()) {
      List<String> ownDates = bundled.dueDates(part.name());
      ownDates.removeAll(bundled.dueDates(Part.A.name()));
      ownDates.forEach(date -> dates.add("Part %s: %s".formatted(part.name(), date)));
    }
    return dates;
  }

  private void addReadmeAndHandout() throws IOException {
    String paxosHandout =
        new String(Objects.requireNonNull(files.get(HANDOUT)), StandardCharsets.UTF_8);
    if (isPlainPaxosCourse()) {
      insertBelowHeading(HANDOUT, "**" + title() + "**");
      return;
    }
    CoursePages pages = new CoursePages(title(), bundled);
    Path templates = root.resolve("docs/templates");
    putText(README, pages.readme(FileTexts.read(templates.resolve("student-" + README))));
    putText(
        HANDOUT,
        hasPaxos()
            ? pages.handoutWithPaxos(paxosHandout)
            : pages.handoutWithoutPaxos(FileTexts.read(templates.resolve(HANDOUT)), paxosHandout));
  }

  /** Inserts a paragraph after the first line of a page, if that page has been generated. */
  private void insertBelowHeading(String path, String paragraph) {
    byte[] page = files.get(path);
    if (page != null) {
      String insertion = Matcher.quoteReplacement("\n\n" + paragraph + "\n");
      putText(path, new String(page, StandardCharsets.UTF_8).replaceFirst("\\R", insertion));
    }
  }

  private void putText(String path, String text) {
    files.put(path, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the course's title, which the file sets with the key "assignment". Without that key, a
   * course with Paxos gets the default title, and any other the project's name.
   */
  private String title() {
    return courseJson.has("assignment") || hasPaxos()
        ? course.rubric().orElseThrow().assignment()
        : "Paxos Lab";
  }

  /** True if students work on a part of Paxos, whether or not it is graded. */
  private boolean hasPaxos() {
    return course.labs().stream().anyMatch(Part.class::isInstance)
        || prerequisites.contains(Part.A.name());
  }
}
