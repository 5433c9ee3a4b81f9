package paxoslab.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabAssignments;
import paxoslab.course.people.PersonName;
import paxoslab.course.people.Roster;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;

/**
 * Builds the list of people for a results folder that has none, from its saved rosters and the
 * names of its results.
 *
 * @param namesInDownloads the result names without their numbers, such as {@code Jane Doe} for
 *     {@code Jane Doe_12345}
 */
record PeopleMigration(CoursePeople people, Set<String> namesInDownloads) {
  /** Returns the list's file with its content, unless the folder has a list or no students. */
  static Map<Path, byte[]> convert(ResultFolder results, List<ResultFolder> folders)
      throws IOException {
    Path file = results.root().resolve(CoursePeople.FILE);
    if (Files.isRegularFile(file)) {
      return Map.of();
    }
    Map<String, ResultFolder> labs = labsByKey(results, folders);
    CoursePeople people = build(results, labs, new SavedWorksheets(results).all());
    LabAssignments uploaded = AssignmentsMigration.fromUploads(results, labs, people);
    labs.keySet().forEach(lab -> people.assignments().addMissing(lab, uploaded));
    return people.mentionCount() == 0 ? Map.of() : Map.of(file, people.toJson(/* facts= */ null));
  }

  /** Of a top folder and its labs' folders, those that hold results. */
  static Map<String, ResultFolder> labsByKey(ResultFolder results, List<ResultFolder> folders) {
    Map<String, ResultFolder> labs = new LinkedHashMap<>();
    for (ResultFolder folder : folders) {
      if (!results.hasLabs()) {
        labs.put("", folder);
      } else if (!folder.equals(results)) {
        labs.put(folder.root().getFileName().toString(), folder);
      }
    }
    return labs;
  }

  /** The labs are by their keys, and the platforms' worksheets newest first. */
  static CoursePeople build(
      ResultFolder results, Map<String, ResultFolder> labs, List<Worksheet> sheets)
      throws IOException {
    PeopleMigration migration = new PeopleMigration(new CoursePeople(), new HashSet<>());
    for (ResultFolder lab : labs.values()) {
      lab.names().stream()
          .map(PeopleMigration::studentFromResultName)
          .filter(DownloadEntry::isFromMoodle)
          .forEach(student -> migration.namesInDownloads.add(student.name()));
    }
    for (Map.Entry<String, ResultFolder> lab : labs.entrySet()) {
      migration.addLab(lab.getKey(), lab.getValue(), !lab.getValue().equals(results));
    }
    List<Student> classList =
        migration.withoutRepeatedNames(Roster.readSaved(results.rosterFile()).students());
    if (!labs.containsValue(results) && !classList.isEmpty()) {
      migration.people.replaceClassList(classList);
    }
    sheets.forEach(sheet ->
        migration.people.updateClassList(
            RosterFile.fromWorksheet(sheet, CourseZone.MACHINE_DEFAULT), /* mayReplace= */ true));
    return migration.people;
  }

  private static DownloadEntry studentFromResultName(String result) {
    String name = result.replaceFirst("_\\d{3,}$", "");
    String number =
        result.substring(name.length()).replace("_", DownloadEntry.MOODLE_FOLDER_ID_PREFIX);
    return DownloadEntry.named(result, name, number);
  }

  /** Drops rows that only repeat a name from a download, often next to the student's real row. */
  private List<Student> withoutRepeatedNames(List<Student> rows) {
    return rows.stream()
        .filter(row -> !row.hasNoIdentifier() || !namesInDownloads.contains(row.name()))
        .toList();
  }

  /**
   * Adds a lab's students and results. Earlier releases assigned a submission to all namesakes and
   * forgot students' former names. So each submission is matched to its student again by its name
   * and number, unless the saved roster has better information.
   */
  private void addLab(String lab, ResultFolder results, boolean isOneOfSeveralLabs)
      throws IOException {
    Roster roster = Roster.readSaved(results.rosterFile());
    List<DownloadEntry> downloadEntries = new ArrayList<>();
    Set<String> rematched = new HashSet<>();
    for (String result : results.names()) {
      DownloadEntry fromName = studentFromResultName(result);
      List<Student> rows = withoutRepeatedNames(roster.students(result));
      boolean needsRematch =
          rows.size() == 1
              ? fromName.isFromMoodle() && rows.getFirst().idNumber().equals(fromName.idNumber())
              : !roster.students(result).isEmpty()
                  && rows.stream()
                      .allMatch(row -> PersonName.areAlike(row.name(), fromName.name()));
      downloadEntries.add(needsRematch ? fromName : DownloadEntry.of(result));
      if (needsRematch) {
        rematched.add(result);
      }
    }
    RosterFile table =
        RosterFile.of(
            withoutRepeatedNames(roster.students()).stream()
                // A course also saved its other labs' rows here, including a student's duplicates.
                .filter(row -> !isOneOfSeveralLabs || !row.submission().isEmpty())
                .map(row ->
                    rematched.contains(row.submission())
                        ? row.withSubmissionAndName("", row.name())
                        : row)
                .toList());
    people.updateClassList(table, /* mayReplace= */ true);
    people.submissions().recordDownload(lab, downloadEntries, List.of(table), List.of());
    results.names().forEach(result -> people.submissions().setResultName(lab, result, result));
  }
}
