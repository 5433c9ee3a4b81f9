/**
 * Labs of one's own: what an instructor declares of a protocol, and how the engine finds it.
 *
 * <p>A lab is a folder {@code labs/NAME}: {@code docs/author/new-lab.md} leads through it. Its
 * messages reach the engine in neutral form, so that no other package needs a class of it.
 *
 * <p>Imports {@code check}, {@code check.restart}, {@code config}, {@code history}, {@code intake},
 * {@code rules}, {@code solution}, {@code solution.bytecode}, {@code trace}, {@code trace.files},
 * {@code wire}.
 *
 * <pre>{@code
 * InstalledLab counter = Labs.find("counter", root);
 * Sources work = counter.sources("reference", root);
 * }</pre>
 */
package paxoslab.lab;
