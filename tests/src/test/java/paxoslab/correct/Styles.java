package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Part;
import paxoslab.trace.Finding;

/**
 * Loads correct peers in different styles, one from each directory of {@code tests/src/test/peers}.
 */
final class Styles {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", "."));
  private static final Path PEERS = ROOT.resolve("tests/src/test/peers");
  private static final Map<String, Solution> COMPILED = new ConcurrentHashMap<>();

  private Styles() {}

  /** The styles' names, in order. */
  static List<String> names() {
    return foldersOf(PEERS);
  }

  /** The names of the correct peers of part D, in {@code tests/src/test/durable}. */
  static List<String> durable() {
    return foldersOf(PEERS.resolveSibling("durable"));
  }

  private static List<String> foldersOf(Path parent) {
    try (Stream<Path> directories = Files.list(parent)) {
      return directories
          .filter(Files::isDirectory)
          .map(directory -> directory.getFileName().toString())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The peer of a style, which is compiled only once. */
  static Solution solution(String name) {
    return COMPILED.computeIfAbsent(
        name, style -> SolutionFinder.find(PEERS.resolve(style).toString(), ROOT));
  }

  /** The solution of a part that takes every permission of the handout to its limit. */
  static Sources atTheLimits(Part part) {
    Sources sources = SolutionFinder.sources(PEERS.resolveSibling("limits").toString(), ROOT);
    Map<String, String> files = new TreeMap<>(sources.files());
    String limits = Objects.requireNonNull(files.get("Limits.java"));
    assertThat(limits).containsOnlyOnce("PART = A;");
    files.put("Limits.java", limits.replace("PART = A;", "PART = " + part.name() + ";"));
    return sources.with("limits of " + part.name(), files);
  }

  /** The sources of a style with one line changed, by file name. */
  static Map<String, String> sources(String name, String line, String instead) {
    Path file = PEERS.resolve(name).resolve("PaxosPeer.java");
    try {
      String text = Files.readString(file);
      if (!text.contains(line)) {
        throw new IllegalArgumentException(file + " has no line " + line);
      }
      return Map.of("PaxosPeer.java", text.replace(line, instead));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Describes a false alarm against a correct peer, and how to reproduce it. */
  static String describeFailure(String style, String scenario, long seed, Finding finding) {
    return "%s, %s, seed %d: %s at event %d: %s"
        .formatted(style, scenario, seed, finding.ruleId(), finding.at(), finding.text());
  }

  /** A run's failure, or else a violation that its test only notes, which may make it unsafe. */
  static Optional<Finding> violation(SeedRun run) {
    return run.failure().or(() -> run.notedViolations().stream().findFirst());
  }

  /** Describes each run of these tests that a generated solution fails. */
  static List<String> failures(
      LessonRunner runner, List<LessonMethod> tests, int firstSeed, int lastSeed) {
    List<String> failures = new ArrayList<>();
    for (LessonMethod test : tests) {
      for (int seed : IntStream.rangeClosed(firstSeed, lastSeed).toArray()) {
        violation(runner.run(test, seed))
            .ifPresent(
                failure -> failures.add(describeFailure("generated", test.id(), seed, failure)));
      }
    }
    return failures;
  }
}
