package paxoslab.pipeline;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.grading.Repricing;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;

/** Gets results from other results folders, with the points of this run's rubric. */
final class PartResults implements ResultSource {

  /** By lab, and then by the submission's name. */
  private final Map<String, Map<String, StoredResult>> found = new HashMap<>();

  /** One of the parts' results in each lab. All others must have the same inputs. */
  private final Map<String, GradeResult> samples = new HashMap<>();

  /** Looks up the submissions in the parts, and among the results that earlier merges brought. */
  PartResults(Course course, List<ResultFolder> parts, List<InspectedSubmission> submissions)
      throws IOException {
    for (ResultFolder part : parts) {
      lookUp(course, part, submissions, false);
    }
    lookUp(course, course.results(), submissions, true);
  }

  private Map<String, StoredResult> of(CourseLab lab) {
    return found.computeIfAbsent(lab.key(), key -> new TreeMap<>());
  }

  private void lookUp(
      Course course, ResultFolder part, List<InspectedSubmission> submissions, boolean isTarget)
      throws IOException {
    CoursePeople people = course.people(part);
    for (CourseLab lab : course.labs()) {
      ResultFolder folder = lab.in(part);
      List<InspectedSubmission> held = lab.held(submissions);
      if (held.isEmpty() || !folder.exists()) {
        continue;
      }
      Repricing points = lab.repricing(folder, true);
      Map<String, StoredResult> counting = StoredResult.in(folder, points);
      Map<String, StoredResult> trials = StoredResult.in(folder.trials(), points);
      for (InspectedSubmission submission : held) {
        String name = submission.name();
        Stream.of(counting.get(people.place(lab.key(), name)), counting.get(name), trials.get(name))
            .filter(one -> one != null && submission.isFileOf(one.result()))
            .findFirst()
            .ifPresent(one -> add(lab, name, one, isTarget));
      }
    }
  }

  private void add(CourseLab lab, String name, StoredResult next, boolean isTargets) {
    GradeResult sample = samples.get(lab.key());
    if (sample == null || sample.basis().differencesTo(next.result().basis()).isEmpty()) {
      of(lab)
          .merge(
              name,
              next,
              (first, second) ->
                  completeness(second.result()) > completeness(first.result()) ? second : first);
    } else if (!isTargets) {
      throw new CourseException(
          "%s and %s were graded with different labs, rubrics, secret seeds or tests; grade one again"
              .formatted(sample.submission(), name));
    }
    if (!isTargets) {
      samples.putIfAbsent(lab.key(), next.result());
    }
  }

  /** Of two results with the same inputs, one may be worse only because of its machine. */
  private static int completeness(GradeResult result) {
    return switch (result.status()) {
      case CRASHED -> -1;
      case OUT_OF_TIME -> result.earned();
      default -> Integer.MAX_VALUE;
    };
  }

  @Override
  public void check(CourseLab lab) throws IOException {
    GradeResult sample = samples.get(lab.key());
    if (sample != null) {
      lab.results().requireReplaceable(sample.graded(), sample.basis(), lab.options().knownTests());
    }
  }

  @Override
  public boolean has(CourseLab lab, InspectedSubmission submission) {
    return of(lab).containsKey(submission.name());
  }

  @Override
  public boolean runsTests() {
    return false;
  }

  @Override
  public boolean supply(CourseLab lab, ResultFolder into, Map<String, InspectedSubmission> wanted)
      throws IOException {
    Map<String, StoredResult> copies = new LinkedHashMap<>();
    for (Map.Entry<String, InspectedSubmission> each : wanted.entrySet()) {
      StoredResult next = Objects.requireNonNull(of(lab).get(each.getValue().name()));
      GradeResult old = into.read(each.getKey()).orElse(null);
      if (old == null
          || !old.basis().equals(next.result().basis())
          || completeness(old) < completeness(next.result())) {
        copies.put(each.getKey(), next);
      }
    }
    StoredResult.copy(copies, into);
    return true;
  }
}
