package paxoslab.debug;

import org.jspecify.annotations.Nullable;

/**
 * Where a failure shows in the student's code.
 *
 * @param at its line is the report's if the step ran that; else the one that sent the message or
 *     applied the operation, if any
 * @param restore the node's last restart or restore since the evidence began, where it may have
 *     lost state; null if there is none
 * @param arbitrary true if the step only happens to be the last one before the test gave up
 */
public record FailingStep(Position at, @Nullable Position restore, boolean arbitrary) {}
