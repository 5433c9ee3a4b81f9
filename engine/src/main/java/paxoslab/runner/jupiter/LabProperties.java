package paxoslab.runner.jupiter;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Hints;
import paxoslab.runner.RunOptions;

/**
 * The options of a JUnit run, from system properties.
 *
 * @param solution {@code lab.solution}: skeleton, reference, a directory or an archive; or null
 * @param root {@code lab.root}: the project's directory; found if it isn't given
 * @param options {@code lab.seeds} and {@code lab.seed}
 * @param traceFile {@code lab.trace}: the run to play again, or null
 * @param event {@code lab.at}: its event at which a debugger stops, or null for the failing one
 * @param hints {@code lab.hints}, or null for the course's level
 */
public record LabProperties(
    @Nullable String solution,
    Path root,
    RunOptions options,
    @Nullable Path traceFile,
    @Nullable Integer event,
    @Nullable Hints hints) {
  /**
   * Reads the properties.
   *
   * @throws IllegalArgumentException if one is invalid; the message gives the remedy
   */
  public static LabProperties fromSystem() {
    Path root = ProjectRoot.ofProcess();
    String trace = System.getProperty("lab.trace");
    Integer seeds = number("lab.seeds", Integer.MAX_VALUE).map(Long::intValue).orElse(0);
    return new LabProperties(
        System.getProperty("lab.solution"),
        root,
        new RunOptions(seeds, number("lab.seed", Long.MAX_VALUE).orElse(null), false),
        trace == null || trace.isBlank() ? null : root.resolve(trace),
        number("lab.at", Integer.MAX_VALUE).map(Long::intValue).orElse(null),
        level(System.getProperty("lab.hints", "").strip()));
  }

  private static @Nullable Hints level(String name) {
    if (name.isEmpty()) {
      return null;
    }
    return Hints.fromName(name)
        .orElseThrow(() ->
            new IllegalArgumentException("-Dlab.hints=" + name + " is not one of " + Hints.NAMES));
  }

  private static Optional<Long> number(String property, long most) {
    String text = System.getProperty(property, "").strip();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    long number;
    try {
      number = Long.parseLong(text);
    } catch (NumberFormatException e) {
      number = -1;
    }
    if (number < 0 || number > most) {
      throw new IllegalArgumentException(
          "-D%s=%s: use a whole number from 0 to %d".formatted(property, text, most));
    }
    return Optional.of(number);
  }
}
