package paxoslab.course.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Says which of the {@link SavedWorksheets} are each lab's. The keys are those of the labs.
 *
 * @param worksheets the {@linkplain Worksheet#digest digests} of the Moodle worksheets that were
 *     given for a lab, oldest first
 * @param columns the Canvas column that a converted folder has filled in, until a new gradebook
 *     comes
 */
public record LabAssignments(Map<String, List<String>> worksheets, Map<String, String> columns) {
  public LabAssignments() {
    this(new TreeMap<>(), new TreeMap<>());
  }

  /** A lab's worksheets, as a list that can be changed. */
  public List<String> worksheetsOf(String lab) {
    return worksheets.computeIfAbsent(lab, _ -> new ArrayList<>());
  }

  /** Makes a Moodle worksheet the one that a lab's grades go into. */
  public void assign(String lab, Worksheet sheet) {
    worksheetsOf(lab).remove(sheet.digest());
    worksheetsOf(lab).add(sheet.digest());
  }

  /** Takes another folder's assignments for a lab that has none. */
  public void addMissing(String lab, LabAssignments other) {
    if (worksheetsOf(lab).isEmpty()) {
      worksheetsOf(lab).addAll(other.worksheetsOf(lab));
    }
    Optional.ofNullable(other.columns.get(lab)).ifPresent(name -> columns.putIfAbsent(lab, name));
  }
}
