package paxoslab.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The outcome of reading a submission, which is accepted or rejected as a whole. */
public sealed interface Intake {
  /** The most bytes that are ever read from one file. */
  int MAX_BYTES_READ = SubmissionLimits.MAX_BYTES_READ;

  /**
   * A submission that contains the lab's main source.
   *
   * @param sources its files in the solution's package, by file name; no two names differ only in
   *     case
   * @param leftOut notes for the student. Those on adjusted sources come first, then those on
   *     skipped Java files, and then those on other skipped files.
   */
  record Accepted(List<SourceFile> sources, List<LeftOut> leftOut) implements Intake {}

  /**
   * A rejected submission.
   *
   * @param reason one sentence, without the submission's name: the file, what is wrong with it, and
   *     the remedy
   * @param isMissing true if the submission contains nothing that looks like a solution
   */
  record Refused(String reason, boolean isMissing) implements Intake {}

  /**
   * Reads a submission for the Paxos lab.
   *
   * @param path a directory, an archive that ends in {@code .zip}, {@code .tar}, {@code .tar.gz} or
   *     {@code .tgz}, or a single source
   * @param packageName the solution's package; its sources may be in any folder
   */
  static Intake read(Path path, String packageName) {
    return read(path, SourceSpec.paxos(packageName));
  }

  /** Reads a submission for any lab. */
  static Intake read(Path path, SourceSpec spec) {
    SubmissionCollector collector = new SubmissionCollector(spec);
    try {
      SubmissionEntries.read(path, collector);
      collector.openNestedArchive();
      return collector.finish();
    } catch (RejectedSubmissionException e) {
      return new Refused(e.reason(), e.isMissing());
    } catch (IOException e) {
      return new Refused(
          "can't be read: " + Printable.escape(String.valueOf(e.getMessage())), false);
    }
  }

  /** True for the name of a source or a supported archive. Other files are never opened. */
  static boolean isSourceOrSupportedArchive(String path) {
    return CandidateSource.isJava(path)
        || ArchiveFormat.forFileName(EntryPath.fileName(path)).isPresent();
  }

  /** True for the name of a Java source, even with a {@code .txt} that Windows has hidden. */
  static boolean isSource(String path) {
    return CandidateSource.isJava(path);
  }

  /**
   * Returns the tokens of a Java source with a space on either side of each. Comments, quoted
   * literals and imports are left out.
   */
  static String tokens(String source) {
    return JavaOutline.tokens(source);
  }

  /** The simple names of the top-level types of a source, which need not compile. */
  static Set<String> declaredTypes(String source) {
    return JavaOutline.parse(source).declaredTypes();
  }

  /** True if a source imports from a package that neither the lab nor the JDK has. */
  static boolean importsMissingLibrary(String source, SourceSpec spec) {
    return CandidateSource.findUnavailableImport(JavaOutline.parse(source), spec).isPresent();
  }

  /** True for the name of an archive, even in an unsupported format. */
  static boolean isArchive(String path) {
    return NonSourceFiles.isArchive(path);
  }

  /**
   * Normalizes a name's case and Unicode form, as some file systems do. Two names with equal
   * results may be the same file.
   */
  static String foldCase(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFC)
        .toUpperCase(Locale.ROOT)
        .toLowerCase(Locale.ROOT);
  }
}
