package paxoslab.pipeline;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;

/**
 * The submissions of one shard for which a merge found no result.
 *
 * @param part the shard's folder; null if it wasn't merged
 * @param isFinished true if the shard ran to its end, which means that it graded an older list of
 *     submissions
 */
public record MissingResults(
    Shard shard, @Nullable ResultFolder part, boolean isFinished, List<String> submissions) {}
