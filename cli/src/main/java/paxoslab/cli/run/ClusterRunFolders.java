package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.cli.common.UserError;
import paxoslab.net.ControlSocket;
import paxoslab.net.RunFolder;
import paxoslab.util.files.Folders;

/**
 * Manages the numbered folders in {@code target/lab/run}. Each holds the files of one {@code ./lab
 * run}.
 *
 * @param output the project's output folder, {@code target/lab}
 */
record ClusterRunFolders(Path output) {
  /** How many recent runs are kept, including a new one. */
  private static final int KEPT_RUNS = 5;

  /**
   * Returns the folder for a new run. It first deletes old runs, unless they are active or hold a
   * user's files.
   */
  Path prepareNext() throws IOException {
    List<Path> runs = oldestFirst();
    for (Path old : runs.subList(0, Math.max(0, runs.size() - KEPT_RUNS + 1))) {
      if (!ControlSocket.isOpen(old)) {
        RunFolder.deleteIfUntouched(old);
      }
    }
    int lastNumber = runs.isEmpty() ? 0 : number(runs.getLast());
    return parent().resolve(String.valueOf(lastNumber + 1));
  }

  /** Returns the folder of the latest run, which must have ended. */
  Path latest() throws IOException {
    List<Path> runs = oldestFirst();
    if (runs.isEmpty()) {
      throw new UserError("no run yet; ./lab run starts one");
    }
    Path latest = runs.getLast();
    if (ControlSocket.isOpen(latest)) {
      throw new UserError("the last run is still active; end it with Ctrl-C first");
    }
    return latest;
  }

  /** Returns the folders of the active runs, keyed and sorted by the port of their first server. */
  Map<Integer, Path> activeByFirstPort() throws IOException {
    Map<Integer, Path> active = new TreeMap<>();
    for (Path run : oldestFirst()) {
      if (ControlSocket.isOpen(run)) {
        active.put(ControlSocket.firstPort(run), run);
      }
    }
    return active;
  }

  private List<Path> oldestFirst() throws IOException {
    return Folders.entries(parent()).stream()
        .filter(folder -> String.valueOf(folder.getFileName()).matches("\\d{1,9}"))
        .sorted(Comparator.comparingInt(ClusterRunFolders::number))
        .toList();
  }

  private Path parent() {
    return output.resolve("run");
  }

  private static int number(Path run) {
    return Integer.parseInt(String.valueOf(run.getFileName()));
  }
}
