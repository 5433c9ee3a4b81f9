package paxoslab.visualizer.release;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.FileTexts;
import paxoslab.cli.bundle.BundledCourse;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Parallel;
import paxoslab.util.Resources;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.LectureLinks;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * Writes the pages of the static site, from the files in the students' zip. All links are relative,
 * so the site also works from a folder.
 *
 * @param course the course in the staff's tree, whose labs supply the labels of diagrams
 * @param folder the folder to write
 */
record Site(StudentsZip students, BundledCourse course, Path folder, Consumer<String> warnings) {
  static final String INDEX = "index.html";
  static final String RULES = "rules.md";
  static final String README = "README.md";

  static final int PREVIEW_WIDTH = 960;
  static final int PREVIEW_HEIGHT = 540;

  /** The runs that a course has added to the gallery. */
  private static final LabContents OWN_RUNS =
      new LabContents(
          "yours", "More lectures", List.of(), "", List.of(), List.of("docs/gallery/yours/"));

  /** It has no tests, so it is no lab. It comes with part B. */
  private static final LabContents PART_C =
      new LabContents(
          "C", "Real processes", List.of(), "docs/student/run-it.md", List.of(), List.of());

  /**
   * A lab's section of the download page.
   *
   * @param handout the address of its handout, relative to the site; null for lectures that belong
   *     to no lab
   * @param rules the path of its page of rules in the students' tree, if it has one
   */
  record Chapter(
      LabContents lab,
      @Nullable String handout,
      @Nullable String rules,
      List<String> terms,
      List<VisibleTest> tests,
      List<Lecture> lectures) {
    /** What handouts and commands call it. */
    String label() {
      return (LabPrerequisites.isPart(lab.name()) || lab.equals(PART_C) ? "part " : "lab ")
          + lab.name();
    }

    String preview(Theme theme) {
      return "lectures/" + lab.name() + (theme == Theme.DARK ? "-dark.svg" : "-light.svg");
    }
  }

  /** A run in the students' tree, and the path of its page in the site. */
  record Lecture(String title, Path file, String page) {}

  private record LecturePage(Lecture lecture, RunExporter exporter, LectureLinks links) {}

  /** Writes everything but the zip, and returns the sections of the download page. */
  List<Chapter> write(Consumer<String> progress) throws IOException {
    Files.createDirectories(folder);
    for (String name : List.of("paxos-lab.css", "paxos-lab.js")) {
      Files.write(folder.resolve(name), Resources.bytes(Site.class, name));
    }
    List<Chapter> chapters = chapters();
    SiteContents contents = new SiteContents(chapters);
    SearchIndex index = new SearchIndex();
    MarkdownPages pages = new MarkdownPages(students.folder(), folder, contents, index);
    List<LecturePage> lecturePages = new ArrayList<>();
    for (Chapter chapter : chapters) {
      progress.accept("writing the pages of " + chapter.lab().title());
      writeTexts(chapter, pages, index);
      List<Timeline> runs = new ArrayList<>();
      for (Lecture lecture : chapter.lectures()) {
        runs.add(open(lecture.file()));
        RunExporter exporter = new RunExporter(runs.getLast(), SnapshotOptions.DEFAULT);
        LectureLinks links = contents.links(chapter, lecture, pages.sectionOf(lecture));
        lecturePages.add(new LecturePage(lecture, exporter, links));
        addSlides(chapter, lecture, exporter.slideTexts(), index);
      }
      writePreviews(chapter, runs);
    }
    Parallel.map(lecturePages, page -> export(page, progress));
    Files.writeString(
        folder.resolve(INDEX),
        new DownloadPage(pages, students, chapters, course.references()).html());
    index.write(folder, chapters.stream().map(chapter -> chapter.lab().name()).toList());
    return chapters;
  }

  private void writeTexts(Chapter chapter, MarkdownPages pages, SearchIndex index)
      throws IOException {
    if (chapter.handout() != null) {
      pages.publish(chapter.lab().handout());
    }
    if (chapter.rules() != null) {
      pages.publish(chapter.rules());
    }
    if (!chapter.tests().isEmpty()) {
      new TestPages(students.folder(), folder, pages, index).write(chapter);
    }
  }

  private static void addSlides(
      Chapter chapter, Lecture lecture, List<String> slides, SearchIndex index) {
    // A run without notes has no slides, but can still be found by its title.
    List<String> texts = slides.isEmpty() ? List.of("") : slides;
    for (int i = 0; i < texts.size(); i++) {
      index.add(
          new SearchIndex.Entry(
              SearchIndex.Kind.LECTURE,
              SiteHtml.url(lecture.page()) + (i == 0 ? "" : "#slide-" + (i + 1)),
              chapter.lab().name(),
              chapter.lab().title(),
              lecture.title(),
              /* summary= */ null,
              texts.get(i)));
    }
  }

