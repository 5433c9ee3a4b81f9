package paxoslab.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import paxoslab.lab.InstalledLab;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/** The labs that students must have done before others. */
final class LabBases {
  /** The lab, and the field of {@code course.json} that hands out the staff's solution of it. */
  static final String RAFT = "raft";

  private LabBases() {}

  /**
   * Refuses a course that lacks a lab which another one of it needs.
   *
   * @param fields those of {@code course.json}; two of them hand out the staff's Paxos or Raft
   */
  static void require(List<Assignment> labs, Set<String> fields, Path root) {
    Set<String> all = new LinkedHashSet<>();
    List<String> wanting = new ArrayList<>();
    List<String> names = labs.stream().map(Assignment::name).toList();
    String instead = "";
    for (Assignment lab : labs) {
      Set<String> needed = new LinkedHashSet<>();
      add(lab, needed, root);
      boolean onRaft = lab.lab() != null && lab.lab().below() != null && needed.contains(RAFT);
      if (fields.contains("paxos")) {
        needed.removeIf(LabBases::isPart);
      }
      if (fields.contains(RAFT) && onRaft) {
        needed.remove(RAFT);
      }
      if (!names.containsAll(needed)) {
        wanting.add(lab.name());
        if (needed.stream().anyMatch(LabBases::isPart)) {
          instead = ", or hand out the staff's peers with \"paxos\": \"reference\"";
        } else if (onRaft && needed.contains(RAFT)) {
          instead = ", or hand out the staff's Raft with \"raft\": \"reference\"";
        }
      }
      all.addAll(needed);
      all.add(lab.name());
    }
    if (!wanting.isEmpty()) {
      throw new UserError(
          "%s: students can't do %s without %s; add what is missing, as in \"labs\": \"%s\"%s"
              .formatted(
                  CourseFile.NAME,
                  String.join(" and ", wanting),
                  String.join(" and ", all.stream().filter(name -> !names.contains(name)).toList()),
                  String.join(" ", all),
                  instead));
    }
  }

  private static boolean isPart(String name) {
    return List.of(Part.values()).stream().anyMatch(part -> part.name().equals(name));
  }

  /** Adds the labs that one needs, the lowest first. */
  private static void add(Assignment assignment, Set<String> needed, Path root) {
    for (String name : direct(assignment, root)) {
      add(Assignment.of(name, root), needed, root);
      needed.add(name);
    }
  }

  private static List<String> direct(Assignment assignment, Path root) {
    InstalledLab lab = assignment.lab();
    if (lab == null) {
      return LabContents.all(root).stream()
          .filter(one -> one.name().equals(assignment.name()))
          .flatMap(one -> one.needs().stream())
          .toList();
    }
    List<String> direct = new ArrayList<>();
    if (lab.kit().needsPeers()) {
      direct.add(lab.below() == null ? Part.A.name() : lab.below().name());
    }
    if (!lab.kit().origin().equals(lab.name())) {
      direct.add(lab.kit().origin());
    }
    direct.addAll(lab.declaration().needs());
    return direct;
  }
}
