package paxoslab.trace.files;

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
 * Moves a user's files out of one command's way, and collects what the command must say about it.
 */
public final class UserFiles {
  private final Path top;
  private final List<Path> renamed = new ArrayList<>();
  private final List<Path> unrecorded = new ArrayList<>();
  private final Set<Path> damaged = new LinkedHashSet<>();

  /** For a command that writes below this folder. */
  public UserFiles(Path top) {
    this.top = top.toAbsolutePath();
  }

  /** Renames a file that the user has edited, or added among recorded ones. */
  void rename(Path file) throws IOException {
    renamed.add(WrittenFiles.setAside(file));
  }

  /**
   * Moves a file of which there is no record. They share a folder, because there may be hundreds.
   */
  public void setAside(Path file) throws IOException {
    Path target = folder().resolve(top.relativize(file.toAbsolutePath()));
    Files.createDirectories(target.getParent());
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      WrittenFiles.setAside(target);
    }
    HeldFiles.move(file, target);
    unrecorded.add(file);
  }

  private Path folder() {
    return top.resolve("set-aside");
  }

  /** Notes a record that can't be read, and so counts as none. */
  public void addDamaged(Path record) {
    damaged.add(record);
  }

  /** The warnings for the user, with each path as {@code named} writes it. */
  public List<String> warnings(Function<Path, String> named) {
    List<String> lines = new ArrayList<>();
    for (Path record : damaged) {
      lines.add(named.apply(record) + " was damaged, so it was ignored");
    }
    for (Path file : renamed) {
      lines.add("a file that you added or edited was in the way; it is now " + named.apply(file));
    }
    if (!unrecorded.isEmpty()) {
      String more = unrecorded.size() == 1 ? "" : " and " + (unrecorded.size() - 1) + " more";
      lines.add(
          "moved %s%s to %s, because a file without a record may be yours"
              .formatted(named.apply(unrecorded.get(0)), more, named.apply(folder())));
    }
    return lines;
  }
}
