/**
 * Works around the limits of Windows on open files and on the characters of paths.
 *
 * <p>Imports nothing of the engine.
 *
 * <pre>{@code
 * HeldFiles.delete(root.resolve("target/lab/failed.txt"));
 * }</pre>
 */
package paxoslab.os;
