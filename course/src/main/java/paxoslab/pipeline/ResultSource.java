package paxoslab.pipeline;

import java.io.IOException;
import java.util.Map;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;

/** Supplies results. This is the only step in which a merge differs from grading on one machine. */
sealed interface ResultSource permits WorkerResults, PartResults {
  /** Checks that its results can replace those that the lab has. */
  void check(CourseLab lab) throws IOException;

  boolean has(CourseLab lab, InspectedSubmission submission);

  /** True if it can replace a result that is out of date. */
  boolean runsTests();

  /**
   * Gives each submission a result in a folder.
   *
   * @param wanted the submissions, by the names of their results
   * @return false if it was interrupted
   */
  boolean supply(CourseLab lab, ResultFolder into, Map<String, InspectedSubmission> wanted)
      throws IOException, InterruptedException;
}
