package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import paxoslab.lab.InstalledLab;

/**
 * Adapts a lab's gallery to a course; {@link java.util.ServiceLoader} finds it, because it is in
 * another module.
 */
public interface GalleryRecorder {
  /**
   * Re-records, on the lab's base, the runs that were recorded on another lab.
   *
   * @param failed receives the reason why a run stays unchanged
   * @return the new traces, notes and diagrams by file name; the gallery itself doesn't change
   */
  Map<String, byte[]> onBase(InstalledLab lab, Path root, Consumer<String> failed)
      throws IOException;
}
