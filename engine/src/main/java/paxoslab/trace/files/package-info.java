/**
 * Replaces a command's earlier output in a folder that may also hold a user's files.
 *
 * <p>Imports {@code trace}.
 *
 * <pre>{@code
 * new WrittenFiles(results, "html").replace(results.resolve("html"), pages);
 * }</pre>
 */
package paxoslab.trace.files;
