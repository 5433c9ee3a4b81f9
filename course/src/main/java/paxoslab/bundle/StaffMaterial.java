package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.util.Parallel;

/** Applies the leak check of a {@link Bundle} to other files that students will see. */
public final class StaffMaterial {
  private StaffMaterial() {}

  /**
   * Searches a folder for passages of solutions, seeded bugs and hidden tests.
   *
   * @param root the staff's tree
   * @return the reasons why the folder must not be published; empty if it may
   */
  public static List<Problem> findLeaks(Path folder, Path root) throws IOException {
    LeakCheck leaks = new LeakCheck(StaffTexts.of(root));
    List<Problem> problems = new ArrayList<>();
    Parallel.map(
            ProjectFiles.found(folder),
            path -> leaks.check(path, Files.readAllBytes(folder.resolve(path))))
        .forEach(problems::addAll);
    return problems;
  }
}
