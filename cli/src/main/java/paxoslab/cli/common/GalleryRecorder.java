package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import paxoslab.lab.InstalledLab;

/**
 * Adapts a lab's gallery, its recorded runs for lectures, to a course. The implementation is in the
 * visualizer's module, so callers find it with {@link java.util.ServiceLoader}.
 */
public interface GalleryRecorder {
  /**
   * Records a lab's runs again if the course builds the lab on a different consensus protocol (its
   * base) than they were recorded on.
   *
   * @param onFailure receives the reason why a run stays unchanged
   * @return the new traces, notes and diagrams by file name; the gallery itself doesn't change
   */
  Map<String, byte[]> recordOnBase(InstalledLab lab, Path root, Consumer<String> onFailure)
      throws IOException;
}
