package paxoslab.cli.bundle;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.bundle.ExcludedLabFiles;
import paxoslab.bundle.FileTexts;
import paxoslab.bundle.StudentLabs;
import paxoslab.bundle.ZipFile;
import paxoslab.cli.common.CourseExamples;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.GradedBase;
import paxoslab.cli.common.Json;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.cli.common.UserError;
import paxoslab.config.JsonFile;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.ReferencePeers;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Generates the course-specific files of a students' bundle: the handout's dates and tables, and
 * {@code course.json} without its secrets.
 */
public record StudentsCourse(CourseFile course, JsonObject json, List<String> bases) {
  private static final List<String> SECRETS =
      List.of("secret", "attested", "solo", "secretPoints", "secretSeeds", "secretVisibility");

  private static final String HANDOUT = "handout.md";

  /** The handout's further pages with tables of tests. */
  private static final List<String> PAGES =
      List.of("docs/student/store.md", "docs/student/crashes.md");

  /** Settings of editors that name a test. */
  private static final List<String> EDITORS =
      List.of(
          ".idea/runConfigurations/One_stage.xml",
          ".vscode/launch.json",
          "lab-skeleton/eclipse/Lab-one-lesson.launch");

  private static final String README = "README.md";
  private static final Pattern TABLE =
      Pattern.compile(
          "(\\| topic \\| (?:tests|lessons) \\| points \\|\\R\\|[-|]+\\|\\R)((?:\\|.*\\|\\R)+)");

  /** An item of section 7, such as {@code - **Forgetting.** Write …}. */
  private static final Pattern STEP =
      Pattern.compile("(?m)^- \\*\\*([^*]+)\\.\\*\\*.*\\R(?: +.*\\R)*");

  private static final Pattern NUMBER = Pattern.compile("\\d{1,8}$");
  private static final Set<String> TOPICS =
      Part.A.lessons().stream().map(LessonMethod::topic).collect(Collectors.toSet());

  /** The files of the labs that the course doesn't teach. */
  public static ExcludedLabFiles untaught(Path root) throws IOException {
    List<LabContents> taught = TaughtLabs.in(root);
    // The other parts of Paxos are written beside the peer of part A, and checked by its rules.
    List<String> needed =
        new ArrayList<>(LabPrerequisites.of(CourseFile.in(root).labs(), root).handedOut());
    taught.forEach(lab -> needed.addAll(lab.needs()));
    return new ExcludedLabFiles(
        LabContents.all(root).stream()
            .filter(lab -> !taught.contains(lab) && !needed.contains(lab.name()))
            .flatMap(lab -> lab.pathPrefixes().stream())
            .toList());
  }

