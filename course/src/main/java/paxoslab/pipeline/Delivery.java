package paxoslab.pipeline;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.versions.InspectedSubmission;

/**
 * The submissions that one pass through the pipeline takes.
 *
 * @param students their authors in each lab, as the download names them
 * @param roster the roster that goes with them, or null
 * @param again the names of the submissions to grade even if they have a result
 */
record Delivery(
    Kind kind,
    List<InspectedSubmission> submissions,
    Function<CourseLab, List<Student>> students,
    @Nullable Path roster,
    Set<String> again) {
  enum Kind {
    DOWNLOAD,
    /**
     * A share of a download. Every version gets a result, because the merge decides which count.
     */
    SHARD,
    /** Submissions that count already, and may come from several downloads. */
    KNOWN
  }
}
