package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Upload;

/**
 * Checks a property that needs no rules: a command changes a student's grade in a lab only if it
 * brings news for that student and lab, such as files, a date or a manual change that the folder
 * hasn't had before. So grading an earlier download again changes nothing.
 */
final class UnchangedGrades {
  /** The manual's exceptions, in which a grade may change without news for its lab. */
  enum Promise {
    /** {@code --regrade} makes a late or older version count. */
    REGRADE,
    /** With several labs, {@code --lab} makes the given files count. */
    NAMED_LAB,
    /** Versions that were set aside may count when they are graded again. */
    SET_ASIDE_UNTIL_GRADED_AGAIN,
    /** In a folder for one lab without times, the files given last count. */
    GIVEN_LAST,
    /**
     * Without {@code --lab}, news for the earlier of two labs in an upload can show which it was
     * for.
     */
    PURPOSE_OF_AN_UPLOAD
  }

  private record Cell(int student, int lab) {}

  private final Map<Cell, String> grades = new HashMap<>();
  private final Map<Cell, Set<Object>> facts = new HashMap<>();
  private final Map<Cell, Upload> lastGiven = new HashMap<>();
  private final Set<Cell> regraded = new HashSet<>();

  /** The grades that may change, each with its news or its {@link Promise}. */
  private final Map<Cell, Object> reasons = new HashMap<>();

  /** Notes a fact that the next command brings. It is news only the first time. */
  void bring(int student, int lab, Object fact) {
    Cell cell = new Cell(student, lab);
    if (facts.computeIfAbsent(cell, key -> new HashSet<>()).add(fact)) {
      reasons.put(cell, fact);
    }
  }

  /** Notes files, and the promise, if any, by which they count instead of those given before. */
  void bringFiles(int student, int lab, Upload upload, @Nullable Promise promise) {
    Cell cell = new Cell(student, lab);
    bring(student, lab, upload);
    boolean followsOtherFiles = !upload.equals(lastGiven.put(cell, upload));
    if (promise == Promise.REGRADE) {
      regraded.add(cell);
      reasons.put(cell, promise);
    } else if (followsOtherFiles && promise != null) {
      reasons.put(cell, promise);
    } else if (followsOtherFiles && regraded.contains(cell)) {
      reasons.put(cell, Promise.SET_ASIDE_UNTIL_GRADED_AGAIN);
    }
  }

  /** After a corrected time, the same files may have newer versions to set aside. */
  void forgetOrder(int student, int lab) {
    lastGiven.remove(new Cell(student, lab));
  }

  /** Checks a grade after a command. Call it for a student's labs in course order. */
  void check(int student, int lab, String grade) {
    Cell cell = new Cell(student, lab);
    List<Object> uploads =
        facts.getOrDefault(cell, Set.of()).stream().filter(Upload.class::isInstance).toList();
    for (int earlier = 0; earlier < lab; earlier++) {
      Cell other = new Cell(student, earlier);
      if (uploads.size() > 1
          && reasons.containsKey(other)
          && !Collections.disjoint(uploads, facts.get(other))) {
        reasons.putIfAbsent(cell, Promise.PURPOSE_OF_AN_UPLOAD);
      }
    }
    if (!reasons.containsKey(cell)) {
      assertThat(grade)
          .as("%s, for which the command had no news", cell)
          .isEqualTo(grades.getOrDefault(cell, ModelledResults.NONE));
    }
    grades.put(cell, grade);
  }

  /** Notes that no result of the student is missing, so all news has had its effect. */
  void settle(int student) {
    reasons.keySet().removeIf(cell -> cell.student == student);
  }
}
