package paxoslab.course;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.function.Uncheck;
import paxoslab.graded.GradedSuite;
import paxoslab.intake.Intake;
import paxoslab.junit.Lesson;
import paxoslab.solution.CompileCache;
import paxoslab.util.files.Folders;

/** Computes digests of the files that results depend on. */
public final class Digests {
  /** Larger submissions are rejected, so hashing this many bytes of a file is enough. */
  private static final int MAX_BYTES = 8_000_000;

  private static final int MAX_FILES = 5_000;

  /** Packages that can't affect a test's outcome, so changing them doesn't force a regrade. */
  private static final Set<String> IGNORED_PACKAGES =
      Set.of("bench", "bundle", "cli", "gradebook", "net", "pipeline");

  private static final Pattern DOCUMENT =
      Pattern.compile("(?i)(\\.(md|html|pdf|tex|docx|pptx|png|jpe?g|gif|svg|webp)|~)$");

  private Digests() {}

  /**
   * The Paxos Lab version plus a digest of the classes and rubric that tests depend on. The digest
   * is needed because a corrected check changes results even if the version stays the same.
   */
  public static String ofLab(String version) {
    // One class from each module that runs tests. A packaged build has all of them in one jar.
    Set<Path> modules = new LinkedHashSet<>();
    for (Class<?> type : List.of(Lesson.class, GradedSuite.class, Digests.class)) {
      modules.add(CompileCache.location(type));
    }
    return version + " " + Uncheck.get(() -> ofClasses(modules));
  }

  /** A digest of compiled classes, however they are distributed among directories and jars. */
  static String ofClasses(Collection<Path> modules) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (Path module : modules) {
      if (Files.isDirectory(module)) {
        files.putAll(digestsByPath(module, Digests::affectsResults));
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(module)) {
          files.putAll(digestsByPath(jar.getPath("/"), Digests::affectsResults));
        }
      }
    }
    return ofText(files.toString()).substring(0, 12);
  }

  /** A digest of a folder with tests, such as a lab's, without its documents and lectures. */
  public static String ofTestFolder(Path sources) throws IOException {
    return ofText(digestsByPath(sources, Digests::mayAffectTests).toString()).substring(0, 12);
  }

  private static boolean mayAffectTests(Path file) {
    if (file.startsWith("gallery")) {
      return file.toString().endsWith(".java");
    }
    return !file.startsWith("hidden/gallery") && !DOCUMENT.matcher(file.toString()).find();
  }

  /**
   * True for a class or resource that tests depend on. Ignores the manifest and the sources, which
   * only a packaged jar has.
   */
  private static boolean affectsResults(Path file) {
    return file.startsWith("paxoslab")
        && !IGNORED_PACKAGES.contains(file.getName(1).toString())
        && !file.toString().endsWith(".java");
  }

  /**
   * Each file's digest, by relative path. To give the same map on every operating system, it uses
   * forward slashes and skips hidden files such as .DS_Store.
   */
  private static SortedMap<String, String> digestsByPath(Path root, Predicate<Path> isIncluded)
      throws IOException {
    SortedMap<String, String> digests = new TreeMap<>();
    for (Path file : Folders.files(root)) {
      Path name = root.relativize(file);
      if (isIncluded.test(name)
          && !file.getFileName().toString().startsWith(".")
          && Files.isRegularFile(file)) {
        digests.put(
            name.toString().replace('\\', '/'), hex(DigestUtils.sha256(Files.readAllBytes(file))));
      }
    }
    return digests;
  }

  public static String ofText(String text) {
    return hex(DigestUtils.sha256(text));
  }

  /**
   * A digest of a submitted file, or of the relevant names and contents in a directory. It ignores
   * version control metadata, which changes without a new submission, and doesn't follow links.
   */
  public static String ofSubmission(Path path) {
    try {
      MessageDigest digest = DigestUtils.getSha256Digest();
      List<Path> files =
          Folders.files(path).stream()
              .filter(file ->
                  file.equals(path)
                      || Intake.isSourceOrSupportedArchive(path.relativize(file).toString()))
              .limit(MAX_FILES)
              .toList();
      for (Path file : files) {
        BasicFileAttributes attributes =
            Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        String name = path.relativize(file).toString().replace('\\', '/');
        String head = name + '\0' + (attributes.isRegularFile() ? attributes.size() : -1) + '\0';
        digest.update(head.getBytes(StandardCharsets.UTF_8));
        if (attributes.isRegularFile() && Files.isReadable(file)) {
          try (InputStream in = Files.newInputStream(file)) {
            digest.update(in.readNBytes(MAX_BYTES));
          }
        }
      }
      return hex(digest.digest());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String hex(byte[] digest) {
    return HexFormat.of().formatHex(digest, 0, 16);
  }
}
