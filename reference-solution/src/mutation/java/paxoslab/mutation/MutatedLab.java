package paxoslab.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/** The reference of a lab, as a student would hand it in, and its mutants. */
final class MutatedLab {
  private static final Pattern PART_B = Pattern.compile("(Kv\\w+|Op|StateMachine)\\.java");

  private final Assignment assignment;
  private final Sources reference;

  /** The Paxos or Raft that the lab builds on, which stays correct. */
  private final Map<String, String> base;

  MutatedLab(String name, Path root) {
    assignment = Assignment.of(name, root);
    InstalledLab lab = assignment.lab();
    if (lab == null) {
      Map<String, String> files = assignment.sources(InstalledLab.REFERENCE, root).files();
      reference =
          new Sources(name, SolutionCompiler.STUDENT_PACKAGE, FaultTrial.student(files), List.of());
    } else {
      reference = lab.referenceAsStudents(root);
    }
    if (lab == null || reference.peers() == null) {
      base = Map.of();
    } else if (lab.below() == null) {
      base = FaultTrial.student(reference.peers().files());
    } else {
      base = lab.below().referenceAsStudents(root).files();
    }
  }

  Map<String, String> files() {
    return reference.files();
  }

  /** The mutants that compile, in a random order. */
  Stream<LineMutant> mutants(long seed) {
    Map<String, String> own = new TreeMap<>(files());
    if (assignment.lab() == null) {
      own.keySet().removeIf(file -> PART_B.matcher(file).matches() != (assignment.part() == Part.B));
    }
    List<LineMutant> all = LineMutant.in(own);
    Collections.shuffle(all, new Random(seed));
    return all.stream().filter(this::compiles);
  }

  private boolean compiles(LineMutant mutant) {
    try {
      SolutionCompiler.classes(reference.with(reference.name(), mutant.apply(files())));
      return true;
    } catch (SolutionException e) {
      return false;
    }
  }

  /** Writes a submission with these files into a new folder. */
  Path write(Map<String, String> files, Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, assignment.name());
    writeAll(files, folder);
    // In its own folder, because the lab may have files of the same names.
    writeAll(base, folder.resolve("base"));
    return folder;
  }

  private static void writeAll(Map<String, String> files, Path folder) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(Files.createDirectories(folder).resolve(file.getKey()), file.getValue());
    }
  }
}
