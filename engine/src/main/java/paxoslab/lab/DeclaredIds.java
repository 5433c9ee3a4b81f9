package paxoslab.lab;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;
import paxoslab.util.TextDecoder;

/**
 * Finds test ids in source text, which is fast and works even if the sources don't compile. It may
 * also find an id in a comment.
 */
public final class DeclaredIds {
  private static final Pattern ID =
      Pattern.compile("Lesson\\s*\\((?:\"[^\"]*\"|[^\")])*?\\bid\\s*=\\s*\"([^\"]*)\"");

  private DeclaredIds() {}

  /** The ids in a lab's folder, in upper case. */
  public static Set<String> ofLab(String name, Path root) {
    return inFolder(Labs.folder(name, root));
  }

  /** The ids in the sources below a folder, in upper case. */
  public static Set<String> inFolder(Path folder) {
    Set<String> ids = new HashSet<>();
    for (Path source : HarnessCompiler.sources(folder)) {
      ID.matcher(Uncheck.apply(TextDecoder::read, source))
          .results()
          .forEach(id -> ids.add(id.group(1).toUpperCase(Locale.ROOT)));
    }
    return ids;
  }
}
