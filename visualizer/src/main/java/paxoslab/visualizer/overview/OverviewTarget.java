package paxoslab.visualizer.overview;

import paxoslab.visualizer.drawing.canvas.Box;

/**
 * A part of the overview that a click replays.
 *
 * @param instance the Paxos instance to replay; -1 to continue from the event
 * @param index the part's first event
 * @param description the text for a tooltip or a screen reader
 */
public record OverviewTarget(Box box, int instance, int index, String description) {}
