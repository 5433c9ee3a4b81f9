package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import paxoslab.solution.LabKit;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.solution.bytecode.StaticState.UnprovedField;

/** Sorts snippets by what the scan says of their static state. */
record StaticRows(List<String> constant, List<String> unproved, List<String> forbidden) {
  /**
   * Scans the rows of a table. They share one file, because javac is slow to start.
   *
   * @param frame turns a row into class declarations, as a format with one {@code %s}
   */
  static StaticRows scan(String table, String frame) {
    List<String> rows = table.lines().toList();
    StringBuilder code = new StringBuilder();
    for (int row = 0; row < rows.size(); row++) {
      code.append("interface Row%d { %s }\n".formatted(row, frame.formatted(rows.get(row))));
    }
    Sources sources =
        new Sources(
            "rows", SolutionCompiler.STUDENT_PACKAGE, Peers.sources(code.toString()), List.of());
    List<UnprovedField> fields =
        StaticState.unprovedFields(
            StudentClasses.read(
                SolutionCompiler.classes(sources), Map.of(), LabKit.PAXOS.apiPackage()));
    StaticRows sorted = new StaticRows(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (int row = 0; row < rows.size(); row++) {
      String prefix = "paxoslab/student/Row" + row + "$";
      List<UnprovedField> ofRow =
          fields.stream().filter(field -> field.owner().name.startsWith(prefix)).toList();
      if (ofRow.isEmpty()) {
        sorted.constant.add(rows.get(row));
      } else if (ofRow.stream().allMatch(field -> field.change() == null)) {
        sorted.unproved.add(rows.get(row));
      } else {
        sorted.forbidden.add(rows.get(row));
      }
    }
    return sorted;
  }
}
