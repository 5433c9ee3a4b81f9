package paxoslab.debug;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Step} of the student's code at which a failure appears.
 *
 * @param at its line is the report's if the step ran that line; else the one that sent the message
 *     or applied the operation, if any
 * @param fields the paths of a few fields that this line read, for {@link Recording#history}
 * @param restore the node's last restart or restore since the evidence began, where it may have
 *     lost state; null if there is none
 * @param arbitrary true if the step only happens to be the last one before the test gave up
 */
public record FailingStep(
    Position at, List<String> fields, @Nullable Position restore, boolean arbitrary) {}
