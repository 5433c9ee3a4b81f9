package paxoslab.solution;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;

/**
 * Recognizes code for Java 18 to 25 where javac doesn't. The grader's javac may be 17, to which a
 * later method looks misspelled, and later syntax looks broken.
 */
final class LaterJava {
  /** Record patterns, guards and unnamed variables. */
  private static final Pattern SYNTAX =
      Pattern.compile("\\b(?:instanceof|case)\\s+[\\w.<>]+\\(|\\bcase\\s.*\\swhen\\s|\\b_\\b");

  private static final Pattern SYNTAX_ERROR =
      Pattern.compile("compiler\\.err\\.(?:expected|illegal\\.start|underscore)");

  private static final Pattern MISSING_CLASS =
      Pattern.compile("symbol: +class (?:Sequenced(?:Collection|Map|Set)|Gatherers?)\\b");

  private static final Pattern MISSING_METHOD =
      Pattern.compile(
          "symbol: +method (\\w+)\\(.*\\R *location: .*?\\bjava\\.(?:[a-z]+\\.)+(\\w+)");

  /** The methods added to the classes that a solution is likely to use, by class. */
  private static final Map<String, String> ADDED =
      Map.of(
          "\\w*List|Stack|Vector|\\w*Deque|(LinkedHash|Sorted|Navigable|Tree)Set",
          "(add|get|remove)(First|Last)|reversed",
          "(LinkedHash|Sorted|Navigable|Tree)Map",
          "(first|last|pollFirst|pollLast)Entry|put(First|Last)|reversed"
              + "|sequenced(EntrySet|KeySet|Values)",
          "(Linked)?Hash(Map|Set)",
          "new(Linked)?Hash(Map|Set)",
          "(Strict)?Math",
          "ceil(Div|DivExact|Mod)|clamp|(divide|floorDiv|pow)Exact",
          "(Completable)?Future",
          "exceptionNow|resultNow|state",
          "String(Builder)?",
          "repeat|splitWithDelimiters",
          "Duration",
          "isPositive",
          "Stream",
          "gather");

  private LaterJava() {}

  /** True if a later Java would accept what this error rejects in this line of the source. */
  static boolean explains(Diagnostic<?> error, String line) {
    String code = String.valueOf(error.getCode());
    if (SYNTAX_ERROR.matcher(code).lookingAt()) {
      return SYNTAX.matcher(line).find();
    }
    String message = error.getMessage(Locale.ROOT);
    Matcher method = MISSING_METHOD.matcher(message);
    if (!method.find()) {
      return MISSING_CLASS.matcher(message).find();
    }
    return ADDED.entrySet().stream()
        .anyMatch(
            added ->
                method.group(2).matches(added.getKey())
                    && method.group(1).matches(added.getValue()));
  }
}
