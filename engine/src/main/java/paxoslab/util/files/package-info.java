/**
 * Locates, writes, replaces and deletes output, in folders that may also hold a user's files.
 *
 * <p>Imports {@code os}.
 *
 * <pre>{@code
 * new WrittenFiles(root, "html").replace(root.resolve("html"), Map.of("a.html", new byte[0]));
 * }</pre>
 */
package paxoslab.util.files;
