package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.DownloadEntry;
import paxoslab.course.grading.RoundListener;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.RecordingNotice;
import paxoslab.course.versions.SubmissionId;
import paxoslab.gradebook.CourseBook;

/**
 * Receives the progress and problems of a {@link GradingPipeline} as they occur, so that the
 * command line can print them.
 */
public interface PipelineListener {
  default void note(String line) {}

  default void warn(String line) {}

  /**
   * A roster was parsed; {@code submitters} are the authors of the submissions that came with it.
   */
  default void rosterRead(Path file, RosterFile roster, List<DownloadEntry> submitters)
      throws IOException {}

  /** The rosters that came without submissions list students who are new to the results folder. */
  default void newStudents(List<String> names) {}

  /**
   * The saved rubric is about to be overwritten; {@code oldWeights} are its weights for the labs
   * that have results.
   */
  default void weightsReplaced(Map<String, Optional<Integer>> oldWeights) {}

  /** The command's authors and dates were saved. */
  default void recorded(List<RecordingNotice> notices) {}

  default void testsBegin(CourseLab lab) {}

  /** Returns a listener for the progress of the next batch of submissions. */
  default RoundListener newRoundListener(CourseLab lab) {
    return new RoundListener() {};
  }

  /**
   * A lab's grades were exported; {@code delivered} has the submissions that were given to this
   * command.
   */
  default void labWritten(LabGrades grades, Set<SubmissionId> delivered) throws IOException {}

  /** These submissions were graded for no lab. */
  default void notGraded(List<InspectedSubmission> submissions) {}

  /** The students' totals over all labs were exported. */
  default void totalWritten(CourseBook book, List<Path> files) throws IOException {}

  /** The sum over this and earlier stages (milestones) was exported. */
  default void stageSumWritten(Path file) {}

  /** All files were written; {@code people} has any open questions about students' identities. */
  default void finished(CoursePeople people, List<LabGrades> labs) throws IOException {}

  /** An earlier stage has open grades, so that some sums are open. */
  default void stageIsOpen(Path folder) {}

  /**
   * A shard's results for these submissions aren't merged, because a shard that started later
   * didn't find the same files.
   */
  default void submissionsSuperseded(ResultFolder part, List<String> submissions) {}

  /** After a merge, some submissions of a shard still have no result. */
  default void resultsMissing(MissingResults results) {}

  /** A folder that the user named among the shards to merge is no results folder. */
  default void folderWithoutResults(ResultFolder folder) {}
}
