package paxoslab.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.config.ProjectRoot;

/**
 * A package of the harness's main code. Its tests are in this module because it sees all others.
 *
 * @param name without {@code paxoslab.}, such as {@code course.people}
 */
record SourcePackage(String module, String name, Path folder) {
  static final List<String> MODULES = List.of("engine", "tests", "course", "cli", "visualizer");

  private static final Pattern IMPORTS = Pattern.compile("(?s)<p>Imports (.*?)\\.\\s");

  private static final Pattern NAMED = Pattern.compile("\\{@code\\s+(?:\\* )?([\\w.]+)}");

  static List<SourcePackage> all() throws IOException {
    List<SourcePackage> all = new ArrayList<>();
    for (String module : MODULES) {
      Path top = ProjectRoot.ofProcess().resolve(module + "/src/main/java/paxoslab");
      try (Stream<Path> files = Files.walk(top)) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .map(Path::getParent)
            .distinct()
            .sorted()
            .forEach(folder -> {
              String name = top.relativize(folder).toString().replaceAll("[/\\\\]", ".");
              all.add(new SourcePackage(module, name, folder));
            });
      }
    }
    // Labs import two helpers as paxoslab.graded.*, so these are in the engine under that name.
    all.removeIf(one -> one.module().equals("engine") && one.name().equals("graded"));
    return all;
  }

  /** The first part of a package's name. */
  static String topLevel(String name) {
    return name.replaceFirst("\\..*", "");
  }

  String qualified() {
    return "paxoslab." + name;
  }

  List<String> classes() {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.matches("\\w+\\.java"))
          .map(file -> file.replace(".java", ""))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String info() throws IOException {
    return Files.readString(folder.resolve("package-info.java"));
  }

  /** The packages that its {@code package-info.java} allows it to import. */
  Set<String> imports() throws IOException {
    Matcher sentence = IMPORTS.matcher(info());
    if (!sentence.find()) {
      throw new AssertionError(name + "/package-info.java has no paragraph that begins Imports");
    }
    return NAMED
        .matcher(sentence.group(1))
        .results()
        .map(m -> m.group(1))
        .collect(Collectors.toSet());
  }
}
