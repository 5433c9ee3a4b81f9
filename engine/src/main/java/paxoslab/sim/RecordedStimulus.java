package paxoslab.sim;

import paxoslab.host.Stimulus;

/**
 * A stimulus that a node received in a run.
 *
 * @param event the id of the corresponding event, or NONE for a query by the simulator
 */
public record RecordedStimulus(int node, long nowMicros, Stimulus stimulus, int event) {}
