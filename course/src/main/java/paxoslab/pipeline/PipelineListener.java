package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.grading.RoundListener;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.RecordingNotice;
import paxoslab.course.versions.SubmissionId;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;

/**
 * Receives the progress and problems of a {@link GradingPipeline} as they occur, so that the
 * command line can print them.
 */
public interface PipelineListener {
  void note(String line);

  void warn(String line);

  /** Reports something that the staff must resolve, so that the command fails. */
  void fail(String line);

  /** A file's name as the user would type it. */
  String named(Path file);

  /** The first few of these names, for a message. */
  String firstFew(List<String> names);

  /**
   * The saved rubric is about to be overwritten; {@code oldWeights} are its weights for the labs
   * that have results.
   */
  void weightsReplaced(Map<String, Optional<Integer>> oldWeights);

  /** The command's authors and dates were saved. */
  void recorded(List<RecordingNotice> notices);

  /** Returns a listener for the progress of the next batch of submissions. */
  RoundListener newRoundListener(CourseLab lab);

  /** A lab's grades were exported; {@code delivered} has this command's submissions. */
  void labWritten(LabGrades grades, Set<SubmissionId> delivered) throws IOException;

  /** These submissions were graded for no lab. */
  void notGraded(List<InspectedSubmission> submissions);

  /** The students' totals over all labs were exported; {@code changed} are the rows that differ. */
  void totalWritten(
      CourseBook book, Set<CourseTotal.Row> changed, List<Path> files, List<LabGrades> labs)
      throws IOException;

  /** All files were written; {@code people} has any open questions about students' identities. */
  void finished(CoursePeople people, List<LabGrades> labs);
}
