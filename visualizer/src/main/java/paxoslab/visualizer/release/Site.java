package paxoslab.visualizer.release;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.FileTexts;
import paxoslab.cli.bundle.BundledCourse;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Parallel;
import paxoslab.util.Resources;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ExportKind;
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
  static final String STYLE = "paxos-lab.css";
  static final String README = "README.md";

  static final int PREVIEW_WIDTH = 960;
  static final int PREVIEW_HEIGHT = 540;

  /** The runs that a course has added to the gallery. */
  private static final LabContents OWN_RUNS =
      new LabContents(
          "yours", "More lectures", List.of(), "", List.of(), List.of("docs/gallery/yours/"));

  /**
   * A lab's section of the download page.
   *
   * @param handout the address of its handout, relative to the site; null for lectures that belong
   *     to no lab
   */
  record Chapter(
      LabContents lab, @Nullable String handout, List<String> terms, List<Lecture> lectures) {
    String preview(Theme theme) {
      return "lectures/" + lab.name() + (theme == Theme.DARK ? "-dark.svg" : "-light.svg");
    }
  }

  /** A run in the students' tree, and the path of its page in the site. */
  record Lecture(String title, Path file, String page) {}

  /** Writes everything but the zip, and returns the sections of the download page. */
  List<Chapter> write(Consumer<String> progress) throws IOException {
    Files.createDirectories(folder);
    Files.write(folder.resolve(STYLE), Resources.bytes(Site.class, STYLE));

    List<Chapter> chapters = chapters();
    SiteContents contents = new SiteContents(chapters);
    MarkdownPages pages = new MarkdownPages(students.folder(), folder, contents.lectures());

    Map<Lecture, Timeline> runs = new LinkedHashMap<>();
    for (Lecture lecture : contents.lectures()) {
      runs.put(lecture, open(lecture.file()));
    }
    Parallel.map(runs.entrySet(), run -> export(run.getKey(), run.getValue(), contents, progress));
    for (Chapter chapter : chapters) {
      if (chapter.handout() != null) {
        pages.publish(chapter.lab().handout());
      }
      writePreviews(chapter, chapter.lectures().stream().map(runs::get).toList());
    }
    Files.writeString(
        folder.resolve(INDEX),
        new DownloadPage(pages, students, chapters, course.references()).html());
    return chapters;
  }

  private List<Chapter> chapters() throws IOException {
    List<Chapter> chapters = new ArrayList<>();
    for (LabContents lab : TaughtLabs.listedOrAll(students.folder())) {
      Path file = students.folder().resolve(lab.handout());
      // If course.json names no labs, the list also has those that the zip omits.
      if (Files.exists(file)) {
        // The course's list of labs may come before the Paxos handout.
        boolean hasListOfLabs =
            FileTexts.read(file).contains("\n## " + BundledCourse.PAXOS_SECTION);
        String fragment =
            hasListOfLabs
                ? "#" + IdGenerator.builder().build().generateId(BundledCourse.PAXOS_SECTION)
                : "";
        String handout = SiteHtml.url(MarkdownPages.pageOf(lab.handout())) + fragment;
        chapters.add(new Chapter(lab, handout, course.terms(lab.name()), lectures(lab)));
      }
    }
    List<Lecture> courseLectures = lectures(OWN_RUNS);
    if (!courseLectures.isEmpty()) {
      chapters.add(new Chapter(OWN_RUNS, null, List.of(), courseLectures));
    }
    return chapters;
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

  private Path export(
      Lecture lecture, Timeline run, SiteContents contents, Consumer<String> progress)
      throws IOException {
    progress.accept("exporting the lecture " + lecture.file().getFileName());
    Path page = folder.resolve(lecture.page());
    Files.createDirectories(page.getParent());
    return Files.writeString(
        page, new RunExporter(run, SnapshotOptions.DEFAULT).page(contents.links(lecture)));
  }

  private void writePreviews(Chapter chapter, List<Timeline> runs) throws IOException {
    if (runs.isEmpty()) {
      return;
    }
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
