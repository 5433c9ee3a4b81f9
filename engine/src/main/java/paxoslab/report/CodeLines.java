package paxoslab.report;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Hints;
import paxoslab.solution.SourceLine;

/**
 * The lines of a solution's sources.
 *
 * @param files texts by file name, such as {@code PaxosPeer.java}
 */
public record CodeLines(Map<String, String> files) {
  /** For reports on code that isn't at hand. */
  public static final CodeLines NONE = new CodeLines(Map.of());

  /** The code at a finding's place, without its indentation; empty if it isn't known. */
  String at(String where) {
    return SourceLine.withCondition(where, files).orElse("");
  }

  /** A sentence with its place, unless it names the line already or the hints keep that back. */
  public static String located(String text, @Nullable String where, Hints hints) {
    if (where == null || hints == Hints.NONE) {
      return text;
    }
    String line = where.substring(where.lastIndexOf(' ') + 1);
    boolean isNamed = Pattern.compile(Pattern.quote(line) + "(?!\\d)").matcher(text).find();
    return isNamed ? text : text + " (" + where + ")";
  }
}
