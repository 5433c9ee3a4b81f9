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
import paxoslab.store.Part;

/**
 * The labs that a course's labs build on, but that the course neither lists nor replaces by the
 * reference. Students get them too and can run their tests, which earn no points.
 *
 * @param references the protocols whose reference the course hands out
 */
public record LabPrerequisites(
    List<Assignment> labs, List<ConsensusProtocol> references, Path root) {
  /** The prerequisites of these labs in the project's course. */
  public static LabPrerequisites of(List<Assignment> labs, Path root) {
    return new LabPrerequisites(labs, Labs.handedOut(root.resolve(CourseFile.NAME), root), root);
  }

  /** The names of the unlisted labs, the lowest first. */
  List<String> missing() {
    return labs.stream().flatMap(lab -> missing(lab).stream()).distinct().toList();
  }

  /**
   * The {@link #missing()} labs, plus part D if servers that may restart run on the students'
   * Paxos.
   */
  public List<String> handedOut() {
    Stream<String> restarts = onDisk().isEmpty() ? Stream.of() : Stream.of(Part.D.name());
    return Stream.concat(missing().stream(), restarts).distinct().toList();
  }

  /** The labs whose servers may restart on the students' Paxos, in a course without part D. */
  public List<Assignment> onDisk() {
    if (references.contains(ConsensusProtocol.PAXOS)
        || labs.stream().anyMatch(one -> one.part() == Part.D)) {
      return List.of();
    }
    return labs.stream()
        .filter(
            one -> one.lab() != null && one.lab().below() == null && !one.lab().durable().isEmpty())
        .toList();
  }

  /** One warning for the instructor for each lab that lacks another. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Assignment lab : labs) {
      List<String> missing = missing(lab);
      if (!missing.isEmpty()) {
        ConsensusProtocol base =
            missing.stream().anyMatch(LabPrerequisites::isPart)
                ? ConsensusProtocol.PAXOS
                : ConsensusProtocol.below(lab.lab());
        String baseLab = base.isPaxos() ? Part.A.name() : base.name();
        String instead =
            missing.contains(baseLab)
                ? ", or hand out the reference %s with \"%s\": \"reference\""
                    .formatted(base.title(), base.name())
                : "";
        warnings.add(
            ("%s: %s builds on %s, which students must write without getting points for it;"
                    + " add %3$s to \"labs\"%4$s")
                .formatted(CourseFile.NAME, lab.name(), String.join(" and ", missing), instead));
      }
    }
    return warnings;
  }

  private List<String> missing(Assignment lab) {
    Set<String> needed = new LinkedHashSet<>();
    add(lab, needed);
    if (references.contains(ConsensusProtocol.PAXOS)) {
      needed.removeIf(LabPrerequisites::isPart);
    }
    labs.forEach(listed -> needed.remove(listed.name()));
    return List.copyOf(needed);
  }

  public static boolean isPart(String name) {
    return Stream.of(Part.values()).anyMatch(part -> part.name().equals(name));
  }

  /** Adds the labs that one needs, the lowest first. */
  private void add(Assignment assignment, Set<String> needed) {
    for (String name : direct(assignment)) {
      add(Assignment.of(name, root), needed);
      needed.add(name);
    }
  }

  private List<String> direct(Assignment assignment) {
    InstalledLab lab = assignment.lab();
    if (lab == null) {
      return LabContents.all(root).stream()
          .filter(one -> one.name().equals(assignment.name()))
          .flatMap(one -> one.needs().stream())
          .toList();
    }
    List<String> direct = new ArrayList<>();
    ConsensusProtocol base = ConsensusProtocol.below(lab);
    if (lab.kit().needsPeers() && !references.contains(base)) {
      direct.add(base.isPaxos() ? Part.A.name() : base.name());
    }
    if (!lab.kit().origin().equals(lab.name())) {
      direct.add(lab.kit().origin());
    }
    direct.addAll(lab.declaration().needs());
    return direct;
  }
}
