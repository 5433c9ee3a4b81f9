package paxoslab.visualizer.release;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.ProjectCopy;
import paxoslab.bundle.StaffMaterial;
import paxoslab.cli.Main;
import paxoslab.cli.common.Build;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.Surroundings;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Trace;
import paxoslab.util.files.Folders;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

@Tag("slow")
class ReleaseCommandTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static final Pattern TEST_LIBRARY =
      Pattern.compile("archunit|assertj|byte-buddy|hamcrest|slf4j|testfx");

  private static final Pattern LINK = Pattern.compile(" (href|src|srcset)=\"([^\"]*)\"");

  @TempDir private Path folder;
  private final StringWriter output = new StringWriter();

  @Test
  void aCoursesSiteHasItsZipHandoutsAndLecturesAndNoSolution() throws Exception {
    Path project = project();
    Files.writeString(
        project.resolve("course.json"),
        """
        {"assignment": "R&D <4711>", "labs": [{"lab": "counter", "due": "2027-02-07T23:59:00+01:00"}],
         "lessons": [{"id": "Y01", "points": 5}, {"id": "Y71", "points": 5}]}
        """);
    writeTest(project, "lessons/src/Ours.java", "", "Y01", "Adds a marmoset");
    writeTest(project, "lessons/src/hidden/Quiz.java", "package hidden;", "Y71", "Adds an axolotl");
    writeTest(
        project,
        "labs/counter/hidden/Exam.java",
        "package counter.hidden;",
        "Y72",
        "Adds a pangolin");
    Files.writeString(
        Files.createDirectories(project.resolve("docs/staff")).resolve("plan.md"), "# A quokka");
    Files.writeString(project.resolve("secret.txt"), "narwhal");
    Files.writeString(
        project.resolve("labs/counter/handout.md"),
        "\n<!-- a wombat -->\n\n[Our plan](../../docs/staff/plan.md), [our exam](hidden/Exam.java)\n",
        StandardOpenOption.APPEND);
    Path own = Files.createDirectory(project.resolve("docs/gallery/yours"));
    Files.copy(ROOT.resolve("labs/counter/gallery/late-copy.jsonl"), own.resolve("01-own.jsonl"));
    Path site = folder.resolve("release/site");

    assertThat(lab(project, "release", "release")).as(output::toString).isZero();

    assertThat(site.resolve("index.html"))
        .content()
        .contains("<h1>R&amp;D &lt;4711&gt;</h1>", "href=\"labs/counter/handout.html\"")
        .contains("href=\"lectures/yours/01-own.html\"", "href=\"labs/counter/rules.html\"")
        .contains("href=\"docs/student/jdk.html\"", "href=\"docs/student/editors.html\"");
    assertThat(output.toString()).contains("labs      counter", "no solution");
    assertThat(site.resolve("docs/student/limits.html")).exists();
    for (String page : List.of("index.html", "labs/counter/handout.html")) {
      assertThat(site.resolve(page)).content().contains("Due Sunday 7 February 2027, 23:59");
    }
    assertThat(site.resolve("labs/raft")).doesNotExist();
    assertThat(files(site.resolve("lectures"), ".html")).hasSize(runs("counter").size() + 1);

    // The hidden tests count, but no page and no entry of the search knows more than their points.
    assertThat(site.resolve("labs/counter/handout.html")).content().contains("Hidden tests");
    assertThat(searchEntries(site))
        .filteredOn(entry -> entry.kind() == SearchIndex.Kind.TEST)
        .extracting(SearchIndex.Entry::title)
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    Assignment.of("counter", ROOT).lessons().stream().map(LessonMethod::id),
                    Stream.of("Y01"))
                .toList());
    for (Path file : Folders.files(site)) {
      if (!file.toString().matches(".*\\.(zip|png)")) {
        assertThat(Files.readString(file))
            .as("%s", file)
            .doesNotContainPattern("\\bY7[12]\\b|axolotl|pangolin|quokka|narwhal|wombat");
      }
    }
    assertIsCompleteWithoutSolutions(site);
  }

  @Test
  @Tag("ci")
  void withoutACourseFileTheReleaseHasAllLabs() throws Exception {
    Path project = Boolean.getBoolean("lab.nightly") ? project() : smallProject();
    Path site = folder.resolve("release/site");

    assertThat(lab(project, "release", "release")).as(output::toString).isZero();

    for (LabContents lab : LabContents.all(project)) {
      assertThat(site.resolve(MarkdownPages.pageOf(lab.handout()))).exists();
      assertThat(files(site.resolve("lectures/" + lab.name()), ".html"))
          .hasSameSizeAs(lab.galleryTraces(project));
    }
    assertThat(site.resolve("index.html"))
        .content()
        .contains(">part A<", ">part C<", "href=\"docs/student/rules.html\"")
        .contains("class=\"button\" href=\"lectures/counter/");
    assertThat(site.resolve("tests/java/paxoslab/graded/OneProposerLessons.java.html")).exists();
    Map<SearchIndex.Kind, List<String>> titles =
        searchEntries(site).stream()
            .collect(
                groupingBy(SearchIndex.Entry::kind, mapping(SearchIndex.Entry::title, toList())));
    for (LabContents lab : LabContents.all(project)) {
      assertThat(titles.get(SearchIndex.Kind.TEST))
          .containsAll(
              Assignment.of(lab.name(), ROOT).lessons().stream()
                  .filter(test -> !test.isWithheld())
                  .map(LessonMethod::id)
                  .toList());
    }
    assertThat(titles.get(SearchIndex.Kind.RULE))
        .containsAll(
            Stream.concat(Rules.ALL.stream(), LabRules.ALL.stream())
                .filter(rule -> !rule.equals(HostRules.MESSAGE_FROZEN))
                .map(RuleEntry::id)
                .toList());
    assertThat(site.resolve("docs/student/crashes.html"))
        .content()
        .contains(Part.D.lessons().stream().map(test -> test.topicTitle() + "</td>").toList());
    assertThat(site.getParent().toFile().list()).containsOnly("site", ".written");
    assertIsCompleteWithoutSolutions(site);
  }

  private static void writeTest(Path project, String path, String header, String id, String title)
      throws IOException {
    Path file = project.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        """
        %s
        import counter.api.Adder;
        import paxoslab.junit.*;

        public class %s {
          @Lesson(id = "%s", title = "%s", points = 5)
          public void adds(@Servers(value = 1, clients = 1) Service<Adder> service) {
            service.client(0).ask(adder -> adder.add(%d));
            service.await();
          }
        }
        """
            .formatted(
                header,
                file.getFileName().toString().replace(".java", ""),
                id,
                title,
                title.length()));
  }

  private static List<SearchIndex.Entry> searchEntries(Path site) throws IOException {
    String script = Files.readString(site.resolve("search/index.js"));
    String json = script.substring(script.indexOf('['), script.lastIndexOf(';'));
    return List.of(new Gson().fromJson(json, SearchIndex.Entry[].class));
  }

  /** Entities hide the name from the check of the zip, but not from readers of the site. */
  @Test
  @Tag("ci")
  void nothingIsWrittenIfAPageWouldRevealStaffMaterial() throws Exception {
    Path project = smallProject();
    Files.writeString(project.resolve("course.json"), "{\"labs\": \"counter\"}");
    Files.writeString(
        project.resolve("labs/counter/handout.md"), "Avoid acceptor&#45;accept-ignores-promise.");

    assertThat(lab(project, "release", "release")).isEqualTo(1);

    assertThat(output.toString()).contains("labs/counter/handout.html:");
    assertThat(folder.resolve("release")).doesNotExist();
  }

  @Test
  void theCheckFindsAnExportedPageThatEmbedsTheReference() throws Exception {
    Path project = project();
    Path site = Files.createDirectory(folder.resolve("site"));
    lab(project, "test", "--solution", "reference", "--only", "A01", "--seeds", "1", "--trace-all");
    Path file = project.resolve("target/lab/A01-1.jsonl");
    Trace trace = TraceFile.open(file).trace();
    RunSources asStudents = new RunSources(RunSources.find(trace.header()).files(), false, false);
    RunExporter exporter =
        new RunExporter(new Timeline(trace, Notes.of(file)), SnapshotOptions.DEFAULT);
    exporter.write(asStudents, ExportKind.HTML, site.resolve("with-code.html"), _ -> {});

    assertThat(StaffMaterial.findLeaks(site, ROOT))
        .anyMatch(problem -> problem.toString().contains("with-code.html"));
  }

  @Test
  void theFirstPageNamesAReferenceThatStudentsGet() throws IOException {
    StudentsZip zip = new StudentsZip(Files.createFile(folder.resolve("a.zip")), folder);

    Files.writeString(folder.resolve(Site.README), "# Labs");
    MarkdownPages pages =
        new MarkdownPages(
            folder, folder.resolve("site"), new SiteContents(List.of()), new SearchIndex());
    assertThat(new DownloadPage(pages, zip, List.of(), List.of("Raft")).html())
        .contains("the reference Raft")
        .doesNotContain("no solutions");
  }

  private static void assertIsCompleteWithoutSolutions(Path site) throws IOException {
    for (Path page : files(site, ".html")) {
      LINK.matcher(Files.readString(page))
          .results()
          // A line's link to itself needs no search through the page.
          .filter(link -> !link.group(2).matches("#L\\d+"))
          .forEach(link -> assertWorksOffline(site, page, link.group(1), link.group(2)));
    }
    for (SearchIndex.Entry entry : searchEntries(site)) {
      // A lecture's script resolves the address of a slide.
      String address = entry.address().replaceFirst("#slide-\\d+$", "");
      assertWorksOffline(site, site.resolve("index.html"), "href", address);
    }
    for (Path lecture : files(site.resolve("lectures"), ".html")) {
      assertThat(TraceFile.open(lecture).trace().header().solution()).isNull();
    }
    List<Path> zips = files(site, ".zip");
    assertThat(zips).hasSize(1);
    assertThat(site.resolve("index.html"))
        .content()
        .contains("href=\"" + zips.getFirst().getFileName());
    try (ZipFile zip = new ZipFile(zips.getFirst().toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName))
          .anyMatch(name -> name.endsWith("/lab"))
          .noneMatch(
              name -> name.matches(".*/(reference|faults|hidden|commonmark|autolink|fuse\\.js).*"));
      String top = zips.getFirst().getFileName().toString().replace(".zip", "");
      assertThat(zip.getInputStream(zip.getEntry(top + "/lib/THIRD-PARTY.txt")))
          .asString(StandardCharsets.UTF_8)
          .contains("SIL Open Font License", "github.com/junit-team");
    }
    // The check rejects archives.
    Files.delete(zips.getFirst());
    assertThat(StaffMaterial.findLeaks(site, ROOT)).isEmpty();
  }

  /** A page may link to the web, but loads nothing from there. */
  private static void assertWorksOffline(Path site, Path page, String attribute, String link) {
    URI uri = URI.create(link);
    if (uri.isAbsolute()) {
      assertThat(attribute).as(page + ": " + link).isEqualTo("href");
      assertThat(link).doesNotEndWith(".css");
      return;
    }
    Path target = uri.getPath().isEmpty() ? page : page.resolveSibling(uri.getPath()).normalize();
    assertThat(target).as(page + ": " + link).startsWithRaw(site).isRegularFile();
    if (uri.getFragment() != null) {
      assertThat(target)
          .as(page + ": " + link)
          .content()
          .contains("id=\"" + uri.getFragment() + '"');
    }
  }

  private static List<Path> runs(String lab) {
    return LabContents.all(ROOT).stream()
        .filter(installed -> installed.name().equals(lab))
        .flatMap(installed -> installed.galleryTraces(ROOT).stream())
        .toList();
  }

  private static List<Path> files(Path top, String ending) throws IOException {
    return Folders.files(top).stream().filter(file -> file.toString().endsWith(ending)).toList();
  }

  private Path project() throws IOException, InterruptedException {
    Path project = folder.resolve("project");
    ProjectCopy.write(ROOT, new Build(ROOT, System.getenv(), System.err).fetchJavaFx(), project);
    Files.deleteIfExists(project.resolve("course.json"));
    // Without git, the files that a test adds are handed out too.
    Folders.delete(project.resolve(".git"));
    return project;
  }

  /** Paxos and the counter, with one lecture for each handout. */
  private Path smallProject() throws IOException, InterruptedException {
    Path project = project();
    for (String name : Labs.names(project)) {
      if (!name.equals("counter")) {
        Folders.delete(project.resolve(Labs.FOLDER).resolve(name));
      }
    }
    for (LabContents lab : LabContents.all(project)) {
      for (Path run : lab.galleryTraces(project).stream().skip(1).toList()) {
        Files.delete(run);
      }
    }
    return project;
  }

  private int lab(Path project, String... arguments) {
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(entry -> !entry.endsWith("test-classes"))
            .filter(entry -> !entry.toString().endsWith("-tests.jar"))
            .filter(entry -> !TEST_LIBRARY.matcher(String.valueOf(entry.getFileName())).lookingAt())
            .toList();
    PrintWriter writer = new PrintWriter(output, true);
    return new Main(
            new Surroundings(project, folder, writer, writer, false, false, Map.of(), classPath))
        .run(arguments);
  }
}
