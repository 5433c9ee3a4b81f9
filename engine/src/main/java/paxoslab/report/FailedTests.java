package paxoslab.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.util.files.WholeFile;

/**
 * Remembers failed runs, for {@code --failed} and {@code --watch}, until the same solution passes
 * that test with that seed. Each line has a test such as {@code raft/T03}, a seed, the digest of
 * the sources that last failed (except in older files) and a solution, separated by tabs. Any other
 * line is dropped.
 */
public record FailedTests(Path file) {
  private static final Pattern LINE =
      Pattern.compile("([^\t]*)\t(-?\\d+)\t(?:([0-9a-f]{64})\t)?(.*)");

  /** One line of the file. */
  private record Failure(String test, long seed, @Nullable String sha256, String solution) {
    static Failure of(Matcher fields) {
      return new Failure(
          fields.group(1), Long.parseLong(fields.group(2)), fields.group(3), fields.group(4));
    }

    /** Equal for the failures of one run, however the solution was edited between them. */
    Failure withoutDigest() {
      return new Failure(test, seed, /* sha256= */ null, solution);
    }

    String line() {
      return test + "\t" + seed + "\t" + (sha256 == null ? "" : sha256 + "\t") + solution;
    }
  }

  public static FailedTests in(Path folder) {
    return new FailedTests(folder.resolve("failed.txt"));
  }

  /**
   * Adds the runs that failed in a grading, and removes those that passed. Entries for other runs
   * are kept.
   */
  public void update(Grading grading) throws IOException {
    if (grading.refused()) {
      return;
    }
    // The tests that the report describes come first, in its order.
    List<LessonResult> results = new ArrayList<>();
    grading.mistakes().forEach(mistake -> results.add(mistake.first()));
    results.addAll(grading.results());
    Set<Failure> failed = new LinkedHashSet<>();
    Set<Failure> repeated = new HashSet<>();
    for (LessonResult result : results) {
      for (SeedRun run : result.runs()) {
        // A grading of several labs has only the first one's digest.
        String sha256 = run.trace().header().solutionSha256();
        Failure entry = new Failure(key(result.lesson()), run.seed(), sha256, grading.solution());
        repeated.add(entry.withoutDigest());
        if (!run.passed()) {
          failed.add(entry);
        }
      }
    }
    read().stream().filter(old -> !repeated.contains(old.withoutDigest())).forEach(failed::add);
    WholeFile.write(file, String.join("\n", failed.stream().map(Failure::line).toList()));
  }

  /**
   * The seeds with which a solution failed these tests. The tests are in the order of the latest
   * report's problems.
   */
  public Map<LessonMethod, List<Long>> failedSeeds(List<LessonMethod> tests, String solution)
      throws IOException {
    Map<String, LessonMethod> byKey = new HashMap<>();
    tests.forEach(test -> byKey.put(key(test), test));
    Map<LessonMethod, List<Long>> seeds = new LinkedHashMap<>();
    for (Failure failure : read()) {
      LessonMethod test = byKey.get(failure.test);
      if (test != null && failure.solution.equals(solution)) {
        seeds.computeIfAbsent(test, _ -> new ArrayList<>()).add(failure.seed);
      }
    }
    return seeds;
  }

  /** The digests of the sources that have failed each of these tests, in the order of the tests. */
  public Map<LessonMethod, Set<String>> failedSources(List<LessonMethod> tests) throws IOException {
    Map<String, Set<String>> byKey = new HashMap<>();
    for (Failure failure : read()) {
      if (failure.sha256 != null) {
        byKey.computeIfAbsent(failure.test, _ -> new HashSet<>()).add(failure.sha256);
      }
    }
    Map<LessonMethod, Set<String>> digests = new LinkedHashMap<>();
    tests.forEach(test -> digests.put(test, byKey.getOrDefault(key(test), Set.of())));
    return digests;
  }

  /**
   * The trace files that exist for the failed runs, in the order of the latest report's problems.
   */
  public List<Path> traces() throws IOException {
    return read().stream()
        .map(failure -> failure.test.substring(failure.test.indexOf('/') + 1) + "-" + failure.seed)
        .map(run -> file.resolveSibling(run + ".jsonl"))
        .filter(Files::isRegularFile)
        .distinct()
        .toList();
  }

  private Set<Failure> read() throws IOException {
    try {
      return new LinkedHashSet<>(
          Files.readAllLines(file).stream()
              .map(LINE::matcher)
              .filter(Matcher::matches)
              .map(Failure::of)
              .toList());
    } catch (NoSuchFileException _) {
      return new LinkedHashSet<>();
    }
  }

  private static String key(LessonMethod test) {
    return (test.lab() == null ? "" : test.lab().name()) + "/" + test.id();
  }
}