  private List<Chapter> chapters() throws IOException {
    List<String> ungraded =
        LabPrerequisites.of(course.course().labs(), course.root()).ungradedLabs();
    Set<LabContents> labs = new LinkedHashSet<>();
    LabContents.all(students.folder()).stream()
        .filter(lab -> ungraded.contains(lab.name()))
        .forEach(labs::add);
    labs.addAll(TaughtLabs.listedOrAll(students.folder()));

    List<Chapter> chapters = new ArrayList<>();
    // If course.json names no labs, the list also has those that the zip omits.
    for (LabContents lab : labs.stream().filter(lab -> has(lab.handout())).toList()) {
      boolean isPart = LabPrerequisites.isPart(lab.name());
      String rules = (isPart ? "docs/student/" : Labs.FOLDER + "/" + lab.name() + "/") + RULES;
      chapters.add(
          new Chapter(
              lab,
              handoutAddress(lab),
              has(rules) ? rules : null,
              ungraded.contains(lab.name())
                  ? List.of("Ungraded, but the graded labs build on it.")
                  : course.terms(lab.name()),
              VisibleTest.of(lab.name(), course, students.folder()),
              lectures(lab)));
      if (lab.files().contains(PART_C.handout()) && has(PART_C.handout())) {
        List<String> terms = List.of("Ungraded: run your store as processes that talk over TCP.");
        chapters.add(
            new Chapter(
                PART_C, handoutAddress(PART_C), /* rules= */ null, terms, List.of(), List.of()));
      }
    }
    List<Lecture> ownRuns = lectures(OWN_RUNS);
    if (!ownRuns.isEmpty()) {
      chapters.add(
          new Chapter(
              OWN_RUNS, /* handout= */ null, /* rules= */ null, List.of(), List.of(), ownRuns));
    }
    return chapters;
  }

  private boolean has(String path) {
    return Files.exists(students.folder().resolve(path));
  }

  private String handoutAddress(LabContents lab) throws IOException {
    // The course's list of labs may come before the Paxos handout.
    boolean hasListOfLabs =
        FileTexts.read(students.folder().resolve(lab.handout()))
            .contains("\n## " + BundledCourse.PAXOS_SECTION);
    String fragment =
        hasListOfLabs
            ? "#" + IdGenerator.builder().build().generateId(BundledCourse.PAXOS_SECTION)
            : "";
    return SiteHtml.url(MarkdownPages.pageOf(lab.handout())) + fragment;
  }

  private List<Lecture> lectures(LabContents lab) throws IOException {
    List<Lecture> lectures = new ArrayList<>();
    for (Path file : lab.galleryTraces(students.folder())) {
      String name = file.getFileName().toString().replaceFirst("\\.jsonl$", "");
      String title = TraceFile.header(file).title();
      String page = "lectures/" + lab.name() + "/" + name + ".html";
      lectures.add(new Lecture(title.isBlank() ? name : title, file.normalize(), page));
    }
    return lectures;
  }

  private Path export(LecturePage page, Consumer<String> progress) throws IOException {
    progress.accept("exporting the lecture " + page.lecture().file().getFileName());
    Path file = folder.resolve(page.lecture().page());
    Files.createDirectories(file.getParent());
    return Files.writeString(file, page.exporter().page(page.links()));
  }

  private void writePreviews(Chapter chapter, List<Timeline> runs) throws IOException {
    if (runs.isEmpty()) {
      return;
    }
    Files.createDirectories(folder.resolve("lectures"));
    // Paxos itself is a better preview than a protocol that only leads up to it.
    Timeline run = runs.stream().filter(Timeline::hasBallots).findFirst().orElse(runs.getFirst());
    for (Theme theme : List.of(Theme.LIGHT, Theme.DARK)) {
      SnapshotOptions small =
          new SnapshotOptions(TraceEvent.NONE, PREVIEW_WIDTH, PREVIEW_HEIGHT, theme);
      new RunExporter(run, small)
          .write(RunSources.NONE, ExportKind.SVG, folder.resolve(chapter.preview(theme)), _ -> {});
    }
  }

  private Timeline open(Path file) throws IOException {
    TraceFile recorded = TraceFile.open(file);
    Trace trace = recorded.trace();
    Labs.tryLoadForDisplay(trace.header(), course.root());
    Notes notes = Notes.of(file, recorded);
    Timeline run = new Timeline(trace, notes);
    // Make the paths relative, because the instructor edits these files in the project.
    Stream.concat(notes.warnings(trace).stream(), RecordedWhatIfs.of(run).problems().stream())
        .forEach(
            warning -> warnings.accept(warning.replace(students.folder() + File.separator, "")));
    return run;
  }
}
