package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * Finds the labs that a course's labs build on, but that the course neither lists nor replaces by a
 * reference solution. Students get those labs too and can run their tests, which earn no points.
 *
 * @param labs the labs that the course lists
 * @param references the consensus protocols whose reference solution the course hands out
 */
public record LabPrerequisites(
    List<Assignment> labs, List<ConsensusProtocol> references, Path root) {
  /** The prerequisites of these labs in the project's course. */
  public static LabPrerequisites of(List<Assignment> labs, Path root) {
    return new LabPrerequisites(
        labs, Labs.handedOutProtocols(root.resolve(CourseFile.NAME), root), root);
  }

  /**
   * The names of the prerequisites that the course doesn't list, each after those that it builds
   * on.
   */
  List<String> missing() {
    return labs.stream().flatMap(lab -> missing(lab).stream()).distinct().toList();
  }

  /**
   * The names of the ungraded labs that students get: the {@link #missing()} ones, plus part D
   * (crash recovery) if a lab needs it.
   */
  public List<String> ungradedLabs() {
    Stream<String> restarts = labsNeedingPartD().isEmpty() ? Stream.of() : Stream.of(Part.D.name());
    return Stream.concat(missing().stream(), restarts).distinct().toList();
  }

  /**
   * The labs that need part D although the course lacks it, because their servers may restart and
   * run on the students' Paxos.
   */
  public List<Assignment> labsNeedingPartD() {
    if (references.contains(ConsensusProtocol.PAXOS) || labs.contains(Part.D)) {
      return List.of();
    }
    return labs.stream()
        .filter(assignment ->
            assignment instanceof LabAssignment(InstalledLab lab)
                && lab.baseLab() == null
                && !lab.durableServers().isEmpty())
        .toList();
  }

  /** Returns a warning to the instructor for each lab that has an unlisted prerequisite. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Assignment lab : labs) {
      List<String> missing = missing(lab);
      if (!missing.isEmpty()) {
        ConsensusProtocol base =
            missing.stream().anyMatch(LabPrerequisites::isPart)
                ? ConsensusProtocol.PAXOS
                : lab.baseProtocol();
        String baseLab = base.isPaxos() ? Part.A.name() : base.name();
        String alternative =
            missing.contains(baseLab)
                ? ", or hand out the reference %s with \"%s\": \"reference\""
                    .formatted(base.title(), base.name())
                : "";
        warnings.add(
            ("%s: %s builds on %s, which students must write without getting points for it;"
                    + " add %3$s to \"labs\"%4$s")
                .formatted(
                    CourseFile.NAME, lab.name(), String.join(" and ", missing), alternative));
      }
    }
    return warnings;
  }

  private List<String> missing(Assignment lab) {
    Set<String> needed = new LinkedHashSet<>();
    addPrerequisites(lab, needed);
    if (references.contains(ConsensusProtocol.PAXOS)) {
      needed.removeIf(LabPrerequisites::isPart);
    }
    labs.forEach(listed -> needed.remove(listed.name()));
    return List.copyOf(needed);
  }

  /** True if the name is the letter of a part of the Paxos assignment. */
  public static boolean isPart(String name) {
    return Stream.of(Part.values()).anyMatch(part -> part.name().equals(name));
  }

  /**
   * Adds the assignment's direct and indirect prerequisites to {@code needed}, in dependency order.
   */
  private void addPrerequisites(Assignment assignment, Set<String> needed) {
    for (String name : directPrerequisites(assignment)) {
      addPrerequisites(Assignment.of(name, root), needed);
      needed.add(name);
    }
  }

  private List<String> directPrerequisites(Assignment assignment) {
    return switch (assignment) {
      case Part part -> directPrerequisites(part);
      case LabAssignment(InstalledLab lab) -> directPrerequisites(lab);
    };
  }

  private List<String> directPrerequisites(Part part) {
    return LabContents.all(root).stream()
        .filter(contents -> contents.name().equals(part.name()))
        .flatMap(contents -> contents.needs().stream())
        .toList();
  }

  private List<String> directPrerequisites(InstalledLab lab) {
    List<String> direct = new ArrayList<>();
    ConsensusProtocol base = ConsensusProtocol.baseOf(lab);
    if (lab.kit().hasReplicatedServers() && !references.contains(base)) {
      direct.add(base.isPaxos() ? Part.A.name() : base.name());
    }
    // A lab that continues an earlier one, its origin, extends the student's code of that lab.
    if (!lab.kit().apiLab().equals(lab.name())) {
      direct.add(lab.kit().apiLab());
    }
    direct.addAll(lab.declaration().needs());
    return direct;
  }
}
