package paxoslab.visualizer.view;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javafx.animation.PauseTransition;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.BackgroundExecutor;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * A bar that appears when the open run is out of date, because the tests have run again or the code
 * was edited. It offers to reload the run, but never does so by itself.
 */
final class ReloadBar extends HBox {
  private static final Duration POLL_INTERVAL = Duration.seconds(2);

  /** The change on disk since the run was opened. */
  enum FileChange {
    NONE(""),
    REWRITTEN("This test has run again and written a new trace."),
    DELETED("This trace has been deleted, as happens when its test passes or runs again."),
    TESTED("The tests have run again since you opened this run."),
    EDITED("The code has been edited since you opened this run.");

    private final String text;

    FileChange(String text) {
      this.text = text;
    }
  }

  /** A file's modification time and size, which are compared to detect a change. */
  private record FileStamp(long lastModified, long length) {}

  /** The files of a run as they were when it was opened. */
  private record WatchedFiles(
      Path trace,
      Header header,
      @Nullable String solutionOption,
      RunSources code,
      FileStamp traceStamp,
      FileStamp resultsStamp) {
    FileChange detectChange() {
      if (!Files.exists(trace)) {
        return FileChange.DELETED;
      } else if (!stamp(trace).equals(traceStamp)) {
        return FileChange.REWRITTEN;
      } else if (!stamp(resultsFile(trace)).equals(resultsStamp)) {
        return FileChange.TESTED;
      }
      boolean edited =
          !code.files().isEmpty()
              && !RunSources.find(header, solutionOption).files().equals(code.files());
      return edited ? FileChange.EDITED : FileChange.NONE;
    }
  }

  private final Label label = Styles.label("");
  private final Button reloadButton;
  private final Button resultsButton;
  private @Nullable WatchedFiles watched;
  FileChange latestChange = FileChange.NONE;
  private FileChange dismissedChange = FileChange.NONE;
  private boolean allowed;

  ReloadBar(Runnable onReload, Runnable onResults) {
    reloadButton =
        Styles.textButton("Reload", "Read the run and its code again (Ctrl+R)", onReload, "framed");
    resultsButton =
        Styles.textButton("Show results", "The latest test results (G)", onResults, "framed");
    Button close = Styles.button(Icon.CLOSE, "", "Close this notice", this::dismiss);
    getChildren().addAll(label, reloadButton, resultsButton, Styles.spacer(), close);
    getStyleClass().addAll("bar", "below", "news");
    show(FileChange.NONE);
  }

  private static Path resultsFile(Path trace) {
    return trace.resolveSibling("results.json");
  }

  private static FileStamp stamp(Path file) {
    return new FileStamp(file.toFile().lastModified(), file.toFile().length());
  }

  void watch(Path trace, OpenRun run, @Nullable String solutionOption) {
    stop();
    watched =
        new WatchedFiles(
            trace,
            run.timeline().trace().header(),
            solutionOption,
            run.code(),
            stamp(trace),
            stamp(resultsFile(trace)));
  }

  void stop() {
    watched = null;
    dismissedChange = FileChange.NONE;
    show(FileChange.NONE);
  }

  /** Sets whether the bar may appear. It may not while presenting, or while no run is shown. */
  void setAllowed(boolean isAllowed) {
    allowed = isAllowed;
    show(latestChange);
  }

  boolean isRewritten() {
    return watched != null && !stamp(watched.trace).equals(watched.traceStamp);
  }

  /**
   * Starts checking periodically. Polling also works where file events don't, as on network drives.
   */
  void startPolling() {
    PauseTransition pause = new PauseTransition(POLL_INTERVAL);
    pause.setOnFinished(_ -> check().whenCompleteAsync((_, _) -> pause.play(), Platform::runLater));
    pause.play();
  }

  /**
   * Checks the files once on another thread, and shows the result unless another run was opened
   * meanwhile.
   */
  CompletableFuture<Void> check() {
    WatchedFiles checked = watched;
    if (checked == null || !allowed) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.supplyAsync(
            checked::detectChange, new BackgroundExecutor("file check"))
        .thenAcceptAsync(
            change -> show(checked.equals(watched) ? change : latestChange), Platform::runLater);
  }

  private void dismiss() {
    dismissedChange = latestChange;
    show(latestChange);
  }

  private void show(FileChange change) {
    latestChange = change;
    label.setText(change.text);
    Styles.setShown(reloadButton, change == FileChange.REWRITTEN || change == FileChange.EDITED);
    Styles.setShown(resultsButton, change != FileChange.EDITED);
    Styles.setShown(this, allowed && change != FileChange.NONE && change != dismissedChange);
  }
}
