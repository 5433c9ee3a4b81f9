package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Student;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.InspectedSubmission;

/**
 * The folders in a merge that have no {@link PartRecord}, such as ordinary results folders. They
 * don't list all submissions of the class, so only a roster can show that results are missing.
 */
record UnrecordedParts(List<FolderContents> parts) {
  private record LabAndName(String lab, String submissionName) {}

  /**
   * Adds the parts' students and submissions to the pipeline, with their worksheets. Returns the
   * submissions that count for a grade in the parts.
   */
  List<InspectedSubmission> addTo(GradingPipeline pipeline, List<Path> rosters) throws IOException {
    Course course = pipeline.course;
    CourseFacts facts = pipeline.contents.facts;
    List<InspectedSubmission> submissions = countingSubmissions();
    List<DownloadEntry> students =
        submissions.stream()
            .map(InspectedSubmission::name)
            .distinct()
            .map(SubmissionIndex::inferEntry)
            .toList();
    Delivery delivery =
        new Delivery(submissions, students, rosters, Set.of(), Instant.now(), Map.of());
    pipeline.requireLab(delivery);
    for (FolderContents part : parts) {
      if (course.hasResults(course.results())) {
        facts.addToUsedFolder(
            part.facts,
            course.labs().stream().filter(CourseLab::isChosen).map(CourseLab::key).toList());
      } else {
        facts.addToNewFolder(part.facts);
      }
      boolean hasGradebook =
          Stream.concat(
                  pipeline.worksheets.stream(),
                  new SavedWorksheets(course.results()).all().stream())
              .anyMatch(sheet -> !sheet.isFromMoodle());
      new SavedWorksheets(part.topFolder)
          .all().stream()
              .filter(sheet -> sheet.isFromMoodle() || !hasGradebook)
              .forEach(sheet -> pipeline.worksheets.add(0, sheet));
    }
    // Adding the submissions records them as one download, so restore their original grouping.
    List<SubmissionIndex.LabSubmission> indexBeforeMerge = facts.people.submissions().all();
    pipeline.add(delivery);
    facts.people.submissions().restoreDownloads(indexBeforeMerge);
    for (Path roster : rosters) {
      requireDatedFiles(roster, delivery, pipeline);
    }
    return submissions;
  }

  /** Throws if a roster has a time for files that no part has, as when a part was forgotten. */
  private void requireDatedFiles(Path file, Delivery delivery, GradingPipeline pipeline)
      throws IOException {
    Set<String> names =
        delivery.submissions().stream().map(InspectedSubmission::name).collect(Collectors.toSet());
    Predicate<Student> hasFiles =
        row -> row.submission().equals("*") || names.contains(row.submission());
    for (FolderContents folder :
        Stream.concat(parts.stream(), Stream.of(pipeline.contents)).toList()) {
      Set<Integer> authors =
          folder.computeOutcomes().values().stream()
              .flatMap(outcome -> outcome.decisions().stream())
              .filter(version -> names.contains(version.files().name()))
              .map(version -> version.student().person())
              .collect(Collectors.toSet());
      hasFiles = hasFiles.or(row -> authors.contains(folder.facts.people.findPerson(row)));
    }
    for (RosterEntry entry : RosterFile.read(file, names, pipeline.course.rubric().zone()).rows()) {
      Student row = entry.student();
      if (row.submitted() != null && !hasFiles.test(row)) {
        throw new CourseException(
            "%s: %s has a time, but no submission in these folders; merge the missing folder too, or leave the row out"
                .formatted(file, row.name()));
      }
    }
  }

  /**
   * Collects the submissions that count in any part. Throws if two parts have different files under
   * the same name.
   */
  private List<InspectedSubmission> countingSubmissions() {
    Set<InspectedSubmission> submissions = new LinkedHashSet<>();
    Map<LabAndName, Set<String>> digestsByLabAndName = new HashMap<>();
    for (FolderContents part : parts) {
      Map<LabAndName, Set<String>> inPart = new HashMap<>();
      for (InspectedSubmission submission : part.facts.countingSubmissions()) {
        submissions.add(submission);
        for (String lab : submission.labs()) {
          LabAndName key = new LabAndName(lab, submission.name());
          if (digestsByLabAndName.containsKey(key)
              && !digestsByLabAndName.get(key).contains(submission.digest())) {
            throw new CourseException(
                "%s and another part have different versions of %s; merge them one at a time, the older first"
                    .formatted(part.topFolder.root(), submission.name()));
          }
          inPart.computeIfAbsent(key, _ -> new HashSet<>()).add(submission.digest());
        }
      }
      digestsByLabAndName.putAll(inPart);
    }
    return List.copyOf(submissions);
  }
}
