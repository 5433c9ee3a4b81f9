package paxoslab.scenario;

/**
 * A cost that a test measured in one run, or the mean of several. Lower is better.
 *
 * @param name such as {@code Messages per operation}, with the unit if there is one
 * @param reference the reference solution's mean with the test's default seeds
 */
public record Measurement(String name, double value, double reference) {}
