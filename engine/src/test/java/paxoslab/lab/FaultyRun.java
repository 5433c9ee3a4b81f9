package paxoslab.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;

/** A run of a lab's reference solution with one of the lab's seeded bugs. */
public final class FaultyRun {
  private FaultyRun() {}

  public static SeedRun of(String name, String fault, String lesson, long seed) {
    Path faults = Labs.find(name, ProjectRoot.ofProcess()).seededBugFolder();
    return of(name, faults.resolve(fault + ".fault"), lesson, seed);
  }

  static SeedRun of(String name, Path file, String lesson, long seed) {
    Path root = ProjectRoot.ofProcess();
    InstalledLab lab = Labs.find(name, root);
    Solution wrong =
        new FaultTrial(lab.referenceInStudentPackage(root), List.of()).broken(FaultFile.read(file));
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(wrong, pool).run(lesson(lab, lesson), seed);
    }
  }

  /** A run with seed 1 in which one line of the reference solution is replaced. */
  static SeedRun mutated(
      Path folder, String lab, String file, String code, String replacement, String test)
      throws IOException {
    return mutated(folder, lab, file, code, replacement, test, 1);
  }

  static SeedRun mutated(
      Path folder, String lab, String file, String code, String replacement, String test, long seed)
      throws IOException {
    String fault =
        """
        title: One line is changed
        rule: lesson
        severity: hard
        lesson: %s
        file: %s
        --- find
        %s
        --- replace
        %s
        --- end
        """
            .formatted(test, file, code, replacement);
    return of(lab, Files.writeString(folder.resolve("own.fault"), fault), test, seed);
  }

  static LessonMethod lesson(InstalledLab lab, String id) {
    return LessonMethod.of(lab).stream()
        .filter(candidate -> candidate.id().equals(id))
        .findFirst()
        .orElseThrow();
  }
}
