package paxoslab.visualizer.view;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.Background;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Announces that the tests have run again, or that the code was edited. It never reloads unasked.
 */
final class ReloadBar extends HBox {
  private static final Duration PERIOD = Duration.seconds(2);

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

  /** The files of a run as they were when it was opened. */
  private record Opened(
      Path trace, Header header, RunSources code, List<Long> traceStamp, List<Long> resultsStamp) {
    FileChange news() {
      if (!Files.exists(trace)) {
        return FileChange.DELETED;
      } else if (!stamp(trace).equals(traceStamp)) {
        return FileChange.REWRITTEN;
      } else if (!stamp(results(trace)).equals(resultsStamp)) {
        return FileChange.TESTED;
      }
      boolean edited =
          !code.files().isEmpty() && !RunSources.find(header).files().equals(code.files());
      return edited ? FileChange.EDITED : FileChange.NONE;
    }
  }

  private final Label label = Styles.label("");
  private final Button reload;
  private final Button results;
  private @Nullable Opened opened;
  private FileChange news = FileChange.NONE;
  private FileChange dismissed = FileChange.NONE;
  private boolean allowed;

  ReloadBar(Runnable onReload, Runnable onResults) {
    reload =
        Styles.button(
            null, "Reload", "Read the run and its code again (Ctrl+R)", onReload, "framed");
    results =
        Styles.button(null, "Show results", "The latest test results (G)", onResults, "framed");
    Button close = Styles.button(Icon.CLOSE, "", "Close this notice", this::dismiss);
    getChildren().addAll(label, reload, results, Styles.space(), close);
    getStyleClass().addAll("bar", "below", "news");
    show(FileChange.NONE);
  }

  private static Path results(Path trace) {
    return trace.resolveSibling("results.json");
  }

  private static List<Long> stamp(Path file) {
    return List.of(file.toFile().lastModified(), file.toFile().length());
  }

  void watch(Path trace, RunScreen run) {
    stop();
    opened =
        new Opened(
            trace,
            run.timeline().trace().header(),
            run.code(),
            stamp(trace),
            stamp(results(trace)));
  }

  void stop() {
    opened = null;
    dismissed = FileChange.NONE;
    show(FileChange.NONE);
  }

  /** Hides the bar while presenting, and where no run is shown. */
  void allow(boolean isAllowed) {
    allowed = isAllowed;
    show(news);
  }

  boolean isRewritten() {
    return opened != null && !stamp(opened.trace).equals(opened.traceStamp);
  }

  FileChange news() {
    return news;
  }

  /** Keeps checking. Polling also works where file events don't, as on network drives. */
  void poll() {
    PauseTransition pause = new PauseTransition(PERIOD);
    pause.setOnFinished(
        e -> check().whenCompleteAsync((done, failure) -> pause.play(), Platform::runLater));
    pause.play();
  }

  /** Reads the files on another thread. */
  CompletableFuture<Void> check() {
    Opened checked = opened;
    if (checked == null || !allowed) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.supplyAsync(checked::news, new Background("file check"))
        .thenAcceptAsync(found -> show(checked.equals(opened) ? found : news), Platform::runLater);
  }

  private void dismiss() {
    dismissed = news;
    show(news);
  }

  private void show(FileChange found) {
    news = found;
    label.setText(found.text);
    Styles.shown(reload, found == FileChange.REWRITTEN || found == FileChange.EDITED);
    Styles.shown(results, found != FileChange.EDITED);
    Styles.shown(this, allowed && found != FileChange.NONE && found != dismissed);
  }
}
