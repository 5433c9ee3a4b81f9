package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DownloadEntry;
import paxoslab.course.people.SubmissionIndex.LabSubmission;

/**
 * Finds the authors of the submissions in one download from a learning platform, and records them
 * in the {@link SubmissionIndex}. An instance is used once, for one lab.
 *
 * <p>Authors are <i>mentions</i>: indexes into {@link KnownPeople#mentions}. They come from the
 * first of these sources that has any:
 *
 * <ol>
 *   <li>the rosters that came with the download;
 *   <li>the download's list of team members, on the platforms that have one;
 *   <li>on Canvas, the uploader's group in an earlier submission or roster of this lab;
 *   <li>an earlier submission with the same name, or an earlier roster, of this lab;
 *   <li>the student's name in the download.
 * </ol>
 */
final class AuthorResolver {
  private final SubmissionIndex index;
  private final KnownPeople known;
  private final String lab;

  /** The students as the download names them, at least one per submission. */
  private final Map<String, List<DownloadEntry>> entriesBySubmission = new LinkedHashMap<>();

  /** The rosters that came with the download. The first that names a submission decides. */
  private final Map<RosterFile, RosterAuthors> rosters = new LinkedHashMap<>();

  /**
   * The name in {@link KnownPeople#tables} of Moodle's worksheet among them; null if there is none.
   */
  private @Nullable String worksheet;

  /** The groups in all rosters so far. */
  private final GroupIndex<String> groups;

  /** True if the download is named after the groups of Moodle's worksheet. */
  private boolean hasMoodleGroupFolders;

  /** The tables that have listed this lab's teams, newest first. */
  private final List<RosterAuthors> earlierRosters = new ArrayList<>();

  /** The ids that the download has for its uploaders. */
  private final Set<String> uploaderIds;

  AuthorResolver(
      SubmissionIndex index,
      KnownPeople known,
      String lab,
      List<DownloadEntry> entries,
      List<RosterFile> given,
      List<List<Integer>> teamTables) {
    this.index = index;
    this.known = known;
    this.lab = lab;
    for (DownloadEntry entry : entries) {
      entriesBySubmission.computeIfAbsent(entry.submission(), _ -> new ArrayList<>()).add(entry);
    }
    // A table of dates may name only one partner, and the staff's teams correct the platform's.
    List<RosterFile> sorted = new ArrayList<>(given);
    Collections.reverse(sorted);
    sorted.sort(
        Comparator.comparing(RosterFile::mayBePartial).thenComparing(RosterFile::isFromPlatform));
    for (RosterFile roster : sorted) {
      List<Integer> rows = known.addTable(roster);
      RosterAuthors authors = new RosterAuthors(known, rows, entriesBySubmission.keySet());
      rosters.put(roster, authors);
      if (roster.isFromMoodle() && !roster.rows().isEmpty()) {
        worksheet = known.addTable(rows);
        hasMoodleGroupFolders |=
            entries.stream()
                .anyMatch(entry -> entry.isFromMoodle() && authors.hasGroup(entry.name()));
      }
    }
    for (List<Integer> rows : teamTables) {
      earlierRosters.add(0, new RosterAuthors(known, rows, entriesBySubmission.keySet()));
    }
    groups = known.groups();
    uploaderIds = entries.stream().map(DownloadEntry::id).collect(Collectors.toSet());
  }

  void recordAuthors() {
    int downloadNumber = downloadNumber();
    Set<Integer> namedByDownload = new LinkedHashSet<>();
    entriesBySubmission.forEach((name, students) -> {
      LabSubmission old = index.find(lab, name).orElse(LabSubmission.blank(lab, name));
      List<Integer> authors = resolve(old, students);
      authors.stream().filter(author -> !known.isRow(author)).forEach(namedByDownload::add);
      index.put(
          old.withDownloadNumber(downloadNumber)
              .withAuthors(authors, worksheet == null ? old.worksheet() : worksheet));
    });
    addAsTable(namedByDownload);
  }

  /** The download's sequence number. Giving the last download again reuses its number. */
  private int downloadNumber() {
    List<LabSubmission> earlier = index.inLab(lab);
    int last = earlier.stream().mapToInt(LabSubmission::downloadNumber).max().orElse(0);
    Set<String> namesInLast =
        earlier.stream()
            .filter(submission -> submission.downloadNumber() == last)
            .map(LabSubmission::name)
            .collect(Collectors.toSet());
    return namesInLast.containsAll(entriesBySubmission.keySet()) ? last : last + 1;
  }

