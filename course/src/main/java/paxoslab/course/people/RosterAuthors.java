package paxoslab.course.people;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.DownloadEntry;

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
  private final Map<String, Integer> rowsById = new HashMap<>();

  RosterAuthors(KnownPeople known, List<Integer> rows, Set<String> downloadedNames) {
    this.known = known;
    this.downloadedNames = downloadedNames;
    rowsByGroup = new GroupIndex<>(rows, row -> known.mentions.get(row).groups());
    for (int row : rows) {
      rowsById.put(known.mentions.get(row).digitsOfId(), row);
      String submission = PersonMention.normalizeId(known.mentions.get(row).submission());
      if (!submission.isEmpty()) {
        rowsByNormalizedSubmission.computeIfAbsent(submission, _ -> new ArrayList<>()).add(row);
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

  /**
   * The rows of the group that a submission is named after; empty if the roster has no such group.
   *
   * @param isWorksheet true for Moodle's own table, in which similar names are different groups
   */
  List<Integer> byGroupName(DownloadEntry entry, boolean isWorksheet) {
    if (isWorksheet) {
      Set<String> groups = rowsByGroup.groupsOfFolder(entry.name());
      return groups.size() == 1 ? rowsByGroup.members(groups.iterator().next()) : List.of();
    }
    List<Integer> uploadersGroup = byCanvasUploader(entry.submission());
    if (!uploadersGroup.isEmpty()) {
      return uploadersGroup;
    }
    boolean isFromCanvas =
        !entry.replyTo().isEmpty() || known.isCanvasSubmission(entry.submission());
    // The uploader has since moved, or is in another group with a similar name.
    return isFromCanvas && listsUploaderInGroup(entry.submission())
        ? List.of()
        : rowsByGroup.find(entry.name());
  }

  /**
   * The rows of the uploader's group, if a submission such as {@code red_101} is named after it.
   * The id tells apart the groups whose names Canvas writes alike, such as "C++" and "C#".
   */
  List<Integer> byCanvasUploader(String submission) {
    for (String group : uploadersGroups(submission)) {
      if (GroupSpellings.matchesInCanvas(group, SubmissionIndex.withoutNumber(submission))) {
        return rowsByGroup.members(group);
      }
    }
    return List.of();
  }

  boolean listsUploaderInGroup(String submission) {
    return !uploadersGroups(submission).isEmpty();
  }

  private List<String> uploadersGroups(String submission) {
    String id = SubmissionIndex.numberOf(submission);
    Integer row = id.isEmpty() ? null : rowsById.get(id);
    return row == null ? List.of() : known.mentions.get(row).groups();
  }

  /** True if a folder is named after at least one of the roster's groups. */
  boolean hasGroup(String name) {
    return !rowsByGroup.find(name).isEmpty();
  }
}
