/**
 * The API with which an author declares a lab and its invariants, and the code that loads the lab
 * and checks its runs.
 *
 * <p>A lab is a folder {@code labs/NAME}, which {@code docs/author/new-lab.md} describes. Its
 * messages reach the engine as generic values, so that no other package needs the lab's classes.
 *
 * <p>Imports {@code check}, {@code check.restart}, {@code config}, {@code history}, {@code intake},
 * {@code rules}, {@code solution}, {@code solution.bytecode}, {@code topology}, {@code trace},
 * {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * InstalledLab counter = Labs.find("counter", root);
 * Sources work = counter.sources("reference", root);
 * }</pre>
 */
package paxoslab.lab;
