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
import paxoslab.junit.HonestServer;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.Continuation;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.HarnessCompiler.Loader;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.SolutionFinder;

/**
 * Collects the files that students get for labs other than Paxos: each lab without its reference
 * solution and seeded bugs, and the stubs to begin with. The lab's API is also copied next to the
 * stubs, where Maven and editors look for it.
 */
public final class StudentLabs {
  private static final List<String> STAFF = List.of(InstalledLab.REFERENCE, "faults", "hidden");

  private static final String SOURCES = "lab-skeleton/src/main/java/";

  /** With the empty line and the comment before it, as google-java-format writes them. */
  private static final Pattern DEFAULT_METHOD =
      Pattern.compile("(?s)\\R(?:  /\\*\\*(?:(?!\\*/).)*\\*/\\R)?  default .*?\\R  }\\R");

  private StudentLabs() {}

  /** The contents by path, in a student's tree. */
  public static Map<String, byte[]> files(List<InstalledLab> labs, Path root) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (InstalledLab lab : labs) {
      String folder = Labs.FOLDER + "/" + lab.name() + "/";
      files.put(folder + RulesPage.NAME, RulesPage.of(lab).getBytes(StandardCharsets.UTF_8));
      List<String> untaught = untaught(lab, labs);
      SortedMap<String, byte[]> hidden =
          compiled(
              lab,
              type ->
                  HonestServer.class.isAssignableFrom(type) || untaught.contains(type.getName()));
      // The scripted servers and the invariants need the complete interfaces.
      SortedMap<String, byte[]> jar =
          compiled(lab, type -> !untaught.isEmpty() && isServers(type, lab));
      jar.putAll(hidden);
      if (!jar.isEmpty()) {
        files.put(folder + HarnessCompiler.COMPILED, ZipFile.compress(jar));
      }
      for (String path : ProjectFiles.found(lab.folder())) {
        String part = path.substring(0, Math.max(0, path.indexOf('/')));
        if (part.equals(InstalledLab.OWN_LESSONS)) {
          files.put(OwnLessons.SOURCES + path.substring(part.length()), content(lab, path, root));
        } else if (!STAFF.contains(part)
            && !hidden.containsKey(lab.name() + "/" + path.replaceFirst("java$", "class"))) {
          boolean shortened = part.equals(InstalledLab.API) && !untaught.isEmpty();
          byte[] content =
              shortened ? withoutDefaults(content(lab, path, root)) : content(lab, path, root);
          files.put(folder + path, content);
          if (part.equals(InstalledLab.API)) {
            files.put(SOURCES + lab.name() + "/" + path, content);
          } else if (part.equals(InstalledLab.STUB)) {
            files.put(place(lab, path), students(lab, content));
          }
        }
      }
    }
    return files;
  }

  /** Only the files that other labs need to build on this one: its messages and invariants. */
  public static Map<String, byte[]> rules(InstalledLab lab, Path root) throws IOException {
    Map<String, byte[]> files = files(List.of(lab), root);
    String folder = Labs.FOLDER + "/" + lab.name() + "/";
    files
        .keySet()
        .removeIf(
            path ->
                !path.startsWith(folder)
                    || path.startsWith(folder + InstalledLab.STUB)
                    || Stream.of(".java", HarnessCompiler.COMPILED, ConsensusProtocol.FILE)
                        .noneMatch(path::endsWith));
    return files;
  }

  /**
   * The classes that belong to a lab which continues this one, unless the course has that. That lab
   * names them by the end of their names, so it needn't know their subfolder.
   */
  private static List<String> untaught(InstalledLab lab, List<InstalledLab> taught) {
    Path later = Continuation.furthest(lab.folder());
    return taught.stream().anyMatch(one -> one.folder().equals(later))
        ? List.of()
        : Continuation.of(later).stream()
            .flatMap(its -> its.brings().stream())
            .flatMap(
                name ->
                    lab.classes().stream()
                        .map(Class::getName)
                        .filter(type -> type.endsWith("." + name)))
            .toList();
  }

  private static boolean isServers(Class<?> type, InstalledLab lab) {
    return lab.declaration().servers().stream().anyMatch(role -> role.type() == type);
  }

  /** An interface without the methods that a later lab adds. */
  private static byte[] withoutDefaults(byte[] source) {
    return DEFAULT_METHOD
        .matcher(new String(source, StandardCharsets.UTF_8))
        .replaceAll("")
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Classes that students get without sources: correct scripted servers, which would reveal half a
   * solution, and classes that their course doesn't teach.
   */
  private static SortedMap<String, byte[]> compiled(InstalledLab lab, Predicate<Class<?>> wanted) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (Class<?> type : lab.classes()) {
      if (wanted.test(type) && type.getClassLoader() instanceof Loader its) {
        files.putAll(its.files(type));
      }
    }
    return files;
  }

  private static byte[] content(InstalledLab lab, String path, Path root) throws IOException {
    Path file = lab.folder().resolve(path);
    if (path.equals(InstalledLab.HANDOUT)) {
      String page = lab.inCourse(FileTexts.read(file), ConsensusProtocol.all(root));
      return handout(page).getBytes(StandardCharsets.UTF_8);
    }
    return path.endsWith(".java")
        ? lab.sourceInCourse(Files.readString(file)).getBytes(StandardCharsets.UTF_8)
        : Files.readAllBytes(file);
  }

  /** Adds a link to the rules page, unless the handout has one. */
  private static String handout(String text) {
    String link = "](" + RulesPage.NAME + ")";
    return text.contains(link)
        ? text
        : text.stripTrailing()
            + "\n\n[All rules"
            + link
            + " that a report may name, with their sources.\n";
  }

  private static String place(InstalledLab lab, String path) {
    String name = Path.of(path).getFileName().toString();
    return SolutionFinder.SKELETON_SOURCES + "/" + lab.name() + "/" + name;
  }

  private static byte[] students(InstalledLab lab, byte[] stub) {
    return new String(stub, StandardCharsets.UTF_8)
        .replace(lab.name() + "." + InstalledLab.STUB, lab.studentPackage())
        .getBytes(StandardCharsets.UTF_8);
  }
}
