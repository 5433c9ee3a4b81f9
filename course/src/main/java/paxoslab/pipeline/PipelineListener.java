package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.Student;
import paxoslab.course.grading.RoundListener;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.SubmissionId;
import paxoslab.gradebook.CourseBook;

/** Receives everything that a grading has to report, as it happens. */
public interface PipelineListener {
  default void note(String line) {}

  default void warn(String line) {}

  default void rosterRead(Path file, RosterFile roster, List<Student> handedIn)
      throws IOException {}

  /** A roster without submissions has students whom the folder didn't know. */
  default void newStudents(Path roster, List<String> names) {}

  /** The rubric that had these weights for the labs with results is replaced. */
  default void weightsReplaced(Map<String, Optional<Integer>> before) {}

  default void testsBegin(CourseLab lab) {}

  /** A listener for the next round of workers. */
  default RoundListener round() {
    return new RoundListener() {};
  }

  /** A lab's files are written; {@code delivered} has the submissions that this command brought. */
  default void labWritten(LabGrades grades, Set<SubmissionId> delivered) throws IOException {}

  /** These submissions were graded for no lab. */
  default void notGraded(List<InspectedSubmission> submissions) {}

  default void totalWritten(CourseBook book, List<Path> files) throws IOException {}

  default void stageSumWritten(Path file) {}

  /** All files are written; the list has the questions that the staff must still answer. */
  default void finished(CoursePeople people, List<LabGrades> labs) throws IOException {}

  /** These parts don't say which shard they are, so only a roster can show who is missing. */
  default void unrecorded(List<ResultFolder> parts) {}

  /** A part listed these submissions, but a later task of its grading found other files. */
  default void superseded(ResultFolder part, List<String> submissions) {}

  default void missing(MissingResults results) {}

  /** A folder that the user named beside other parts has no results, and no record of a shard. */
  default void notAPart(ResultFolder folder) {}
}
