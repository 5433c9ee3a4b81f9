package paxoslab.debug;

import paxoslab.wire.Place;

/**
 * The {@link NodeStep} in which a server applied a client's operation.
 *
 * @param place the first line of the method that applied it
 * @param exact true if {@code StateMachine.apply} received the request itself; false if the method
 *     was only inferred from an argument that has the request's values
 */
public record AppliedOperation(int node, int event, Place place, boolean exact) {}
