package paxoslab.visualizer.view;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.input.TransferMode;
import javafx.stage.FileChooser;
import paxoslab.cli.common.FileErrors;
import paxoslab.trace.TraceEvent;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.image.ViolationPage;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.BackgroundExecutor;
import paxoslab.visualizer.view.widgets.SaveDialog;

/** Handles the file dialogs for opening runs, and exports runs as images, pages and traces. */
record RunFiles(LabPane window, Settings settings, Path gallery) {
  /** These formats take seconds, so they are written in the background. */
  private static final Set<ExportKind> SLOW_FORMATS = Set.of(ExportKind.GIF, ExportKind.HTML);

  /**
   * The dialog's initial folder: the open or last trace's folder, or else the tests' output folder.
   */
  Path initialFolder() {
    Path lastTrace = window.file;
    if (lastTrace == null) {
      lastTrace = settings.recent().stream().findFirst().orElse(settings.file("run.jsonl"));
    }
    Path folder = lastTrace.toAbsolutePath().getParent();
    return folder != null && Files.isDirectory(folder) ? folder : gallery.toAbsolutePath();
  }

  /** Opens the trace that the user chooses in a dialog. */
  void chooseTrace() {
    FileChooser chooser = new FileChooser();
    chooser.setTitle("Open a trace");
    var traces = new FileChooser.ExtensionFilter("Traces", "*.jsonl", "*.jsonl.gz", "*.html");
    chooser.getExtensionFilters().add(traces);
    Path folder = initialFolder();
    if (Files.isDirectory(folder)) {
      chooser.setInitialDirectory(folder.toFile());
    }
    Optional.ofNullable(chooser.showOpenDialog(window.getScene().getWindow()))
        .ifPresent(file -> window.open(file.toPath()));
  }

  /** Opens a file that is dropped on the window. */
  void enableFileDrop() {
    window.setOnDragOver(drag -> {
      if (drag.getDragboard().hasFiles()) {
        drag.acceptTransferModes(TransferMode.COPY);
      }
    });
    window.setOnDragDropped(drag -> {
      List<File> files = drag.getDragboard().getFiles();
      files.stream().findFirst().map(File::toPath).ifPresent(window::open);
      drag.setDropCompleted(!files.isEmpty());
    });
  }

  void export() {
    if (window.showsRun()) {
      String title = "Write the run as " + ExportKind.suffixes();
      SaveDialog.ask(window, title, "run.png")
          .ifPresent(file -> export(file, /* violationPage= */ false));
    }
  }

  void exportViolationPage() {
    SaveDialog.ask(window, "Save the explanation", "bug.html")
        .ifPresent(file -> export(file, /* violationPage= */ true));
  }

  /**
   * Exports the run in the format of the file's extension. An image shows the current event.
   *
   * @param violationPage true for the page that explains the violation step by step
   */
  void export(Path file, boolean violationPage) {
    OpenRun run = window.run();
    ExportKind kind = ExportKind.forFileName(file.toString()).orElse(null);
    if (kind == null || (violationPage && kind != ExportKind.HTML)) {
      String allowedSuffixes = violationPage ? ".html" : ExportKind.suffixes();
      window.showNotice("can't write " + file + ": use a name that ends in " + allowedSuffixes);
      return;
    }
    int eventId = run.playhead().event().map(TraceEvent::id).orElse(TraceEvent.NONE);
    if (!window.branches.isShown() && window.player.cursor().current().isOverview()) {
      eventId = TraceEvent.NONE;
    }
    Notes notes = window.lecture.copyOfNotes();
    SnapshotOptions defaults = SnapshotOptions.DEFAULT;
    SnapshotOptions options =
        new SnapshotOptions(eventId, defaults.width(), defaults.height(), window.theme());
    IntConsumer showProgress =
        percent ->
            Platform.runLater(
                () -> window.showProgress("Writing %s: %d %% …".formatted(file, percent)));
    Supplier<String> writeAndDescribe =
        () -> {
          try {
            // A timeline isn't thread-safe.
            Timeline timelineCopy = new Timeline(run.timeline().trace(), notes);
            if (violationPage) {
              WholeFile.write(file, ViolationPage.render(timelineCopy, run.quotableSources()));
              return "wrote " + file;
            }
            Optional<String> leftOut =
                new RunExporter(timelineCopy, options)
                    .write(run.quotableSources(), kind, file, showProgress);
            return "wrote " + file + leftOut.map(omission -> "; " + omission).orElse("");
          } catch (IOException e) {
            return "can't write " + file + ": " + FileErrors.describe(e);
          } catch (IllegalArgumentException e) {
            return "can't write " + file + ": " + e.getMessage();
          }
        };
    if (SLOW_FORMATS.contains(kind)) {
      window.showProgress("Writing " + file + " …");
      new BackgroundExecutor("export").execute(() -> reportOnUiThread(writeAndDescribe.get()));
    } else {
      window.showNotice(writeAndDescribe.get());
    }
  }

  private void reportOnUiThread(String line) {
    Platform.runLater(() -> window.showNotice(line));
  }
}
