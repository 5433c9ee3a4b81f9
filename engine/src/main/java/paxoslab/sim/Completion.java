package paxoslab.sim;

import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * The result of a client's completed operation.
 *
 * @param call the operation's index among the client's operations, from 0
 * @param value the result; null if the operation has none
 */
public record Completion(int client, int call, @Nullable Value value) {}
