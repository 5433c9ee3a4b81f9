package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.intake.Digest;
import paxoslab.intake.Intake;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Tells whether a student has edited a lab, by a digest of the files that they write for it. The
 * lab's base isn't among them. Labs that continue each other, as parts A and D do, have the same
 * files.
 */
final class LabFiles {
  private LabFiles() {}

  static String digest(Assignment lab, Path root) {
    Map<String, String> files =
        new TreeMap<>(lab.sourcesWithoutPeers(DefaultLab.STUDENTS, root).files());
    if (lab instanceof Part) {
      // The parts share a package. The store has the files that only its classes use.
      Set<String> store = usedBy(AttemptDetector.STORE_FILES, files);
      store.removeAll(usedBy(List.of("PaxosPeer.java"), files));
      files.keySet().removeIf(file -> store.contains(file) != (lab == Part.B));
    }
    return Digest.ofTexts(files);
  }

  /** Some files, and those whose names their code mentions, directly or not. */
  private static Set<String> usedBy(List<String> entries, Map<String, String> files) {
    Set<String> used = new HashSet<>(entries);
    Queue<String> pending = new ArrayDeque<>(entries);
    while (!pending.isEmpty()) {
      String code = Intake.tokens(files.getOrDefault(pending.remove(), ""));
      for (String file : files.keySet()) {
        if (code.contains(" " + file.replace(".java", "") + " ") && used.add(file)) {
          pending.add(file);
        }
      }
    }
    return used;
  }
}
