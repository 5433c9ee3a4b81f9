package paxoslab.debug;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link NodeStep} of the student's code at which a failure appears.
 *
 * @param at the step's node and event. Its line is the one that the report names, if the step ran
 *     that; otherwise the one that applied the operation or sent the message, if any.
 * @param fields the paths of a few fields that this line read, for {@link Recording#history}
 * @param restore where the node may have lost state: its last restart or snapshot restore since the
 *     first event that the report cites; null if there is none
 * @param arbitrary true if the step only happens to be the last one before the test gave up
 */
public record FailingStep(
    Position at, List<String> fields, @Nullable Position restore, boolean arbitrary) {}
