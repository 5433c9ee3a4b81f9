package paxoslab.debug;

import paxoslab.wire.Place;

/**
 * The {@link Step} in which a server applied a client's operation.
 *
 * @param place the first line of the method that applied it
 * @param exact true if {@code StateMachine.apply} got that very request; false if an argument with
 *     the request's values identifies the method
 */
public record Applied(int node, int event, Place place, boolean exact) {}
