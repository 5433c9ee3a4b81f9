package paxoslab.host;

import org.jspecify.annotations.Nullable;

/**
 * A difference in a peer's behaviour when it was replayed alone with the same input. It suggests
 * that the peers communicated outside the network.
 *
 * @param peer its index
 * @param stimuliReceived the number of stimuli that are events of the run (calls, messages, timers,
 *     its kill) and that it had received by then; 0 if it differs in its constructor
 * @param original its effect in the run; null if that {@linkplain Host turn} had no further effect
 * @param replayed its effect when replayed alone; null if that turn had no further effect
 */
public record SoloDifference(
    int peer, int stimuliReceived, @Nullable Effect original, @Nullable Effect replayed) {}
