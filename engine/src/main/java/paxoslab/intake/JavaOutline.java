package paxoslab.intake;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the types, imports and identifiers of a Java source in one pass, without a compiler. It
 * only decides which sources are compiled; their class files are checked again.
 */
final class JavaOutline {
  private static final Set<String> KINDS = Set.of("class", "interface", "enum", "record");

  /** A backslash consumes the next character, so that a double backslash begins no escape. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:u+([0-9a-fA-F]{4})|.)", Pattern.DOTALL);

  private final String code;
  private int at;
  private int line = 1;

  final String packageName;
  final List<Import> imports = new ArrayList<>();
  private final Map<String, Boolean> types = new LinkedHashMap<>();
  private final Set<String> words = new HashSet<>();
  private boolean program;

  /** An import of a type or package, without {@code static}. */
  record Import(String name, int line) {}

  private JavaOutline(String text) {
    code = withoutEscapes(text);
    String first = next();
    packageName = first.equals("package") ? name() : "";
    read(first);
  }

  /**
   * Replaces Unicode escapes first, as a compiler does (Java Language Specification, 3.3), because
   * they can hide a line break or the keyword {@code package}.
   */
  private static String withoutEscapes(String text) {
    if (!text.contains("\\u")) {
      return text;
    }
    return ESCAPE
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? found.group()
                        : Character.toString(HexFormat.fromHexDigits(found.group(1)))));
  }

  /** Reads a source, which need not compile. */
  static JavaOutline of(String text) {
    return new JavaOutline(text);
  }

  /** The tokens of a source, each between spaces, without comments, literals and imports. */
  static String tokens(String text) {
    JavaOutline source = new JavaOutline(text);
    source.at = 0;
    StringBuilder tokens = new StringBuilder(" ");
    for (String token = source.next(); !token.isEmpty(); token = source.next()) {
      if (token.equals("import")) {
        var unused = source.name();
      } else {
        tokens.append(token).append(' ');
      }
    }
    return tokens.toString();
  }

  /** True if it mentions a type that the other source declares. */
  boolean mentions(JavaOutline other) {
    return other.types.keySet().stream().anyMatch(words::contains);
  }

  /** True if it has a {@code main} method. */
  boolean isProgram() {
    return program;
  }

  /** The type after which the file must be named, if it declares a public one. */
  Optional<String> publicType() {
    return types.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).findFirst();
  }

  boolean declares(String type) {
    return types.containsKey(type);
  }

  Optional<String> firstType() {
    return types.keySet().stream().findFirst();
  }

  private void read(String first) {
    int depth = 0;
    boolean isPublic = false;
    String before = "";
    for (String token = first; !token.isEmpty(); token = next()) {
      words.add(token);
      if (token.equals("{")) {
        depth++;
      } else if (token.equals("}")) {
        depth--;
      } else if (token.equals("main") && before.equals("void")) {
        program = true;
      } else if (depth == 0 && token.equals("import")) {
        int where = line;
        imports.add(new Import(name(), where));
      } else if (depth == 0 && KINDS.contains(before) && isWord(token)) {
        types.putIfAbsent(token, isPublic);
      }
      if (depth == 0) {
        isPublic = token.equals("public") || (isPublic && !token.equals(";") && !token.equals("}"));
      }
      before = token;
    }
  }

  /** Reads a qualified name up to its semicolon; empty if it is malformed. */
  private String name() {
    StringBuilder name = new StringBuilder();
    boolean dot = true;
    for (String token = next(); !token.equals(";"); token = next()) {
      boolean isName = isWord(token) || token.equals("*");
      if (token.isEmpty() || isName != dot || !(isName || token.equals("."))) {
        return "";
      }
      if (token.equals("static")) {
        continue;
      }
      words.add(token);
      name.append(token);
      dot = !dot;
    }
    return dot ? "" : name.toString();
  }

  private static boolean isWord(String token) {
    return !token.isEmpty() && Character.isJavaIdentifierPart(token.charAt(0));
  }

  /** The next word or symbol, skipping comments and quoted literals; empty at the end. */
  private String next() {
    while (at < code.length()) {
      char c = code.charAt(at);
      if (Character.isWhitespace(c) || c == '\uFEFF') {
        step();
      } else if (code.startsWith("//", at)) {
        skipLine();
      } else if (code.startsWith("/*", at)) {
        skipTo("*/", at + 2, false);
      } else if (code.startsWith("\"\"\"", at)) {
        skipTo("\"\"\"", at + 3, true);
      } else if (c == '"' || c == '\'') {
        skipTo(String.valueOf(c), at + 1, true);
      } else {
        int from = at++;
        while (Character.isJavaIdentifierPart(c)
            && at < code.length()
            && Character.isJavaIdentifierPart(code.charAt(at))) {
          at++;
        }
        return code.substring(from, at);
      }
    }
    return "";
  }

  private void skipLine() {
    while (at < code.length() && code.charAt(at) != '\n' && code.charAt(at) != '\r') {
      at++;
    }
  }

  private void skipTo(String end, int from, boolean escapes) {
    while (at < from) {
      step();
    }
    while (at < code.length() && !code.startsWith(end, at)) {
      if (escapes && code.charAt(at) == '\\' && at + 1 < code.length()) {
        step();
      } else if (end.length() == 1 && code.charAt(at) == '\n') {
        // An unterminated literal ends with its line.
        return;
      }
      step();
    }
    at = Math.min(code.length(), at + end.length());
  }

  private void step() {
    if (code.charAt(at++) == '\n') {
      line++;
    }
  }
}
