package paxoslab.graded;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/** The parts of Paxos and the other labs, for tests that treat them alike. */
public final class BuiltInLabs {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private BuiltInLabs() {}

  public static List<Assignment> all() {
    return Stream.concat(Stream.of(Part.values()).map(Part::name), Labs.names(ROOT).stream())
        .map(name -> Assignment.of(name, ROOT))
        .toList();
  }

  public static List<FaultFile> seededBugs(Assignment assignment) {
    return FaultFile.all(assignment.seededBugFolder(ROOT)).stream()
        .filter(bug -> assignment instanceof LabAssignment || bug.part().equals(assignment.name()))
        .toList();
  }

  /** The reference solution in the students' package, so that it can be edited. */
  public static Sources reference(Assignment assignment) {
    if (assignment instanceof LabAssignment(InstalledLab lab)) {
      return lab.referenceInStudentPackage(ROOT);
    }
    Map<String, String> files = FaultTrial.student(assignment.sources("reference", ROOT).files());
    return new Sources("correct", SolutionCompiler.STUDENT_PACKAGE, files, List.of());
  }
}
