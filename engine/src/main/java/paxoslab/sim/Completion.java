package paxoslab.sim;

import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * The result of a client's completed operation.
 *
 * @param value the result; null if the operation has none
 */
public record Completion(int client, @Nullable Value value) {}
