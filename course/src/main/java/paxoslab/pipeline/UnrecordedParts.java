package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.DateNotes;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.course.versions.InspectedSubmission;

/**
 * Parts without a {@link PartRecord}: ordinary results folders, and the shards of earlier versions.
 * Their submissions are inferred from their results, so nobody can tell whether some are missing.
 */
final class UnrecordedParts {
  private final Course course;
  private final List<ResultFolder> parts;

  /** By name and digest, because a folder may have another version of a name for each lab. */
  private final Map<List<String>, InspectedSubmission> submissions = new LinkedHashMap<>();

  private final Map<String, List<Student>> students = new HashMap<>();

  UnrecordedParts(Course course, List<ResultFolder> parts) throws IOException {
    this.course = course;
    this.parts = parts;
    for (ResultFolder part : parts) {
      SubmissionIndex works = course.people(part).works();
      for (CourseLab lab : course.labs()) {
        ResultFolder folder = lab.in(part);
        Roster roster = new SavedGradingInputs(folder).roster();
        works.found(lab.key(), folder.names());
        for (Map.Entry<String, String> counting : works.counting(lab.key()).entrySet()) {
          folder
              .read(counting.getKey())
              .ifPresent(result -> add(lab, part, counting.getValue(), result, roster));
        }
      }
    }
  }

  private void add(
      CourseLab lab, ResultFolder part, String name, GradeResult result, Roster roster) {
    String digest = result.basis().submission();
    for (InspectedSubmission other : submissions.values()) {
      if (other.name().equals(name)
          && other.labs().containsKey(lab.key())
          && !other.isFileOf(result)) {
        throw new CourseException(
            "%s and another part have different versions of %s; merge them one at a time, the older first"
                .formatted(part.root(), name));
      }
    }
    submissions
        .computeIfAbsent(
            List.of(name, digest),
            key -> new InspectedSubmission(name, digest, false, new HashMap<>(), true, ""))
        .labs()
        .put(lab.key(), Stream.ofNullable(result.solutionSha256()).toList());
    for (Student row : roster.students(result.submission())) {
      students.computeIfAbsent(lab.key(), key -> new ArrayList<>()).add(asDelivered(row, name));
    }
  }

  /**
   * A row of a part's roster as a download would give it, so that its time replaces an earlier one.
   */
  private static Student asDelivered(Student row, String submission) {
    String name =
        DownloadFormat.listsMembers(submission)
            ? submission
            : submission.replaceFirst("_\\d+$", "");
    DateNotes its = row.dateNotes();
    String time =
        its.delivered().isEmpty() ? Objects.toString(row.submitted(), "") : its.delivered();
    return row.as(submission, name)
        .withDates(
            row.submitted(),
            row.due(),
            new DateNotes(its.isExtension(), its.unreadTime(), its.unreadDue(), time));
  }

  List<InspectedSubmission> submissions() {
    return List.copyOf(submissions.values());
  }

  /**
   * Takes over the parts' people and worksheets. A new folder also takes results, dates and
   * history.
   */
  void adopt() throws IOException {
    boolean isNew = !course.hasResults(course.results());
    CoursePeople people = course.people(course.results());
    SavedWorksheets worksheets = new SavedWorksheets(course.results());
    for (ResultFolder part : parts) {
      people.add(course.people(part), isNew);
      List<Worksheet> sheets =
          worksheets.all().isEmpty() ? new SavedWorksheets(part).all() : List.of();
      for (int i = sheets.size() - 1; i >= 0; i--) {
        worksheets.keep(sheets.get(i));
      }
    }
    people.keep(course.results());
    for (CourseLab lab : course.labs()) {
      List<ResultFolder> folders =
          parts.stream().map(lab::in).filter(ResultFolder::exists).toList();
      if (isNew && !folders.isEmpty()) {
        Roster roster = Roster.EMPTY;
        Map<String, StoredResult> results = new TreeMap<>();
        for (ResultFolder folder : folders) {
          roster = roster.and(new SavedGradingInputs(folder).roster());
          results.putAll(StoredResult.in(folder, lab.repricing(folder, true)));
        }
        lab.saved().keep(roster);
        lab.options().save(lab.saved());
        ScoreHistory.merge(lab.results(), folders);
        StoredResult.copy(results, lab.results());
      }
    }
  }

  Delivery deliver(@Nullable Path roster) throws IOException {
    UnrecordedParts here = new UnrecordedParts(course, List.of(course.results()));
    boolean isKnown = true;
    for (Map.Entry<List<String>, InspectedSubmission> each : submissions.entrySet()) {
      InspectedSubmission known = here.submissions.get(each.getKey());
      isKnown &=
          known != null && known.labs().keySet().containsAll(each.getValue().labs().keySet());
    }
    if (isKnown) {
      // The folder has their dates already, perhaps with corrections.
      students
          .values()
          .forEach(its -> its.replaceAll(one -> Student.of(one.submission(), one.name(), "")));
    }
    return new Delivery(
        isKnown ? Delivery.Kind.KNOWN : Delivery.Kind.DOWNLOAD,
        submissions(),
        lab -> students.getOrDefault(lab.key(), List.of()),
        roster,
        Set.of());
  }
}
