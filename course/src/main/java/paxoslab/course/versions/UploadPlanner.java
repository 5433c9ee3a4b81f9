package paxoslab.course.versions;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
import paxoslab.course.people.Worksheet;
import paxoslab.course.rubric.CourseRubric;

/**
 * Decides which labs' points go to which assignment on a learning platform. Moodle has a worksheet
 * per assignment, with its own student numbers, and Canvas has a column per assignment.
 *
 * @param course the course's name in gradebooks
 * @param labs each lab's rubric, in course order
 * @param maxTotal the maximum course total
 */
public record UploadPlanner(
    CourseFacts facts, String course, Map<String, CourseRubric> labs, BigDecimal maxTotal) {

  /**
   * A platform assignment to fill in.
   *
   * @param labs the labs whose points it gets; empty for the course total
   */
  public record Upload(Worksheet sheet, List<String> labs) {
    public boolean isTotal() {
      return labs.isEmpty();
    }

    /** A label such as {@code counter}, {@code B+D} or {@code total}. */
    public String purpose() {
      return isTotal() ? "total" : String.join("+", labs);
    }

    /** The filled worksheet's path, relative to the course's folder and without an extension. */
    public String file() {
      String platform = sheet.platform().name().toLowerCase(Locale.ROOT);
      if (labs.size() == 1) {
        return "labs/" + purpose() + "/" + platform;
      }
      return isTotal() ? platform : platform + "-" + purpose();
    }
  }

  /**
   * Finds the assignments in these worksheets, keeping the newest for each purpose. The total comes
   * last.
   *
   * @param sheets the worksheets, newest first
   */
  public List<Upload> plan(List<Worksheet> sheets) {
    List<Upload> uploads = new ArrayList<>();
    for (Worksheet sheet : sheets) {
      uploads.addAll(sheet.isFromMoodle() ? moodleUploads(sheet) : canvasUploads(sheet));
    }
    Set<String> files = new HashSet<>();
    List<String> order = List.copyOf(labs.keySet());
    return uploads.stream()
        .filter(upload -> files.add(upload.file()))
        .sorted(
            Comparator.comparing(
                upload -> upload.isTotal() ? order.size() : order.indexOf(upload.labs.get(0))))
        .toList();
  }

  /**
   * Assigns a worksheet to the labs for which its download was given. Files that came without a lab
   * may also have earlier labs or the start of the next one, so of their labs it takes those that
   * most of them contain.
   */
  private List<Upload> moodleUploads(Worksheet sheet) {
    SubmissionIndex index = facts.people.submissions();
    List<LabSubmission> inAssignment = index.inMoodleAssignment(sheet.studentIds());
    Map<String, Integer> totalCounts = countByLab(index.all());
    Map<String, Integer> sheetCounts = countByLab(inAssignment);
    if (sheetCounts.isEmpty()) {
      // An assignment for which nobody submits anything is meant for the course total.
      return sheet.hasSubmissions() ? List.of() : List.of(new Upload(sheet, List.of()));
    }
    int highestCount = Collections.max(sheetCounts.values());
    List<String> frequentLabs =
        withoutEarlierLabs(
            labs.keySet().stream()
                .filter(lab -> 2 * sheetCounts.getOrDefault(lab, 0) > highestCount)
                .toList(),
            sheet);
    List<String> labsMostlyHere =
        frequentLabs.stream()
            .filter(lab -> 2 * sheetCounts.getOrDefault(lab, 0) > totalCounts.getOrDefault(lab, 0))
            .toList();
    List<String> inferred = labsMostlyHere.isEmpty() ? frequentLabs : labsMostlyHere;
    List<String> assigned =
        labs.keySet().stream()
            .filter(lab ->
                sheetCounts.containsKey(lab)
                    && (inferred.contains(lab) || wasGivenFor(lab, inAssignment)))
            .toList();
    boolean isTotal = assigned.size() == labs.size() && !labsMostlyHere.isEmpty();
    return List.of(
        isTotal ? new Upload(sheet, List.of()) : new Upload(sheet.withScaling(), assigned));
  }

  private boolean wasGivenFor(String lab, List<LabSubmission> submissions) {
    Set<String> names =
        submissions.stream()
            .filter(submission -> submission.lab().equals(lab))
            .map(LabSubmission::name)
            .collect(Collectors.toSet());
    return facts.lab(lab).versions().stream()
        .anyMatch(version ->
            version.isForThisLab && version.isActive() && names.contains(version.files.name()));
  }

  /** Drops the labs that were merely included with a later one, long after their own due date. */
  private List<String> withoutEarlierLabs(List<String> candidates, Worksheet sheet) {
    List<CourseRubric> rubrics = candidates.stream().map(labs::get).toList();
    List<Instant> times =
        rubrics.stream()
            .limit(1)
            .flatMap(rubric -> sheet.rosterEntries(rubric.zone()).stream())
            .flatMap(row -> Stream.ofNullable(row.student().submitted()))
            .sorted()
            .toList();
    if (times.isEmpty()) {
      return candidates;
    }
    Instant median = times.get(times.size() / 2);
    return IntStream.range(0, candidates.size())
        .filter(i ->
            rubrics.stream()
                .skip(i + 1L)
                .noneMatch(later -> isNearer(later.due(), rubrics.get(i).due(), median)))
        .mapToObj(candidates::get)
        .toList();
  }

  private static boolean isNearer(@Nullable Instant first, @Nullable Instant second, Instant time) {
    return first != null
        && second != null
        && Duration.between(first, time).abs().compareTo(Duration.between(second, time).abs()) < 0;
  }

  /** Counts the submissions that have a result, by lab. */
  private Map<String, Integer> countByLab(List<LabSubmission> submissions) {
    return submissions.stream()
        .filter(submission -> submission.hasResult() && labs.containsKey(submission.lab()))
        .collect(Collectors.toMap(LabSubmission::lab, submission -> 1, Integer::sum));
  }

  /** Matches Canvas columns by name, taking care not to overwrite others, such as a quiz's. */
  private List<Upload> canvasUploads(Worksheet sheet) {
    List<Upload> uploads = new ArrayList<>();
    for (Map.Entry<String, CourseRubric> entry : labs.entrySet()) {
      String lab = entry.getKey();
      String assignment = entry.getValue().assignment();
      Optional<String> column =
          assignment.equals(course) ? Optional.empty() : sheet.columnNamed(assignment);
      if (column.isEmpty()) {
        column = sheet.columnNamedAfter(lab);
      }
      if (column.isPresent()) {
        uploads.add(new Upload(sheet.withGradeColumn(column.get()).withScaling(), List.of(lab)));
      }
    }
    sheet
        .columnNamed(course)
        .or(() -> sheet.columnNamedAfter("total"))
        .or(() ->
            sheet
                .columnContaining(course)
                .filter(column -> sheet.withGradeColumn(column).maximum().compareTo(maxTotal) == 0))
        .filter(column ->
            uploads.stream().noneMatch(upload -> upload.sheet.gradeColumnName().equals(column)))
        .ifPresent(column -> uploads.add(new Upload(sheet.withGradeColumn(column), List.of())));
    return uploads;
  }
}
