package paxoslab.debug;

import org.jspecify.annotations.Nullable;
import paxoslab.wire.Place;

/**
 * A node at an event.
 *
 * @param event the event's id; -1 for the start of the run, or {@link NodeStep#TWIN_CHECK}
 * @param line the line to point out, if any
 */
public record Position(int node, int event, @Nullable Place line) {}
