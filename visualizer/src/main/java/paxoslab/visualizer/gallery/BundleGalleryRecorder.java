package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import paxoslab.cli.common.GalleryRecorder;
import paxoslab.cli.common.UserError;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.trace.Header;
import paxoslab.util.files.Folders;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * Records a lab's lecture runs again for the students' bundle. A lab such as kv runs on a consensus
 * protocol, its base, which each course may choose. Runs that were recorded on another base are
 * replaced, so that students don't see a protocol that their course doesn't have.
 */
public final class BundleGalleryRecorder implements GalleryRecorder {
  @Override
  public Map<String, byte[]> recordOnBase(InstalledLab lab, Path root, Consumer<String> onError)
      throws IOException {
    ConsensusProtocol base = ConsensusProtocol.baseOf(lab);
    GalleryFolders gallery = GalleryFolders.of(lab, root);
    Map<String, byte[]> files = new TreeMap<>();
    for (Path script : gallery.scriptFiles()) {
      Path run = gallery.traceFile(GalleryFolders.baseName(script));
      // A run on Paxos names no base, and needs no other lab to be shown.
      if (Files.exists(run)
          && !TraceFile.header(run)
              .params()
              .getOrDefault(Header.ON, base.name())
              .equals(base.name())) {
        try {
          files.putAll(record(script, run, lab, root));
        } catch (UserError | LinkageError e) {
          // A LinkageError means that this Java can't draw, as on a server without fonts.
          onError.accept(
              "%s stays as it is, because it can't be recorded on %s: %s"
                  .formatted(root.relativize(run), base.title(), e.getMessage()));
        }
      }
    }
    return files;
  }

  private static Map<String, byte[]> record(Path script, Path run, InstalledLab lab, Path root)
      throws IOException {
    Path folder = Files.createTempDirectory("lab-gallery-");
    try {
      new ScriptedRuns(root, _ -> {})
          .record(LectureScript.read(script), lab, folder.resolve(run.getFileName()));
      Map<String, byte[]> files = new TreeMap<>();
      for (Path file : Folders.entries(folder)) {
        files.put(file.getFileName().toString(), Files.readAllBytes(file));
      }
      return files;
    } finally {
      Folders.delete(folder);
    }
  }
}
