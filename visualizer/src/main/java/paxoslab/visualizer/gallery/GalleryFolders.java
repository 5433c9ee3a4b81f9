package paxoslab.visualizer.gallery;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.UserError;
import paxoslab.lab.InstalledLab;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.util.files.Folders;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * The folders of a lab's gallery, which holds its recorded runs for lectures.
 *
 * @param runs the folder of its traces, with their notes and images
 * @param scripts the folder of the scripts that record them, which students don't get
 */
record GalleryFolders(Path runs, Path scripts) {
  private static final String TRACE_EXTENSION = ".jsonl";
  private static final String SCRIPT_EXTENSION = ".json";
  private static final String SORT_LAST_PREFIX = "yours-";

  private static final int MAX_NODES_IN_SMALL_IMAGE = 5;

  /** The folders of a lab, or, if it is null, those for the runs that a course adds itself. */
  static GalleryFolders of(@Nullable InstalledLab lab, Path root) {
    return lab == null
        ? new GalleryFolders(
            root.resolve(CourseGallery.FOLDER), root.resolve("lessons/src/hidden/gallery"))
        : new GalleryFolders(
            lab.folder().resolve("gallery"), lab.folder().resolve("hidden/gallery"));
  }

  /** The script files, sorted by name. */
  List<Path> scriptFiles() throws IOException {
    return Folders.entries(scripts, "*" + SCRIPT_EXTENSION);
  }

  /** The trace files, sorted by name. */
  List<Path> runFiles() throws IOException {
    return Folders.entries(runs, "*" + TRACE_EXTENSION);
  }

  Path traceFile(String name) {
    return runs.resolve(name + TRACE_EXTENSION);
  }

  Path scriptFile(String name) {
    return scripts.resolve(name + SCRIPT_EXTENSION);
  }

  /** A file's name without its extension. */
  static String baseName(Path file) {
    return file.getFileName().toString().replaceFirst("\\.jsonl?$", "");
  }

  /**
   * The name for the files of a new run: its number, then its title.
   *
   * @throws UserError if another run has this title
   */
  String newName(String title, Path root) throws IOException {
    for (Path other : runFiles()) {
      if (TraceFile.header(other).title().equals(title)) {
        String folder = root.relativize(runs).toString().replace(File.separatorChar, '/');
        throw new UserError(
            "%s/%s has this title; to replace it, first delete the files %1$s/%s.*"
                .formatted(folder, other.getFileName(), baseName(other)));
      }
    }
    int number = 1 + runFiles().stream().mapToInt(GalleryFolders::number).max().orElse(0);
    // Lectures are sorted by name, so a new run needs a prefix to come after unnumbered ones.
    boolean hasUnnumberedRuns = runFiles().stream().anyMatch(run -> number(run) == 0);
    return (hasUnnumberedRuns ? SORT_LAST_PREFIX : "") + "%02d-%s".formatted(number, slug(title));
  }

  /** The number in a file's name; 0 if it has none. */
  static int number(Path file) {
    String digits =
        file.getFileName()
            .toString()
            .replaceFirst("^(?:" + SORT_LAST_PREFIX + ")?(\\d{0,6}).*", "$1");
    return digits.isEmpty() ? 0 : Integer.parseInt(digits);
  }

  private static String slug(String title) {
    String plain = Normalizer.normalize(title, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
    String words = plain.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return words.replaceAll("^-|-$", "");
  }

  /** Writes a run, and an image of its lecture's last stop. Each file is replaced atomically. */
  static void write(Path file, Trace run) throws IOException {
    TraceWriter.write(file, run);
    int scale = run.header().nodes().size() > MAX_NODES_IN_SMALL_IMAGE ? 120 : 80;
    SnapshotOptions options =
        new SnapshotOptions(TraceEvent.NONE, 16 * scale, 9 * scale, Theme.LIGHT);
    new RunExporter(new Timeline(run, Notes.of(file, run)), options)
        .write(
            RunSources.NONE, ExportKind.PNG, file.resolveSibling(baseName(file) + ".png"), _ -> {});
  }
}
