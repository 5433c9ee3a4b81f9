package paxoslab.report;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Hints;
import paxoslab.solution.SourceLine;
import paxoslab.wire.Location;

/**
 * Looks up lines in a solution's source files, for quoting in reports.
 *
 * @param files texts by file name, such as {@code PaxosPeer.java}
 */
public record CodeLines(Map<String, String> files) {
  /** For reports whose source code isn't available. */
  public static final CodeLines NONE = new CodeLines(Map.of());

  /** The code at a violation's location, without indentation; empty if it is unknown. */
  public String codeAt(Location where) {
    return SourceLine.withCondition(where, files).orElse("");
  }

  /** Appends the location to a sentence, unless it is already there or the hint level hides it. */
  public static String appendLocation(String text, @Nullable Location where, Hints hints) {
    if (where == null || hints == Hints.NONE) {
      return text;
    }
    String line = where.withoutMethod().toString();
    boolean isNamed = Pattern.compile(Pattern.quote(line) + "(?!\\d)").matcher(text).find();
    return isNamed ? text : text + " (" + where + ")";
  }
}
