package paxoslab.course.people;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks up a submission's authors in one roster, by its submission column or by its group column.
 * Rows and authors are indexes into {@link KnownPeople#mentions}.
 */
final class RosterAuthors {
  private final KnownPeople known;

  /** The names of the submissions in the download that came with the roster. */
  private final Set<String> downloadedNames;

  private final Map<String, List<Integer>> rowsByNormalizedSubmission = new HashMap<>();
  private final GroupIndex<Integer> rowsByGroup;

  RosterAuthors(KnownPeople known, List<Integer> rows, Set<String> downloadedNames) {
    this.known = known;
    this.downloadedNames = downloadedNames;
    rowsByGroup = new GroupIndex<>(rows, row -> known.mentions.get(row).groups());
    for (int row : rows) {
      String submission = PersonMention.normalizeId(known.mentions.get(row).submission());
      if (!submission.isEmpty()) {
        rowsByNormalizedSubmission.computeIfAbsent(submission, key -> new ArrayList<>()).add(row);
      }
    }
  }

  /**
   * The rows that name a submission. Rows without a student's name or id only give dates, so they
   * are ignored if a roster has named the previous authors.
   */
  List<Integer> bySubmissionName(String submission, List<Integer> previousAuthors) {
    List<Integer> candidates =
        rowsByNormalizedSubmission.get(PersonMention.normalizeId(submission));
    if (candidates == null) {
      // Gradescope's table of grades has 123 for the folder submission_123.
      String number = PersonMention.normalizeId(submission.replaceFirst("^submission_", ""));
      candidates = rowsByNormalizedSubmission.getOrDefault(number, List.of());
    }
    List<Integer> rows =
        candidates.stream().filter(row -> !namesOtherSubmission(row, submission)).toList();
    boolean onlyGiveDates = rows.stream().noneMatch(known::isNamedInRoster);
    return onlyGiveDates && previousAuthors.stream().anyMatch(known::isNamedInRoster)
        ? List.of()
        : rows;
  }

  /** True if the row names another submission that differs only in punctuation or case. */
  private boolean namesOtherSubmission(int row, String submission) {
    String nameInRow = known.mentions.get(row).submission();
    return !nameInRow.equals(submission) && downloadedNames.contains(nameInRow);
  }

  /** A group's rows; empty if the roster has no such group. */
  List<Integer> byGroupName(String group) {
    return rowsByGroup.find(group);
  }
}
