package paxoslab.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import paxoslab.solution.SolutionException;

/** Creates a new lab from a template: a small, complete lab whose tests pass. */
public final class NewLab {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*");

  /** The template is in the labs' folder, because it holds a solution that students don't get. */
  static final String TEMPLATE = "new-lab.txt";

  /** The initial letters that neither the tests of parts A and B nor a user's own tests use. */
  private static final String FREE_ID_LETTERS = "HIJTUVWZ";

  /** The marker that precedes each file in the template. */
  private static final String FILE_MARKER = "==== ";

  private NewLab() {}

  /**
   * Writes the files of a new lab.
   *
   * @param name the name of its folder and its package
   * @param root the project's directory
   * @param parent the directory that gets the folder {@code labs/NAME}: the project's, if one may
   *     write there
   * @return their paths below the lab's folder
   * @throws SolutionException if no lab can have this name, or one has it already
   */
  public static List<Path> write(String name, Path root, Path parent) throws IOException {
    if (!NAME.matcher(name).matches() || SourceVersion.isKeyword(name) || isTaken(name)) {
      throw new SolutionException(
          "a lab can't be called %s: its name is a Java package, of small letters and digits, such as lock"
              .formatted(name));
    }
    Path folder = parent.resolve(Labs.FOLDER).resolve(name);
    if (Files.exists(folder)) {
      throw new SolutionException(folder + " is there already; choose another name");
    }
    List<Path> written = new ArrayList<>();
    for (Map.Entry<String, String> file : files(name, root).entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
      written.add(folder.relativize(path));
    }
    return written;
  }

  /** Whether the name collides with a package that students' code already sees. */
  private static boolean isTaken(String name) {
    return List.of("java", "javax", "jdk", "paxoslab").contains(name);
  }

  private static Map<String, String> files(String name, Path root) throws IOException {
    String initial = name.substring(0, 1).toUpperCase(Locale.ROOT);
    String idPrefix = unusedIdPrefix(initial, root);
    Map<String, String> files = new TreeMap<>();
    for (String file : template(root).split("(?m)^" + FILE_MARKER)) {
      if (!file.isBlank()) {
        String text =
            file.replace("{name}", name)
                .replace("{Name}", initial + name.substring(1))
                .replace("{ID}", idPrefix);
        int pathEnd = text.indexOf('\n');
        files.put(text.substring(0, pathEnd), text.substring(pathEnd + 1));
      }
    }
    return files;
  }

  /** A prefix for the new lab's test ids that no other lab uses. */
  private static String unusedIdPrefix(String preferred, Path root) {
    Set<String> taken = new HashSet<>();
    for (String lab : Labs.names(root)) {
      DeclaredIds.ofLab(lab, root).forEach(id -> taken.add(id.replaceFirst("\\d.*", "")));
    }
    String letters =
        FREE_ID_LETTERS.contains(preferred) ? preferred + FREE_ID_LETTERS : FREE_ID_LETTERS;
    return Stream.concat(appendEach("", letters), appendEach("L", FREE_ID_LETTERS))
        .filter(idPrefix -> !taken.contains(idPrefix))
        .findFirst()
        .orElseThrow(() -> new SolutionException("there are too many labs to begin another one"));
  }

  private static Stream<String> appendEach(String prefix, String letters) {
    return letters.chars().mapToObj(letter -> prefix + (char) letter);
  }

  private static String template(Path root) throws IOException {
    Path template = root.resolve(Labs.FOLDER).resolve(TEMPLATE);
    if (!Files.isRegularFile(template)) {
      throw new SolutionException(
          "%s is not here; only a clone of the repository can create labs".formatted(template));
    }
    return Files.readString(template).replace("\r", "");
  }
}
