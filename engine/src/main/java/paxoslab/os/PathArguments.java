package paxoslab.os;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Writes paths for the command line of another JVM. On Windows, Java loses the characters of its
 * arguments that the system's code page lacks, but keeps those of its working directory.
 */
public final class PathArguments {
  private PathArguments() {}

  /**
   * Formats a path for a JVM that has the same working directory as this one. The result is
   * relative if the code page lacks one of the path's characters.
   */
  public static String format(Path path) {
    return format(path, Path.of("").toAbsolutePath(), codePage().newEncoder()::canEncode);
  }

  static Charset codePage() {
    String name = System.getProperty("sun.jnu.encoding", "UTF-8");
    return Charset.isSupported(name) ? Charset.forName(name) : Charset.defaultCharset();
  }

  static String format(Path path, Path directory, Predicate<String> canEncode) {
    if (canEncode.test(path.toString()) || !Objects.equals(path.getRoot(), directory.getRoot())) {
      return path.toString();
    }
    return path.equals(directory) ? "." : directory.relativize(path).toString();
  }
}
