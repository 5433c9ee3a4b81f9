/**
 * Replaces a command's earlier output in a folder that may also hold a user's files.
 *
 * <p>Imports {@code os}, {@code trace}.
 *
 * <pre>{@code
 * new WrittenFiles(root, "html").replace(root.resolve("html"), Map.of("a.html", new byte[0]));
 * }</pre>
 */
package paxoslab.trace.files;
