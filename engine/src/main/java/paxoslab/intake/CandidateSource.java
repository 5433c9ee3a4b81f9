package paxoslab.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Java source in a submission that may be part of the solution. {@link SourceSelection} decides
 * whether it is.
 *
 * @param path its path in the submission
 * @param fileName the name under which it is compiled, which is that of its public type if it has
 *     one
 * @param text its text, with a package declaration added if it had none
 * @param unavailableImport its first import from a package that neither the lab nor the JDK has
 * @param adjustments notes for the student on what was corrected, such as the file name
 * @param exclusionReason why it is left out unless the solution needs it; null if it is always
 *     included
 */
record CandidateSource(
    String path,
    String fileName,
    String text,
    JavaOutline outline,
    Optional<JavaOutline.Import> unavailableImport,
    List<String> adjustments,
    @Nullable String exclusionReason) {

  /**
   * Also matches {@code PaxosPeer.java.txt}, whose last extension Windows hides from the student.
   */
  private static final Pattern JAVA_SUFFIX =
      Pattern.compile("\\.java(\\.txt)?\\z", Pattern.CASE_INSENSITIVE);

  private static final Pattern JDK_IMPORT =
      Pattern.compile("(java|javax|jdk|sun|com\\.sun|org\\.w3c\\.dom|org\\.xml\\.sax)\\..*");

  /** Libraries that only tests use, including Paxos Lab's own packages. */
  private static final Pattern TEST_IMPORT =
      Pattern.compile("(paxoslab|junit|org\\.(junit|testng|assertj|hamcrest|mockito))\\..*");

  static boolean isJava(String path) {
    return JAVA_SUFFIX.matcher(path).find();
  }

  static CandidateSource of(String path, String content, SourceSpec spec) {
    String packageName = spec.packageName();
    JavaOutline outline = JavaOutline.parse(content);
    String submittedName = EntryPath.fileName(path);
    String stem = JAVA_SUFFIX.matcher(submittedName).replaceFirst("");
    String fileName = typeName(stem, outline) + ".java";
    List<String> adjustments = new ArrayList<>();
    if (!fileName.equals(submittedName)) {
      adjustments.add("counts as " + Printable.escape(fileName));
    }
    String text = content;
    if (!outline.declaresPackage()) {
      // The declaration joins the first line, so that line numbers don't change.
      text = "package " + packageName + "; " + text;
      adjustments.add("has no package line; read as package " + packageName);
    }
    Optional<JavaOutline.Import> unavailableImport = findUnavailableImport(outline, spec);
    String exclusionReason = findExclusionReason(path, outline, unavailableImport, packageName);
    return new CandidateSource(
        path, fileName, text, outline, unavailableImport, adjustments, exclusionReason);
  }

  /**
   * Returns the name that the file should have, without its extension. This repairs names such as
   * {@code PaxosPeer (1).java} and {@code PaxosPeer-2.java}.
   */
  private static String typeName(String stem, JavaOutline outline) {
    boolean isLegalName =
        stem.equals("package-info") || stem.matches("\\p{javaJavaIdentifierPart}+");
    String fallback = isLegalName ? stem : outline.firstType().orElse(stem);
    return outline.publicType().orElse(fallback);
  }

  static Optional<JavaOutline.Import> findUnavailableImport(JavaOutline outline, SourceSpec spec) {
    return outline.imports.stream()
        .filter(imported -> imported.name().contains("."))
        .filter(imported -> !spec.providesImport(imported.name()))
        .filter(imported -> !JDK_IMPORT.matcher(imported.name()).matches())
        .findFirst();
  }

  private static @Nullable String findExclusionReason(
      String path,
      JavaOutline outline,
      Optional<JavaOutline.Import> unavailableImport,
      String packageName) {
    String imported = unavailableImport.map(JavaOutline.Import::name).orElse(null);
    boolean importsTestLibrary = imported != null && TEST_IMPORT.matcher(imported).matches();
    if (("/" + path).contains("/src/test/") || importsTestLibrary) {
      return "the student's own test; the grader has its own";
    } else if (outline.isProgram()) {
      return "a program, which no other source needs";
    } else if (imported != null) {
      return "imports " + Printable.escape(imported) + ", which the grader doesn't have";
    }
    return outline.declaresPackage() ? null : "declares no package, not " + packageName;
  }
}
