package paxoslab.intake;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The package, imports, top-level types and identifiers of a Java source, which are extracted in
 * one pass without a compiler.
 *
 * <p>The outline may be inexact for a malformed source. That is safe, because it only decides which
 * sources are compiled, and their class files are checked again.
 */
final class JavaOutline {
  private static final Set<String> TYPE_KEYWORDS = Set.of("class", "interface", "enum", "record");

  private final JavaTokenizer tokenizer;

  /**
   * The declared package. If the declaration is missing or malformed, it is "", the name of Java's
   * unnamed package.
   */
  final String packageName;

  final List<Import> imports = new ArrayList<>();

  /** Whether each top-level type is public, by simple name, in the order of declaration. */
  private final Map<String, Boolean> isPublicByType = new LinkedHashMap<>();

  /** The source's distinct tokens, which show whether it mentions a type. */
  private final Set<String> seenTokens = new HashSet<>();

  private boolean hasMainMethod;

  /**
   * An import declaration.
   *
   * @param name such as {@code java.util.*}, without {@code static}; empty if it is malformed
   */
  record Import(String name, int line) {}

  private JavaOutline(String text) {
    tokenizer = new JavaTokenizer(text);
    String firstToken = tokenizer.next();
    packageName =
        "package".equals(firstToken)
            ? readQualifiedName(tokenizer, seenTokens::add).orElse("")
            : "";
    readDeclarations(firstToken);
  }

  /** Reads a source, which need not compile. */
  static JavaOutline parse(String text) {
    return new JavaOutline(text);
  }

  /**
   * Returns the tokens of a source with a space on either side of each. Comments, quoted literals
   * and imports are left out.
   */
  static String tokens(String text) {
    JavaTokenizer tokenizer = new JavaTokenizer(text);
    StringBuilder tokens = new StringBuilder(" ");
    for (String token = tokenizer.next(); token != null; token = tokenizer.next()) {
      if (token.equals("import")) {
        var unused = readQualifiedName(tokenizer, _ -> {});
      } else {
        tokens.append(token).append(' ');
      }
    }
    return tokens.toString();
  }

  /** True if this source mentions a type that the other source declares. */
  boolean mentions(JavaOutline other) {
    return other.isPublicByType.keySet().stream().anyMatch(seenTokens::contains);
  }

  /** True if the source has a {@code main} method. */
  boolean isProgram() {
    return hasMainMethod;
  }

  /** The public type, after which the file must be named. */
  Optional<String> publicType() {
    return isPublicByType.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  boolean declaresPackage() {
    return !packageName.isEmpty();
  }

  boolean declares(String type) {
    return isPublicByType.containsKey(type);
  }

  Set<String> declaredTypes() {
    return isPublicByType.keySet();
  }

  Optional<String> firstType() {
    return isPublicByType.keySet().stream().findFirst();
  }

  private void readDeclarations(@Nullable String firstToken) {
    int braceDepth = 0;
    boolean isPublic = false;
    String previous = null;
    for (String token = firstToken; token != null; token = tokenizer.next()) {
      seenTokens.add(token);
      if (token.equals("{")) {
        braceDepth++;
      } else if (token.equals("}")) {
        braceDepth--;
      } else if (token.equals("main") && "void".equals(previous)) {
        hasMainMethod = true;
      } else if (braceDepth == 0 && token.equals("import")) {
        int line = tokenizer.line();
        imports.add(new Import(readQualifiedName(tokenizer, seenTokens::add).orElse(""), line));
      } else if (braceDepth == 0 && isTypeDeclaration(previous, token)) {
        isPublicByType.putIfAbsent(token, isPublic);
      }
      if (braceDepth == 0) {
        boolean endsDeclaration = token.equals(";") || token.equals("}");
        isPublic = token.equals("public") || (isPublic && !endsDeclaration);
      }
      previous = token;
    }
  }

  private static boolean isTypeDeclaration(@Nullable String keyword, String name) {
    return keyword != null && TYPE_KEYWORDS.contains(keyword) && JavaTokenizer.isWord(name);
  }

  /**
   * Reads a name such as {@code java.util.*} and its semicolon. Returns empty unless identifiers
   * and dots alternate.
   *
   * @param onPart receives each token of the name
   */
  private static Optional<String> readQualifiedName(
      JavaTokenizer tokenizer, Consumer<String> onPart) {
    StringBuilder name = new StringBuilder();
    boolean expectsIdentifier = true;
    for (String token = tokenizer.next(); token != null; token = tokenizer.next()) {
      if (token.equals(";") && !expectsIdentifier) {
        return Optional.of(name.toString());
      }
      boolean isIdentifier = JavaTokenizer.isWord(token) || token.equals("*");
      boolean isExpected = expectsIdentifier ? isIdentifier : token.equals(".");
      if (!isExpected) {
        return Optional.empty();
      }
      if (!token.equals("static")) {
        onPart.accept(token);
        name.append(token);
        expectsIdentifier = !expectsIdentifier;
      }
    }
    return Optional.empty();
  }
}
