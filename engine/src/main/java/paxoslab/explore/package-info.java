/**
 * Searches for a schedule that violates a rule, and shrinks the run that it finds.
 *
 * <p>Also executes runs in which the user makes all choices ({@code LiveRun}).
 *
 * <p>A run is a function of its choices, so a search is a way to make choices, and shrinking a run
 * means resetting choices to their defaults.
 *
 * <p>Imports {@code check}, {@code check.ballots}, {@code diagnose}, {@code host}, {@code
 * host.local}, {@code rules}, {@code scenario}, {@code sim}, {@code solution}, {@code trace},
 * {@code wire}.
 *
 * <pre>{@code
 * ShrinkResult shrunk = Shrinker.shrink(experiment, failing, budget);
 * }</pre>
 */
package paxoslab.explore;
