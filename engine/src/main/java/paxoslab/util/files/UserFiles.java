package paxoslab.util.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import paxoslab.os.HeldFiles;

/**
 * Moves files that may be the user's out of the way before a command overwrites them, and collects
 * warnings about this. {@link WrittenFiles} recognizes such files by its manifest, the list of what
 * the command wrote last time.
 */
public final class UserFiles {
  private final Path outputFolder;

  /** The new paths of the files that {@link #rename} renamed. */
  private final List<Path> renamed = new ArrayList<>();

  /** The original paths of the files that {@link #setAside} moved. */
  private final List<Path> unrecorded = new ArrayList<>();

  private final Set<Path> damagedManifests = new LinkedHashSet<>();

  public UserFiles(Path outputFolder) {
    this.outputFolder = outputFolder.toAbsolutePath();
  }

  /**
   * Renames a file to {@code NAME.kept}, because the manifest shows that the user has added or
   * edited it.
   */
  void rename(Path file) throws IOException {
    renamed.add(WrittenFiles.renameAsKept(file));
  }

  /**
   * Moves a file whose author is unknown, because there is no manifest, into the folder {@code
   * set-aside}. Such files aren't renamed in place, because there may be hundreds.
   */
  public void setAside(Path file) throws IOException {
    Path target = setAsideFolder().resolve(outputFolder.relativize(file.toAbsolutePath()));
    Files.createDirectories(target.getParent());
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      WrittenFiles.renameAsKept(target);
    }
    HeldFiles.move(file, target);
    unrecorded.add(file);
  }

  private Path setAsideFolder() {
    return outputFolder.resolve("set-aside");
  }

  /** Adds a warning that a manifest couldn't be read, and was ignored. */
  public void addDamaged(Path manifest) {
    damagedManifests.add(manifest);
  }

  /** Returns the warnings for the user. */
  public List<String> warnings(Function<Path, String> formatPath) {
    List<String> lines = new ArrayList<>();
    for (Path manifest : damagedManifests) {
      lines.add(formatPath.apply(manifest) + " was damaged, so it was ignored");
    }
    for (Path file : renamed) {
      lines.add(
          "a file that you added or edited was in the way; it is now " + formatPath.apply(file));
    }
    if (!unrecorded.isEmpty()) {
      String more = unrecorded.size() == 1 ? "" : " and " + (unrecorded.size() - 1) + " more";
      lines.add(
          "moved %s%s to %s, because a file without a record may be yours"
              .formatted(
                  formatPath.apply(unrecorded.getFirst()),
                  more,
                  formatPath.apply(setAsideFolder())));
    }
    return lines;
  }
}
