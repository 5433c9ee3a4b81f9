package paxoslab.course.results;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.WholeFile;

/**
 * The links between the results folders of a lab's stages. A folder lists the earlier stages that
 * its sum includes, and the later ones whose sums include it.
 */
public record StageLinks(ResultFolder results) {
  /** The file with the folders that {@code --after} named, one per line. */
  public static final String EARLIER = ".after";

  private static final String LATER = ".before";
  private static final String INCOMPLETE = ".incomplete";

  /** True if a student without a grade in this stage may yet get one. */
  public boolean isIncomplete() {
    return Files.exists(results.root().resolve(INCOMPLETE));
  }

  public void saveIncomplete(boolean isIncomplete) throws IOException {
    Path file = results.root().resolve(INCOMPLETE);
    if (isIncomplete) {
      WholeFile.writeDurably(file, new byte[0]);
    } else {
      HeldFiles.delete(file);
    }
  }

  public List<Path> earlier() throws IOException {
    return read(EARLIER);
  }

  /** Saves the earlier stages, each of which also gets a link back. */
  public void saveEarlier(List<Path> stages) throws IOException {
    for (Path stage : stages) {
      // Nobody can change the grades in a read-only folder.
      if (Files.isWritable(stage)) {
        new StageLinks(new ResultFolder(stage)).addLater(results.root());
      }
    }
    write(EARLIER, stages);
  }

  /** The later stages that still exist, and still include this one. */
  public List<ResultFolder> later() throws IOException {
    List<ResultFolder> stages = new ArrayList<>();
    for (Path folder : read(LATER)) {
      ResultFolder stage = new ResultFolder(folder);
      if (new StageLinks(stage).includes(results.root())) {
        stages.add(stage);
      }
    }
    return stages;
  }

  public void addLater(Path stage) throws IOException {
    List<Path> stages = new ArrayList<>(read(LATER));
    if (!stages.contains(absolute(stage))) {
      stages.add(stage);
      write(LATER, stages);
    }
  }

  /** True if this folder's sum includes that stage. */
  public boolean includes(Path stage) throws IOException {
    for (Path earlier : earlier()) {
      if (Files.isDirectory(earlier) && Files.isSameFile(earlier, stage)) {
        return true;
      }
    }
    return false;
  }

  private List<Path> read(String name) throws IOException {
    return results
        .readChoice(name)
        .orElse("")
        .lines()
        .map(line -> absolute(results.root().resolve(line)))
        .toList();
  }

  /** Writes relative paths if possible, so that all folders can be moved together. */
  private void write(String name, List<Path> stages) throws IOException {
    Path root = absolute(results.root());
    StringBuilder lines = new StringBuilder();
    for (Path stage : stages) {
      Path folder = absolute(stage);
      Path saved =
          Objects.equals(folder.getRoot(), root.getRoot()) ? root.relativize(folder) : folder;
      lines.append(saved.toString().replace(File.separatorChar, '/')).append('\n');
    }
    WholeFile.writeDurably(root.resolve(name), lines.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
