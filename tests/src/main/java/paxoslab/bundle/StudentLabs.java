package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import paxoslab.junit.HonestServer;
import paxoslab.junit.OwnLessons;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.HarnessCompiler.Loader;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionFinder;

/**
 * The files that students get of a course's own labs: each lab without the staff's solution and its
 * faults, and their own classes to begin with. The lab's messages are there a second time, beside
 * these classes, where Maven and editors look for them.
 */
public final class StudentLabs {
  private static final List<String> STAFF = List.of(InstalledLab.REFERENCE, "faults", "hidden");

  private static final String SOURCES = "lab-skeleton/src/main/java/";

  private StudentLabs() {}

  /** The contents by path, in a student's tree. */
  public static Map<String, byte[]> files(List<InstalledLab> labs) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (InstalledLab lab : labs) {
      String folder = Labs.FOLDER + "/" + lab.name() + "/";
      files.put(folder + RulesPage.NAME, RulesPage.of(lab).getBytes(StandardCharsets.UTF_8));
      SortedMap<String, byte[]> honest = honest(lab);
      if (!honest.isEmpty()) {
        files.put(folder + HarnessCompiler.COMPILED, ZipFile.compress(honest));
      }
      for (String path : ProjectFiles.found(lab.folder())) {
        String part = path.substring(0, Math.max(0, path.indexOf('/')));
        if (part.equals(InstalledLab.OWN_LESSONS)) {
          files.put(OwnLessons.SOURCES + path.substring(part.length()), content(lab, path));
        } else if (!STAFF.contains(part)
            && !honest.containsKey(lab.name() + "/" + path.replaceFirst("java$", "class"))) {
          byte[] content = content(lab, path);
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

  /** Of these, what other labs need to stand on this one: its messages and laws. */
  public static Map<String, byte[]> rules(InstalledLab lab) throws IOException {
    Map<String, byte[]> files = files(List.of(lab));
    String folder = Labs.FOLDER + "/" + lab.name() + "/";
    files
        .keySet()
        .removeIf(
            path ->
                !path.startsWith(folder)
                    || path.startsWith(folder + InstalledLab.STUB)
                    || !(path.endsWith(".java") || path.endsWith(HarnessCompiler.COMPILED)));
    return files;
  }

  /** The honest servers that lessons play are half a solution, so students get them compiled. */
  private static SortedMap<String, byte[]> honest(InstalledLab lab) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (Class<?> type : lab.classes()) {
      if (HonestServer.class.isAssignableFrom(type)
          && type.getClassLoader() instanceof Loader its) {
        files.putAll(its.files(type));
      }
    }
    return files;
  }

  private static byte[] content(InstalledLab lab, String path) throws IOException {
    Path file = lab.folder().resolve(path);
    return path.equals(InstalledLab.HANDOUT)
        ? handout(lab.inCourse(Files.readString(file))).getBytes(StandardCharsets.UTF_8)
        : Files.readAllBytes(file);
  }

  /** The handout leads to the rules. */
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
