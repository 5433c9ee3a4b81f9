/**
 * Selects and outlines the Java sources that students get only to read.
 *
 * <p>Imports {@code intake}, {@code solution}.
 *
 * <pre>{@code
 * byte[] outline = SourceOutline.of(Files.readAllBytes(root.resolve("Helper.java")));
 * }</pre>
 */
package paxoslab.bundle.source;
