package paxoslab.intake;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Java source that may be part of the solution.
 *
 * @param fileName the name under which it is compiled: that of its public type
 * @param library its first import of a package that neither the lab nor the JDK has
 * @param note the adjustments made while reading it; empty if there were none
 * @param exclusionReason the reason why it may not be part of the solution; empty if it clearly is
 */
record Candidate(
    String path,
    String fileName,
    String text,
    JavaOutline outline,
    Optional<JavaOutline.Import> library,
    String note,
    String exclusionReason) {
  private static final String JAVA = ".java";

  /** Windows hides the last extension of {@code PaxosPeer.java.txt}. */
  private static final Pattern JAVA_END =
      Pattern.compile("\\.java(\\.txt)?\\z", Pattern.CASE_INSENSITIVE);

  private static final Pattern JDK =
      Pattern.compile("(java|javax|jdk|sun|com\\.sun|org\\.w3c\\.dom|org\\.xml\\.sax)\\..*");

  /** Libraries that only tests use, including Paxos Lab's own packages. */
  private static final Pattern FOR_TESTS =
      Pattern.compile("(paxoslab|junit|org\\.(junit|testng|assertj|hamcrest|mockito))\\..*");

  static boolean isJava(String path) {
    return JAVA_END.matcher(path).find();
  }

  static Candidate of(String path, DecodedText decoded, SourceSpec wanted) {
    String packageName = wanted.packageName();
    JavaOutline outline = JavaOutline.of(decoded.text());
    String given = EntryPath.fileName(path);
    String stem = JAVA_END.matcher(given).replaceFirst("");
    String name = typeName(stem, outline) + JAVA;
    StringBuilder note = new StringBuilder(decoded.note());
    if (!name.equals(given)) {
      add(note, "counts as " + Printable.of(name));
    }
    String text = decoded.text();
    if (outline.packageName.isEmpty()) {
      // Prepend it to the first line, so that line numbers don't change.
      text = "package " + packageName + "; " + text;
      add(note, "has no package line; read as package " + packageName);
    }
    Optional<JavaOutline.Import> library = library(outline, wanted);
    String exclusionReason = exclusionReason(path, outline, library, packageName);
    return new Candidate(path, name, text, outline, library, note.toString(), exclusionReason);
  }

  private static void add(StringBuilder note, String more) {
    note.append(note.isEmpty() ? "" : "; ").append(more);
  }

  /**
   * Recovers the type's name from {@code PaxosPeer (1).java}, {@code PaxosPeer-2.java} and the
   * like.
   */
  private static String typeName(String stem, JavaOutline outline) {
    boolean isName = stem.equals("package-info") || stem.matches("\\p{javaJavaIdentifierPart}+");
    Optional<String> type =
        outline.publicType().or(() -> isName ? Optional.empty() : outline.firstType());
    return type.orElse(stem);
  }

  private static Optional<JavaOutline.Import> library(JavaOutline outline, SourceSpec wanted) {
    return outline.imports.stream()
        .filter(each -> each.name().contains("."))
        .filter(each -> !wanted.has(each.name()))
        .filter(each -> !JDK.matcher(each.name()).matches())
        .findFirst();
  }

  private static String exclusionReason(
      String path, JavaOutline outline, Optional<JavaOutline.Import> library, String packageName) {
    String imported = library.map(JavaOutline.Import::name).orElse("");
    if (("/" + path).contains("/src/test/") || FOR_TESTS.matcher(imported).matches()) {
      return "the student's own test; the grader has its own";
    } else if (outline.isProgram()) {
      return "a program, which no other source needs";
    } else if (!imported.isEmpty()) {
      return "imports " + Printable.of(imported) + ", which the grader doesn't have";
    }
    return outline.packageName.isEmpty() ? "declares no package, not " + packageName : "";
  }
}
