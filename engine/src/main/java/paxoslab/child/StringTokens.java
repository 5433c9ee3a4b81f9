package paxoslab.child;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Maps the test's strings to unguessable tokens in the peers' process, one to one, for one run. A
 * string that a test passes to {@code start} becomes a token, so a peer can use it only if it
 * received it. If a peer invents a string equal to one of the test's, the two stay distinct.
 */
final class StringTokens {
  /** The prefix for a string that equals one of the test's, but that the peer never received. */
  static final String GUESSED_PREFIX = "guessed: ";

  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
  private static final int RANDOM_LETTERS = 16;
  private static final int BITS_PER_LETTER = 5;
  private static final char MARK = '~';
  private static final Pattern TOKEN =
      Pattern.compile(MARK + "[a-z2-7]{" + RANDOM_LETTERS + "}" + MARK + "*");

  private final Hmac hmac;
  private final Map<String, String> toChild = new HashMap<>();
  private final Map<String, String> toParent = new HashMap<>();

  /** Strings that peers created themselves. They are the same in the parent and in the child. */
  private final Set<String> inventedByPeers = new HashSet<>();

  /**
   * The strings that {@link #toParent(String)} returned with the prefix {@link #GUESSED_PREFIX}.
   */
  private final Set<String> guessed = new HashSet<>();

  StringTokens(Hmac hmac) {
    this.hmac = hmac;
  }

  /** The token of a string that a test gives to a peer. */
  String tokenFor(String text) {
    String known = toChild.get(text);
    if (known != null || text.isEmpty()) {
      return known == null ? text : known;
    }
    inventedByPeers.remove(text);
    String token = token(text);
    toChild.put(text, token);
    toParent.put(token, text);
    return token;
  }

  /** Translates a string in a message for the receiving peer. */
  String toChild(String text) {
    String known = toChild.get(text);
    if (known != null) {
      return known;
    } else if (guessed.contains(text)) {
      return text.substring(GUESSED_PREFIX.length());
    }
    return inventedByPeers.contains(text) ? text : tokenFor(text);
  }

  /** Translates a string from a peer for the simulator. */
  String toParent(String text) {
    String known = toParent.get(text);
    if (known != null || text.isEmpty()) {
      return known == null ? text : known;
    } else if (toChild.containsKey(text) || text.startsWith(GUESSED_PREFIX)) {
      guessed.add(GUESSED_PREFIX + text);
      return GUESSED_PREFIX + text;
    }
    inventedByPeers.add(text);
    return text;
  }

  /** Replaces the tokens in a peer's output or error message by the test's strings. */
  String detokenizeOutput(String output) {
    return TOKEN
        .matcher(output)
        .replaceAll(
            match ->
                java.util.regex.Matcher.quoteReplacement(
                    toParent.getOrDefault(match.group(), match.group())));
  }

  /**
   * Creates a token at least as long as the string. It includes the string if that has unusual
   * characters, which may expose a bug in a peer.
   */
  private String token(String text) {
    byte[] mac = hmac.hash(text);
    StringBuilder token = new StringBuilder(Math.max(text.length(), RANDOM_LETTERS + 1));
    if (!text.chars().allMatch(c -> c >= ' ' && c <= MARK)) {
      token.append(text);
    }
    token.append(MARK);
    for (int i = 0; i < RANDOM_LETTERS; i++) {
      token.append(ALPHABET.charAt(mac[i] & (1 << BITS_PER_LETTER) - 1));
    }
    while (token.length() < text.length()) {
      token.append(MARK);
    }
    return token.toString();
  }
}
