package paxoslab.visualizer.view.widgets;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Node;
import javafx.stage.FileChooser;

/** Asks where to write a file. */
public final class SaveDialog {
  private SaveDialog() {}

  /** Asks for a file to save to; empty if the user cancels. */
  public static Optional<Path> ask(Node owner, String title, String name) {
    FileChooser chooser = new FileChooser();
    chooser.setTitle(title);
    chooser.setInitialFileName(name);
    return Optional.ofNullable(chooser.showSaveDialog(owner.getScene().getWindow()))
        .map(File::toPath);
  }
}
