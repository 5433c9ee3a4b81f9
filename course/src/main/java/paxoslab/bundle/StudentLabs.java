package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.bundle.source.LibrarySources;
import paxoslab.bundle.source.SourceOutline;
import paxoslab.junit.HonestServer;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.Continuation;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.HarnessCompiler.Loader;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.StudentTests;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.TextDecoder;

/**
 * Collects the files that students get for labs other than Paxos: each lab without its reference
 * solution, seeded bugs, hidden tests and untracked files, and the stubs to begin with. The lab's
 * API is also copied next to the stubs, where Maven and editors look for it.
 */
public final class StudentLabs {
  private static final List<String> STAFF_FOLDERS =
      List.of(InstalledLab.REFERENCE, "faults", "hidden");

  private static final String SOURCES = "lab-skeleton/src/main/java/";

  /**
   * Matches a default method with its Javadoc and the blank line before it, as google-java-format
   * writes them.
   */
  private static final Pattern DEFAULT_METHOD =
      Pattern.compile("(?s)\\R(?:  /\\*\\*(?:(?!\\*/).)*\\*/\\R)?  default .*?\\R  }\\R");

  private StudentLabs() {}

  /** The files for these labs, by their paths in a student's project. */
  public static Map<String, byte[]> files(List<InstalledLab> labs, Path root) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (InstalledLab lab : labs) {
      addLab(files, lab, labs, root);
    }
    return files;
  }

  /** Tests whether a path below {@code labs} is the staff's, or an untracked file. */
  private static Predicate<String> withheldFiles(InstalledLab lab) throws IOException {
    // The lab may be in the working directory instead of the project.
    Path labs = lab.folder().resolve("..").normalize();
    Predicate<String> isTracked = ProjectFiles.tracked(labs.resolve("..").normalize());
    String folder = Labs.FOLDER + "/" + lab.name();
    if (ProjectFiles.found(lab.folder()).stream()
        .noneMatch(path -> isTracked.test(folder + "/" + path))) {
      throw new SolutionException(
          "students need %s, which git doesn't track; \"git add\" it".formatted(folder));
    }
    return path ->
        isStaffs(path)
            || (Files.exists(labs.resolve(path)) && !isTracked.test(Labs.FOLDER + "/" + path));
  }

  /** True for a path below {@code labs}, such as {@code kv/hidden/Exam.java}, in a staff folder. */
  static boolean isStaffs(String path) {
    String[] names = path.split("/");
    return names.length > 2 && STAFF_FOLDERS.contains(names[1]);
  }

  private static void addLab(
      Map<String, byte[]> files, InstalledLab lab, List<InstalledLab> taught, Path root)
      throws IOException {
    Predicate<String> isWithheld = withheldFiles(lab);
    String folder = Labs.FOLDER + "/" + lab.name() + "/";
    files.put(
        folder + RulesPage.NAME, RulesPage.render(lab, taught).getBytes(StandardCharsets.UTF_8));
    List<String> untaught = untaughtClasses(lab, taught);
    boolean hidesLaterLab = !untaught.isEmpty();

    // Students get no sources of untaught classes, nor of the tests' correct scripted servers,
    // which would reveal half a solution.
    SortedMap<String, byte[]> scriptedServers =
        classFiles(lab, HonestServer.class::isAssignableFrom);
    SortedMap<String, byte[]> compiledOnly =
        classFiles(lab, type -> untaught.contains(type.getName()));
    compiledOnly.putAll(scriptedServers);
    // The API's sources lose the later lab's methods below, but the scripted servers and the
    // invariants need the complete interfaces.
    SortedMap<String, byte[]> jar =
        classFiles(lab, type -> hidesLaterLab && isServerInterface(type, lab));
    jar.putAll(compiledOnly);
    jar.keySet().removeIf(path -> isWithheld.test(path.replaceFirst("(\\$.*)?\\.class$", ".java")));
    if (!jar.isEmpty()) {
      files.put(folder + HarnessCompiler.COMPILED_JAR, ZipFile.compress(jar));
    }

    for (String path : ProjectFiles.found(lab.folder())) {
      String subfolder = path.substring(0, Math.max(0, path.indexOf('/')));
      String classFile = lab.name() + "/" + path.replaceFirst("java$", "class");
      if (isWithheld.test(lab.name() + "/" + path)) {
        continue;
      } else if (subfolder.equals(InstalledLab.OWN_LESSONS)) {
        files.put(
            StudentTests.FOLDER + path.substring(subfolder.length()), content(lab, path, root));
      } else if (scriptedServers.containsKey(classFile)) {
        String outlinePath = LibrarySources.FOLDER + lab.name() + "/" + path;
        files.put(outlinePath, SourceOutline.of(content(lab, path, root)));
      } else if (!compiledOnly.containsKey(classFile)) {
        boolean isApi = subfolder.equals(InstalledLab.API);
        byte[] content = content(lab, path, root);
        if (isApi && hidesLaterLab) {
          content = withoutDefaults(content);
        }
        files.put(folder + path, content);
        if (isApi) {
          files.put(SOURCES + lab.name() + "/" + path, content);
        } else if (subfolder.equals(InstalledLab.STUB)) {
          files.put(stubPath(lab, path), inStudentPackage(lab, content));
        }
      }
    }
  }

  /** Only the files that other labs need to build on this one: its messages and invariants. */
  public static Map<String, byte[]> filesForDependentLabs(InstalledLab lab, Path root)
      throws IOException {
    Map<String, byte[]> files = files(List.of(lab), root);
    String folder = Labs.FOLDER + "/" + lab.name() + "/";
    files
        .keySet()
        .removeIf(path ->
            !path.startsWith(folder)
                || path.startsWith(folder + InstalledLab.STUB)
                || Stream.of(".java", HarnessCompiler.COMPILED_JAR, ConsensusProtocol.FILE)
                    .noneMatch(path::endsWith));
    return files;
  }

  /**
   * The names of a lab's classes that serve only a later lab, such as Raft's classes for snapshots;
   * empty if the course teaches the later lab too. That lab lists them by the ends of their
   * qualified names.
   */
  private static List<String> untaughtClasses(InstalledLab lab, List<InstalledLab> taught) {
    Path laterLab = Continuation.lastLabFolder(lab.folder());
    return taught.stream().anyMatch(other -> other.folder().equals(laterLab))
        ? List.of()
        : Continuation.read(laterLab).stream()
            .flatMap(continuation -> continuation.newClasses().stream())
            .flatMap(name ->
                lab.classes().stream()
                    .map(Class::getName)
                    .filter(type -> type.endsWith("." + name)))
            .toList();
  }

  private static boolean isServerInterface(Class<?> type, InstalledLab lab) {
    return lab.declaration().servers().stream().anyMatch(role -> role.type() == type);
  }

  /** Removes an interface's default methods, which only a later lab uses. */
  private static byte[] withoutDefaults(byte[] source) {
    return DEFAULT_METHOD
        .matcher(new String(source, StandardCharsets.UTF_8))
        .replaceAll("")
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The class files of a lab's wanted classes, by path. */
  private static SortedMap<String, byte[]> classFiles(
      InstalledLab lab, Predicate<Class<?>> wanted) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (Class<?> type : lab.classes()) {
      if (wanted.test(type) && type.getClassLoader() instanceof Loader loader) {
        files.putAll(loader.classFilesOf(type));
      }
    }
    return files;
  }

  /** Reads a lab's file, adapting the handout and the sources to the course. */
  private static byte[] content(InstalledLab lab, String path, Path root) throws IOException {
    Path file = lab.folder().resolve(path);
    if (path.equals(InstalledLab.HANDOUT)) {
      String page = lab.adaptPageToCourse(FileTexts.read(file), ConsensusProtocol.all(root));
      return withRulesLink(page).getBytes(StandardCharsets.UTF_8);
    }
    return path.endsWith(".java")
        ? lab.adaptSourceToCourse(TextDecoder.read(file)).getBytes(StandardCharsets.UTF_8)
        : Files.readAllBytes(file);
  }

  /** Links the rules page, which only students have: where the handout names it, or at its end. */
  private static String withRulesLink(String handout) {
    String name = "`" + RulesPage.NAME + "`";
    String text =
        handout.replaceAll("(?<!\\[)" + Pattern.quote(name), "[$0](" + RulesPage.NAME + ")");
    String link = "](" + RulesPage.NAME + ")";
    return text.contains(link)
        ? text
        : text.stripTrailing()
            + "\n\n[All rules"
            + link
            + " that a report may name, with their sources.\n";
  }

  private static String stubPath(InstalledLab lab, String path) {
    String name = Path.of(path).getFileName().toString();
    return SolutionFinder.SKELETON_SOURCES + "/" + lab.name() + "/" + name;
  }

  private static byte[] inStudentPackage(InstalledLab lab, byte[] stub) {
    return new String(stub, StandardCharsets.UTF_8)
        .replace(lab.name() + "." + InstalledLab.STUB, lab.studentPackage())
        .getBytes(StandardCharsets.UTF_8);
  }
}
