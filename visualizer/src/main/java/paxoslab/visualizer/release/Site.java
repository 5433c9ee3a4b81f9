package paxoslab.visualizer.release;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.bundle.BundledCourse;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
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

  static final String HANDOUT = "handout.md";
  static final int PREVIEW_WIDTH = 960;
  static final int PREVIEW_HEIGHT = 540;

  /** The runs that a course has added to the gallery. */
  private static final LabContents OWN_RUNS =
      new LabContents(
          "yours", "More lectures", List.of(), "", List.of(), List.of("docs/gallery/yours/"));

  /**
   * A lab's section of the download page. Paths are relative to the site.
   *
   * @param handout null for lectures that belong to no lab
   */
  record Chapter(
      String title, @Nullable String handout, List<String> deadlines, List<Lecture> lectures) {}

  /** An exported run; {@code path} lacks the file's extension. */
  record Lecture(String title, String path) {
    String page() {
      return path + ".html";
    }

    /** Only the first lecture of a chapter has one. */
    String preview(Theme theme) {
      return path + (theme == Theme.DARK ? "-dark.svg" : "-light.svg");
    }
  }

  /** Writes everything but the zip, and returns the sections of the download page. */
  List<Chapter> write(Consumer<String> progress) throws IOException {
    Files.createDirectories(folder);
    try (InputStream style = Objects.requireNonNull(Site.class.getResourceAsStream(STYLE))) {
      Files.copy(style, folder.resolve(STYLE));
    }
    MarkdownPages pages = new MarkdownPages(students.folder(), folder);
    pages.publish(README);
    pages.publish(HANDOUT);
    List<Chapter> chapters = new ArrayList<>();
    for (LabContents lab : TaughtLabs.in(students.folder())) {
      // If course.json names no labs, the list also has those that the zip omits.
      if (Files.exists(students.folder().resolve(lab.handout()))) {
        String handout = pages.publish(lab.handout());
        chapters.add(
            new Chapter(
                lab.title(), handout, course.deadlines(lab.name()), lectures(lab, progress)));
      }
    }
    List<Lecture> own = lectures(OWN_RUNS, progress);
    if (!own.isEmpty()) {
      chapters.add(new Chapter(OWN_RUNS.title(), null, List.of(), own));
    }
    String index =
        new DownloadPage(pages.siteTitle(), students, chapters, course.references()).html();
    Files.writeString(folder.resolve(INDEX), index);
    return chapters;
  }

  private List<Lecture> lectures(LabContents lab, Consumer<String> progress) throws IOException {
    List<Lecture> lectures = new ArrayList<>();
    for (Path file : lab.runs(students.folder())) {
      String name = file.getFileName().toString().replaceFirst("\\.jsonl$", "");
      progress.accept("exporting the lecture " + name);
      Trace trace = TraceFile.open(file).trace();
      Labs.useToShow(trace.header(), course.root());
      Notes notes = Notes.of(file, trace);
      // The instructor has these files in the project, not in this temporary folder.
      notes
          .doubts(trace)
          .forEach(doubt -> warnings.accept(doubt.replace(students.folder() + File.separator, "")));
      Timeline run = new Timeline(trace, notes);
      String title = trace.header().title().isBlank() ? name : trace.header().title();
      Lecture lecture = new Lecture(title, "lectures/" + lab.name() + "/" + name);
      export(run, SnapshotOptions.DEFAULT, ExportKind.HTML, lecture.page());
      if (lectures.isEmpty()) {
        for (Theme theme : List.of(Theme.LIGHT, Theme.DARK)) {
          SnapshotOptions small =
              new SnapshotOptions(TraceEvent.NONE, PREVIEW_WIDTH, PREVIEW_HEIGHT, theme);
          export(run, small, ExportKind.SVG, lecture.preview(theme));
        }
      }
      lectures.add(lecture);
    }
    return lectures;
  }

  private void export(Timeline run, SnapshotOptions options, ExportKind kind, String path)
      throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    new RunExporter(run, options).write(RunSources.NONE, kind, file, percent -> {});
  }
}
