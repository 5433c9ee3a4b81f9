package paxoslab.course.download;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.trace.files.Folders;
import paxoslab.trace.files.WrittenFiles;

/**
 * The subfolder of the results that has an archive of each submission in a platform's download. A
 * directory with a submission's name is a version that the staff repaired, and it is used until the
 * student resubmits.
 */
public record HandedInFolder(ResultFolder results) {
  static final String NAME = "handed-in";

  private Path folder() {
    return results.root().resolve(NAME);
  }

  /** Empties the scratch folder for new archives, where a killed run may have left files. */
  Path scratch() throws IOException {
    Path scratch = folder().resolve(".unpacking");
    Folders.delete(scratch);
    return Files.createDirectories(scratch);
  }

  public Optional<Path> repaired(String name) {
    return Optional.of(folder().resolve(name)).filter(Files::isDirectory);
  }

  public Optional<Path> archive(String name) {
    return Submissions.SUFFIXES.stream()
        .map(suffix -> folder().resolve(name + suffix))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /** Copies a submission's archive from another results folder; returns as {@link #moveIn}. */
  public Path copyIn(String name, Path archive, Consumer<String> notes) throws IOException {
    Path scratch = scratch();
    Path current = moveIn(name, Files.copy(archive, scratch.resolve(archive.getFileName())), notes);
    Folders.delete(scratch);
    return current;
  }

  /** Moves a submission into place. Returns it, or the staff's repaired copy of this version. */
  Path moveIn(String name, Path fresh, Consumer<String> notes) throws IOException {
    Path place = folder().resolve(String.valueOf(fresh.getFileName()));
    Optional<Path> repaired = repaired(name);
    if (repaired.isPresent() && Files.exists(place) && Files.mismatch(place, fresh) >= 0) {
      Path aside = Files.createDirectories(folder().resolve(".mended")).resolve(name);
      for (int i = 2; Files.exists(aside); i++) {
        aside = aside.resolveSibling(name + "-" + i);
      }
      HeldFiles.move(repaired.get(), aside);
      notes.accept(
          "%s has handed in a new version; the repaired version is in %s".formatted(name, aside));
    }
    new WrittenFiles(folder(), name, results.userFiles()).moveIn(place, fresh);
    return repaired(name).orElse(place);
  }
}