  /** The files that differ from the staff's, by path; none without a {@code course.json}. */
  public static Map<String, byte[]> files(Path root) throws IOException {
    CourseFile course = CourseFile.in(root);
    if (course.rubric().isEmpty()) {
      return Map.of();
    }
    String text = Files.readString(root.resolve(CourseFile.NAME));
    List<String> bases = LabPrerequisites.of(course.labs(), root).handedOut();
    StudentsCourse students =
        new StudentsCourse(course, JsonParser.parseString(text).getAsJsonObject(), bases);
    List<InstalledLab> labs =
        course.labs().stream().map(Assignment::lab).filter(Objects::nonNull).toList();
    List<InstalledLab> handedOut = new ArrayList<>(labs);
    bases.stream()
        .filter(base -> !LabPrerequisites.isPart(base))
        .forEach(base -> handedOut.add(0, Labs.find(base, root)));
    Map<String, byte[]> files = new TreeMap<>(StudentLabs.files(handedOut, root));
    String paxos = FileTexts.read(root.resolve(HANDOUT));
    String handout = students.handout(paxos, students.about(true) + "\n");
    if (!labs.isEmpty() || course.labs().get(0).part() != Part.A) {
      CoursePages pages = new CoursePages(students.title(), course.labs(), root);
      Path own = root.resolve("docs/templates");
      String readme = FileTexts.read(own.resolve("student-" + README));
      files.put(README, pages.readme(readme).getBytes(StandardCharsets.UTF_8));
      // Without a due date, the name would only repeat the title above it.
      String dates = students.about(students.json().has("due"));
      handout =
          students.hasPaxos()
              ? pages.handout(dates, students.handout(paxos, ""))
              : pages.handout(dates, FileTexts.read(own.resolve(HANDOUT)), paxos);
    }
    for (ConsensusProtocol protocol : Labs.handedOut(root.resolve(CourseFile.NAME), root)) {
      if (protocol.isPaxos()) {
        boolean durable = labs.stream().anyMatch(lab -> !lab.durable().isEmpty());
        files.put(ReferencePeers.PATH, ZipFile.ofClasses(ReferencePeers.classes(root, durable)));
      } else {
        InstalledLab base = Labs.find(protocol.name(), root);
        files.put(
            ReferencePeers.jar(base.kit()),
            ZipFile.ofClasses(
                ReferencePeers.classes(base.asCarrier(InstalledLab.REFERENCE, root))));
        StudentLabs.rules(base, root).forEach(files::putIfAbsent);
      }
    }
    ExcludedLabFiles untaught = untaught(root);
    if (!students.hasPaxos()) {
      ExampleLesson.of(labs.get(0), course.labs().get(0).lessons())
          .ifPresent(
              lesson -> files.put(ExampleLesson.FILE, lesson.getBytes(StandardCharsets.UTF_8)));
      CourseExamples examples = CourseExamples.of(course.labs().get(0));
      for (String editor : EDITORS) {
        Path file = root.resolve(editor);
        if (Files.isRegularFile(file)) {
          files.put(editor, examples.in(FileTexts.read(file)).getBytes(StandardCharsets.UTF_8));
        }
      }
    }
    for (String page : PAGES) {
      Path file = root.resolve(page);
      if (Files.isRegularFile(file) && !untaught.has(page)) {
        String fitted = students.handout(FileTexts.read(file), "");
        files.put(page, fitted.getBytes(StandardCharsets.UTF_8));
      }
    }
    for (Assignment lab : course.labs()) {
      String page =
          lab.lab() == null ? PAGES.get(0) : Labs.FOLDER + "/" + lab.name() + "/" + HANDOUT;
      GradedBase.of(lab, course, root)
          .ifPresent(
              base ->
                  files.computeIfPresent(page, (path, old) -> belowTitle(old, base.sentence(lab))));
    }
    for (LabContents lab : TaughtLabs.in(root)) {
      String dates = String.join(" ", new BundledCourse(course, root).deadlines(lab.name()));
      if (!dates.isEmpty()) {
        files.computeIfPresent(lab.handout(), (path, old) -> belowTitle(old, dates));
      }
    }
    files.put(HANDOUT, handout.getBytes(StandardCharsets.UTF_8));
    files.put(CourseFile.NAME, students.withoutSecrets().getBytes(StandardCharsets.UTF_8));
    return files;
  }

