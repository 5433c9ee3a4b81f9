/**
 * Connects the runner to JUnit Jupiter, for Maven and IDEs: selects, orders and names the tests,
 * and reads the {@code lab.*} system properties.
 *
 * <p>Imports {@code child}, {@code config}, {@code diagnose}, {@code host}, {@code junit}, {@code
 * lab}, {@code os}, {@code runner}, {@code solution}, {@code trace}.
 */
package paxoslab.runner.jupiter;
