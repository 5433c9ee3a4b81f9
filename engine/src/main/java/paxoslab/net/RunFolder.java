package paxoslab.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import paxoslab.child.HostCodecs;
import paxoslab.solution.Solution;
import paxoslab.util.files.Folders;

/** Locates and reads the files of one run of real processes. */
public final class RunFolder {
  private static final String TURNS_SUFFIX = ".turns";

  private RunFolder() {}

  /** The trace file of a finished run. */
  public static Path trace(Path folder) {
    return folder.resolve("run.jsonl");
  }

  /** The file with the classes that ran. */
  public static Path solution(Path folder) {
    return folder.resolve("solution");
  }

  /** Deletes a run, unless a user has added a file, such as notes that need the trace. */
  public static void deleteIfUntouched(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
        && Folders.entries(folder).stream().allMatch(file -> belongsToRun(file, folder))) {
      Folders.delete(folder);
    }
  }

  private static boolean belongsToRun(Path file, Path folder) {
    return List.of(trace(folder), solution(folder), folder.resolve(ControlSocket.FILE))
            .contains(file)
        || file.getFileName().toString().matches("\\d+" + Pattern.quote(TURNS_SUFFIX));
  }

  static Solution readSolution(Path folder) throws IOException {
    return HostCodecs.SOLUTION.decode(Files.readAllBytes(solution(folder)));
  }

  /** The {@link TurnFile} of one incarnation. */
  static Path turnFile(Path folder, int incarnation) {
    return folder.resolve(incarnation + TURNS_SUFFIX);
  }

  /** The turn files of all incarnations, oldest first. */
  static List<Path> turnFiles(Path folder) throws IOException {
    return Folders.entries(folder, "*" + TURNS_SUFFIX).stream()
        .sorted(
            Comparator.comparingInt(
                file -> Integer.parseInt(file.getFileName().toString().replace(TURNS_SUFFIX, ""))))
        .toList();
  }
}