  private static byte[] belowTitle(byte[] page, String sentence) {
    return new String(page, StandardCharsets.UTF_8)
        .replaceFirst("\\R", Matcher.quoteReplacement("\n\n**" + sentence + "**\n"))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The course's title. The rubric's default applies only to a course that teaches Paxos. */
  private String title() {
    return json.has("assignment") || hasPaxos()
        ? course.rubric().orElseThrow().assignment()
        : "Paxos Lab";
  }

  /** True if students learn Paxos in this course. */
  private boolean hasPaxos() {
    return course.labs().stream().anyMatch(one -> one.part() != null)
        || bases.contains(Part.A.name());
  }

  private static String text(JsonObject object, String field) {
    return object.has(field) ? JsonFile.stripped(object.get(field).getAsString()) : "";
  }

  /** The students' {@code course.json}, in which hidden tests look like omitted ones. */
  private String withoutSecrets() {
    List<String> hidden = new ArrayList<>();
    strip(json, hidden);
    if (!hidden.isEmpty()) {
      List<JsonObject> rules = new ArrayList<>(List.of(json));
      if (json.get("labs") instanceof JsonArray labs) {
        // A lab's own list replaces the course's.
        for (JsonElement one : labs) {
          if (one instanceof JsonObject lab && lab.has("leaveOut")) {
            rules.add(lab);
          }
        }
      }
      for (JsonObject one : rules) {
        String all = text(one, "leaveOut") + " " + String.join(" ", hidden);
        one.addProperty("leaveOut", all.strip());
      }
    }
    return Json.text(json);
  }

  private void strip(JsonElement element, List<String> hidden) {
    if (element instanceof JsonObject object) {
      SECRETS.forEach(object::remove);
      object.entrySet().forEach(field -> strip(field.getValue(), hidden));
    } else if (element instanceof JsonArray list) {
      for (JsonElement one : List.copyOf(list.asList())) {
        if (one instanceof JsonObject lesson && hasNoSource(lesson)) {
          list.remove(one);
        } else if (one instanceof JsonObject lesson && isHidden(lesson)) {
          hidden.add(lesson.get("id").getAsString());
          list.remove(one);
        } else {
          strip(one, hidden);
        }
      }
    }
  }

  /** True for one of the course's own tests whose source students don't get. */
  private boolean hasNoSource(JsonObject lesson) {
    for (LessonMethod own : course.own()) {
      if (own.id().equals(text(lesson, "id"))) {
        boolean kept = own.method().getDeclaringClass().getName().startsWith("hidden.");
        if (!kept && isHidden(lesson)) {
          throw new UserError(
              "test %s is hidden, but students would get its source; move it to".formatted(own.id())
                  + " lessons/src/hidden");
        }
        return kept;
      }
    }
    return false;
  }

  private static boolean isHidden(JsonObject lesson) {
    return lesson.has("id") && text(lesson, "visibility").equalsIgnoreCase("hidden");
  }

  /**
   * The handout with the course's name and dates, if any, below its title, its points in the
   * tables, and without the steps for topics that the course leaves out.
   */
  private String handout(String text, String about) {
    int title = text.indexOf('\n') + 1;
    Set<String> taught =
        course.taught(Assignment.of(Part.A)).stream()
            .map(LessonMethod::topic)
            .collect(Collectors.toSet());
    String steps =
        STEP.matcher(text.substring(title))
            .replaceAll(
                step ->
                    TOPICS.contains(step.group(1)) && !taught.contains(step.group(1))
                        ? ""
                        : Matcher.quoteReplacement(step.group()));
    Matcher tables =
        TABLE.matcher(text.substring(0, title) + (about.isEmpty() ? "" : "\n") + about + steps);
    return tables.replaceAll(
        table -> Matcher.quoteReplacement(table.group(1) + rows(partOf(table.group(2)))));
  }

  /** The part whose tests a table of the handout lists. */
  private static Part partOf(String rows) {
    return Stream.of(Part.values())
        .filter(part -> rows.contains(part.lessons().get(0).id()))
        .findFirst()
        .orElse(Part.A);
  }

  private String about(boolean named) {
    CourseRubric rubric = course.rubric().orElseThrow();
    StringBuilder about = new StringBuilder(named ? "**" + title() + "**" + due(json) + "." : "");
    if (json.get("stages") instanceof JsonArray stages) {
      for (JsonElement one : stages) {
        JsonObject stage = one.getAsJsonObject();
        String lessons =
            JsonFile.words(text(stage, "lessons")).stream()
                .filter(id -> !hidden().contains(id.toUpperCase(Locale.ROOT)))
                .collect(Collectors.joining(" "));
        if (!lessons.isEmpty()) {
          about.append(" %s: tests %s%s.".formatted(text(stage, "stage"), lessons, due(stage)));
        }
      }
    }
    if (json.get("labs") instanceof JsonArray labs) {
      for (JsonElement one : labs) {
        if (one instanceof JsonObject lab && lab.has("due")) {
          String name = text(lab, "lab");
          String kind = name.length() == 1 ? "Part " : "Lab ";
          about.append(" %s%s:%s.".formatted(kind, name, due(lab).substring(1)));
        }
      }
    }
    return (about + " " + rubric.late().inWords()).strip();
  }

  /** The due date as grade pages show it. */
  private String due(JsonObject of) {
    return of.has("due")
        ? ", due " + course.rubric().orElseThrow().zone().text(text(of, "due"))
        : "";
  }

  /** The ids of the tests that students must not see. */
  private Set<String> hidden() {
    return Stream.of(Part.values())
        .flatMap(part -> course.taught(Assignment.of(part)).stream())
        .filter(course::hides)
        .map(LessonMethod::id)
        .collect(Collectors.toSet());
  }

  private String rows(Part part) {
    Set<String> hidden = hidden();
    List<LessonMethod> lessons =
        course.taught(Assignment.of(part)).stream().filter(l -> !hidden.contains(l.id())).toList();
    StringBuilder rows = new StringBuilder();
    lessons.stream()
        .collect(
            Collectors.groupingBy(LessonMethod::topic, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (topic, some) ->
                rows.append("| %s | %s | %d |\n".formatted(topic, ids(some), points(some))));
    return rows + "| all | %d | %d |\n".formatted(lessons.size(), points(lessons));
  }

  /** Formats ids as ranges, such as {@code A01 to A04, A06}; a gap ends a range. */
  private static String ids(List<LessonMethod> some) {
    List<String> runs = new ArrayList<>();
    int from = 0;
    for (int i = 1; i <= some.size(); i++) {
      if (i == some.size() || !next(some.get(i - 1).id()).equals(some.get(i).id())) {
        String first = some.get(from).id();
        String last = some.get(i - 1).id();
        runs.add(from == i - 1 ? first : first + " to " + last);
        from = i;
      }
    }
    return String.join(", ", runs);
  }

  /** The id with the next number; empty for an id without one. */
  private static String next(String id) {
    Matcher number = NUMBER.matcher(id);
    return number.find()
        ? id.substring(0, number.start()) + "%02d".formatted(Integer.parseInt(number.group()) + 1)
        : "";
  }

  private static int points(List<LessonMethod> some) {
    return some.stream().mapToInt(LessonMethod::points).sum();
  }
}
