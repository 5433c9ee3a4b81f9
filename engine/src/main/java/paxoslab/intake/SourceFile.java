package paxoslab.intake;

/**
 * A source file of the solution.
 *
 * @param fileName the name under which it is compiled, such as {@code PaxosPeer.java}
 * @param text its text, which declares the package
 */
public record SourceFile(String path, String fileName, String text) {}
