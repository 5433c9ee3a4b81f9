package paxoslab.pipeline;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.WrittenGrades;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ChangesFile;
import paxoslab.course.scores.PointChange;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.GradeCalculator;
import paxoslab.course.versions.LabOutcome;
import paxoslab.course.versions.LabResults;

/**
 * Everything in a results folder that the grades are computed from. Loading it changes nothing on
 * disk.
 */
final class FolderContents {
  final ResultFolder topFolder;

  /** The students, the versions that they submitted, and their personal deadlines. */
  final CourseFacts facts;

  final WrittenGrades writtenGrades;

  /** The test results, by lab key. */
  private final Map<String, ResultStore> stores = new HashMap<>();

  /** The staff's manual changes to points, by lab key. */
  private final Map<String, ChangesFile> changes = new HashMap<>();

  FolderContents(Course course, ResultFolder top, boolean holdsOnlyForResults) throws IOException {
    this.topFolder = top;
    facts = new CourseFacts(CoursePeople.load(top), course.rubrics(), holdsOnlyForResults);
    for (CourseLab lab : course.labs()) {
      stores.put(lab.key(), new ResultStore(lab.folderIn(top), facts, lab.key()));
      changes.put(lab.key(), new ChangesFile(lab.folderIn(top)));
    }
    writtenGrades = new WrittenGrades(top);
    if (changes.values().stream().anyMatch(ChangesFile::hasNewRows)) {
      // A new row corrects the result that the staff have seen, not one that this command brings.
      computeOutcomes(Map.of())
          .forEach((lab, outcome) ->
              Objects.requireNonNull(changes.get(lab)).check(outcome.grades(), facts.people, lab));
    }
  }

  ResultStore store(CourseLab lab) {
    return Objects.requireNonNull(stores.get(lab.key()));
  }

  ChangesFile changes(CourseLab lab) {
    return Objects.requireNonNull(changes.get(lab.key()));
  }

  /** Computes the grades from the current contents, and returns them by lab key. */
  Map<String, LabOutcome> computeOutcomes() throws IOException {
    Map<String, List<PointChange.Row>> changeRows = new HashMap<>();
    changes.forEach((lab, file) -> changeRows.put(lab, file.rows()));
    return computeOutcomes(changeRows);
  }

  private Map<String, LabOutcome> computeOutcomes(Map<String, List<PointChange.Row>> rows)
      throws IOException {
    Map<String, LabResults> results = new HashMap<>();
    for (Map.Entry<String, ResultStore> store : stores.entrySet()) {
      results.put(store.getKey(), store.getValue().results());
    }

    return GradeCalculator.calculate(facts, results, rows);
  }

  LabOutcome computeOutcome(CourseLab lab) throws IOException {
    return Objects.requireNonNull(computeOutcomes().get(lab.key()));
  }
}
