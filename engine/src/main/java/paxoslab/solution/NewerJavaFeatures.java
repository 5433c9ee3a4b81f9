package paxoslab.solution;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;

/**
 * Recognizes compile errors that come from using features of Java 18 to 25. The grader may run
 * javac 17, which reports a newer method as unknown and newer syntax as malformed, without naming
 * the real reason.
 */
final class NewerJavaFeatures {
  /** Record patterns, guards and unnamed variables. */
  private static final Pattern NEWER_SYNTAX =
      Pattern.compile("\\b(?:instanceof|case)\\s+[\\w.<>]+\\(|\\bcase\\s.*\\swhen\\s|\\b_\\b");

  private static final Pattern SYNTAX_ERROR =
      Pattern.compile("compiler\\.err\\.(?:expected|illegal\\.start|underscore)");

  private static final Pattern MISSING_CLASS =
      Pattern.compile("symbol: +class (?:Sequenced(?:Collection|Map|Set)|Gatherers?)\\b");

  private static final Pattern MISSING_METHOD =
      Pattern.compile(
          "symbol: +method (\\w+)\\(.*\\R *location: .*?\\bjava\\.(?:[a-z]+\\.)+(\\w+)");

  /**
   * The methods that were added after Java 17 to commonly used classes. Each key is a pattern for
   * class names, and its value is a pattern for their new methods.
   */
  private static final Map<String, String> NEWER_METHODS =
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

  private NewerJavaFeatures() {}

  /**
   * True if the error, which occurred in this source line, seems to be caused by a newer feature of
   * Java.
   */
  static boolean explains(Diagnostic<?> error, String line) {
    String errorCode = String.valueOf(error.getCode());
    if (SYNTAX_ERROR.matcher(errorCode).lookingAt()) {
      return NEWER_SYNTAX.matcher(line).find();
    }
    String message = error.getMessage(Locale.ROOT);
    Matcher method = MISSING_METHOD.matcher(message);
    if (!method.find()) {
      return MISSING_CLASS.matcher(message).find();
    }
    String methodName = method.group(1);
    String className = method.group(2);
    return NEWER_METHODS.entrySet().stream()
        .anyMatch(
            added -> className.matches(added.getKey()) && methodName.matches(added.getValue()));
  }
}
