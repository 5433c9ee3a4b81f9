/**
 * General helpers that know nothing of labs: they decode, wrap and escape text, word lists and
 * counts, read resources, start threads, and work on files in parallel. Every package may use them,
 * but code that runs in a child JVM may use only those that need no library.
 *
 * <p>Imports nothing of the engine.
 *
 * <pre>{@code
 * String note = LineWrap.hangingIndent(2, TextDecoder.read(root.resolve("note.txt")));
 * }</pre>
 */
package paxoslab.util;
