package paxoslab.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.child.BrokenFrameException;
import paxoslab.child.HostCodecs;
import paxoslab.solution.Solution;

/** Locates and reads the files of one run. */
public final class RunFolder {
  private static final String TURNS = ".turns";

  private RunFolder() {}

  /** The trace file of a finished run. */
  public static Path trace(Path folder) {
    return folder.resolve("run.jsonl");
  }

  /** The file with the classes that ran. */
  public static Path solution(Path folder) {
    return folder.resolve("solution");
  }

  /** False if another version of Paxos Lab recorded the run in a different format. */
  public static boolean isReadable(Path folder) throws IOException {
    try {
      readSolution(folder);
      for (Path file : turns(folder)) {
        TurnFile.Reader turns = new TurnFile.Reader(file);
        while (turns.entry().isPresent()) {}
      }
      return true;
    } catch (BrokenFrameException e) {
      return false;
    }
  }

  static Solution readSolution(Path folder) throws IOException {
    return HostCodecs.SOLUTION.of(Files.readAllBytes(solution(folder)));
  }

  /** The {@link TurnFile} of one incarnation. */
  static Path turns(Path folder, int life) {
    return folder.resolve(life + TURNS);
  }

  /** The turn files of all incarnations, oldest first. */
  static List<Path> turns(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(TURNS))
          .sorted(
              Comparator.comparingInt(
                  file -> Integer.parseInt(file.getFileName().toString().replace(TURNS, ""))))
          .toList();
    }
  }
}
