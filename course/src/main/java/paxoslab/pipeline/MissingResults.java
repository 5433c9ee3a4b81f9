package paxoslab.pipeline;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;

/**
 * The submissions of one shard for which a merge found no result.
 *
 * @param part the shard's folder; null if it wasn't merged
 * @param isFinished true if the shard finished, but before the submissions changed
 */
public record MissingResults(
    Shard shard, @Nullable ResultFolder part, boolean isFinished, List<String> submissions) {}
