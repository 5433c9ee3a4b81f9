package paxoslab.correct;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the methods of a solution that may wait, by the names that their bodies mention. */
final class WaitingMethods {
  private static final Set<String> WAITS = Set.of("await", "sleep", "sync", "join");
  private static final Set<String> KEYWORDS = Set.of("if", "for", "while", "switch", "catch");
  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final Pattern METHOD =
      Pattern.compile("(\\w+)\\([^(){};]*\\)(?: throws [^{]+)? \\{");

  private WaitingMethods() {}

  static Set<String> in(Collection<String> sources) {
    Map<String, Set<String>> wordsByMethod = new HashMap<>();
    for (String source : sources) {
      METHOD
          .matcher(source)
          .results()
          .filter(method -> !KEYWORDS.contains(method.group(1)))
          .forEach(method ->
              wordsByMethod
                  .computeIfAbsent(method.group(1), _ -> new HashSet<>())
                  .addAll(
                      WORD.matcher(body(source, method.end()))
                          .results()
                          .map(MatchResult::group)
                          .toList()));
    }
    Set<String> waiting = new HashSet<>(WAITS);
    int known = 0;
    while (waiting.size() > known) {
      known = waiting.size();
      wordsByMethod.forEach((method, words) -> {
        if (!Collections.disjoint(words, waiting)) {
          waiting.add(method);
        }
      });
    }
    return waiting;
  }

  /** The text from just after an opening brace to its closing one. */
  private static String body(String source, int start) {
    int end = start;
    for (int depth = 1; depth > 0 && end < source.length(); end++) {
      depth += source.charAt(end) == '{' ? 1 : 0;
      depth -= source.charAt(end) == '}' ? 1 : 0;
    }
    return source.substring(start, end);
  }
}