  /**
   * Finds one submission's authors.
   *
   * @param old what the index knew about the submission before
   * @param students its entries in the download
   */
  private List<Integer> resolve(LabSubmission old, List<DownloadEntry> students) {
    DownloadEntry first = students.getFirst();
    for (Map.Entry<RosterFile, RosterAuthors> roster : rosters.entrySet()) {
      List<Integer> listed =
          listedIn(roster.getValue(), old, first, roster.getKey().isFromMoodle());
      if (!listed.isEmpty()) {
        return listed;
      }
    }
    boolean wasInRoster = old.authors().stream().anyMatch(known::isRow);
    if (SubmissionIndex.listsMembers(first) && !wasInRoster) {
      return students.stream()
          .map(student -> known.add(PersonMention.fromDownload(student)))
          .toList();
    }
    boolean isFromCanvas = !first.replyTo().isEmpty();
    if (isFromCanvas && !wasInRoster) {
      List<Integer> group = earlierCanvasGroup(first);
      if (!group.isEmpty() && !hasOtherUploader(group, first)) {
        return group;
      }
    }
    if (!old.authors().isEmpty()) {
      return old.authors();
    }
    for (RosterAuthors roster : isFromCanvas ? List.<RosterAuthors>of() : earlierRosters) {
      List<Integer> listed = listedIn(roster, old, first, /* isWorksheet= */ false);
      if (!listed.isEmpty()) {
        return listed;
      }
    }
    return students.stream().map(student -> known.add(mentionWithoutGroup(student))).toList();
  }

  private static List<Integer> listedIn(
      RosterAuthors roster, LabSubmission old, DownloadEntry entry, boolean isWorksheet) {
    List<Integer> named = roster.bySubmissionName(old.name(), old.authors());
    return named.isEmpty() ? roster.byGroupName(entry, isWorksheet) : named;
  }

  /**
   * Canvas's gradebook has no groups, and a group's next download may have another member's id. So
   * the members come from the group's last submission, or else from the newest roster with groups.
   */
  private List<Integer> earlierCanvasGroup(DownloadEntry uploader) {
    String name = SubmissionIndex.withoutNumber(uploader.submission());
    List<Integer> group = List.of();
    List<LabSubmission> oldestFirst = new ArrayList<>(index.inLab(lab));
    oldestFirst.sort(Comparator.comparingInt(LabSubmission::downloadNumber));
    for (LabSubmission earlier : oldestFirst) {
      if (earlier.authors().size() > 1
          && earlier.name().startsWith(name)
          && SubmissionIndex.withoutNumber(earlier.name()).equals(name)
          && idsOf(earlier.authors()).contains(uploader.id())) {
        group = earlier.authors();
      }
    }
    if (!group.isEmpty()) {
      return group;
    }
    for (RosterAuthors roster : earlierRosters) {
      if (roster.listsUploaderInGroup(uploader.submission())) {
        return roster.byCanvasUploader(uploader.submission());
      }
    }
    return List.of();
  }

  /** True if another member has their own submission, which shows that the group is outdated. */
  private boolean hasOtherUploader(List<Integer> group, DownloadEntry uploader) {
    return idsOf(group).stream()
        .anyMatch(id -> !id.equals(uploader.id()) && uploaderIds.contains(id));
  }

  private List<String> idsOf(List<Integer> mentions) {
    return mentions.stream()
        .map(mention -> known.mentions.get(mention).id())
        .filter(id -> !id.isEmpty())
        .toList();
  }

  /**
   * Moodle names a group's submission {@code Team 7_123} or {@code Team 7-Jane Doe_456}. Drops the
   * group's number from the first form, and the group's name from the second.
   */
  private PersonMention mentionWithoutGroup(DownloadEntry student) {
    PersonMention mention = PersonMention.fromDownload(student);
    String name = mention.name();
    if (!groups.find(name).isEmpty() || (hasMoodleGroupFolders && student.isFromMoodle())) {
      return mention.withNameAndNumber(name, /* newNumber= */ "");
    }
    int dash = name.indexOf('-');
    while (dash > 0 && groups.find(name.substring(0, dash)).isEmpty()) {
      dash = name.indexOf('-', dash + 1);
    }
    return dash > 0
        ? mention.withNameAndNumber(name.substring(dash + 1), mention.submissionNumber())
        : mention;
  }

  /**
   * Records that these mentions appeared together, so that namesakes among them stay different
   * people.
   */
  private void addAsTable(Set<Integer> namedByDownload) {
    known.addTable(List.copyOf(namedByDownload));
    // If the roster uses the same Moodle ids, both form one table too, because a different id then
    // means a different person.
    Set<Integer> numbered = new LinkedHashSet<>(namedByDownload);
    numbered.removeIf(mention -> known.mentions.get(mention).submissionNumber().isEmpty());
    for (RosterFile roster : rosters.keySet()) {
      List<Integer> rows = known.addTable(roster);
      if (!Collections.disjoint(known.perAssignmentIds(rows), known.perAssignmentIds(numbered))) {
        known.addTable(Stream.concat(numbered.stream(), rows.stream()).distinct().toList());
      }
    }
  }
}
