package paxoslab.visualizer.drawing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.store.Part;
import paxoslab.trace.Trace;

/**
 * A seeded bug of any lab.
 *
 * @param lab its folder under {@code labs}; "" for Paxos
 */
record SeededBug(String lab, FaultFile fault) {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /** By part or lab. A trial runs all tests once to order them by cost, so it is shared. */
  private static final Map<Object, FaultTrial> TRIALS = new HashMap<>();

  static List<SeededBug> all() {
    List<SeededBug> all = new ArrayList<>();
    FaultFile.all(ROOT.resolve("reference-solution/src/faults"))
        .forEach(fault -> all.add(new SeededBug("", fault)));
    for (String lab : Labs.names(ROOT)) {
      Path faults = ROOT.resolve(Labs.FOLDER).resolve(lab).resolve("faults");
      if (Files.isDirectory(faults)) {
        FaultFile.all(faults).forEach(fault -> all.add(new SeededBug(lab, fault)));
      }
    }
    return all;
  }

  /** The first run that shows the bug. */
  Trace run() {
    return run(1);
  }

  /** The same, but the search in the bug's own test begins at this seed. */
  Trace run(int first) {
    List<LessonMethod> tests;
    FaultTrial trial;
    if (lab.isEmpty()) {
      Part part = Part.valueOf(fault.part());
      tests = part.lessons();
      Map<String, String> correct = part.sources("reference", ROOT).files();
      trial = TRIALS.computeIfAbsent(part, _ -> new FaultTrial(FaultTrial.student(correct), tests));
    } else {
      Labs.tryLoad(lab, ROOT);
      InstalledLab installed = Labs.find(lab, ROOT);
      tests = LessonMethod.of(installed);
      trial =
          TRIALS.computeIfAbsent(
              lab, _ -> new FaultTrial(installed.referenceInStudentPackage(ROOT), tests));
    }
    // The test that the bug's file names is much cheaper than a search of all.
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(trial.broken(fault), pool);
      for (LessonMethod test : tests) {
        int end = first + test.seeds();
        for (int seed = first; test.id().equals(fault.lesson()) && seed < end; seed++) {
          Trace trace = runner.run(test, seed).trace();
          if (!trace.findings().isEmpty()) {
            return trace;
          }
        }
      }
    }
    return Objects.requireNonNull(
            trial.run(fault, trial.broken(fault), FaultTrial.Extent.DETECTING_RUN).run(),
            "no test finds it")
        .trace();
  }

  @Override
  public String toString() {
    return (lab.isEmpty() ? "paxos" : lab) + "/" + fault.name();
  }
}
