/**
 * General helpers that know nothing of labs: they decode, wrap and escape text, word lists and
 * counts, and work on files in parallel. Every package may use them, but code that runs in a child
 * JVM may not, because its class path lacks their libraries.
 *
 * <p>Imports nothing of the engine.
 *
 * <pre>{@code
 * String note = LineWrap.hangingIndent(2, TextDecoder.read(root.resolve("note.txt")));
 * }</pre>
 */
package paxoslab.util;
