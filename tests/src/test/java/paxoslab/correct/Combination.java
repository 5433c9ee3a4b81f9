package paxoslab.correct;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.SolutionCompiler;

/** The freedoms that one generated peer uses. */
record Combination(Set<Freedom> freedoms) {
  private static final Path PEER = ProjectRoot.ofProcess().resolve("tests/src/test/generated");

  static Combination of(Freedom... freedoms) {
    return new Combination(EnumSet.copyOf(Set.of(freedoms)));
  }

  /** Draws each freedom independently, then removes those that contradict another. */
  static Combination seeded(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Freedom> drawn = EnumSet.allOf(Freedom.class);
    drawn.removeIf(_ -> random.nextBoolean());
    if (drawn.contains(Freedom.DURABLE)) {
      // In part D, min() must rise without a further decision (section 15.2).
      drawn.remove(Freedom.RESENDS_DONE_WITH_DECISIONS);
      if (drawn.contains(Freedom.REPORTS_VOTE_AFTER_WAIT)) {
        // Such a promise may report a vote that isn't durable yet.
        drawn.remove(Freedom.LEARNS_FROM_PROMISES);
      }
    } else {
      drawn.removeAll(EnumSet.range(Freedom.DURABLE, Freedom.DELETES_AFTER_SYNC));
    }
    if (!drawn.contains(Freedom.POLLS)) {
      drawn.remove(Freedom.COUNTS_TICKS);
    }
    if (!drawn.contains(Freedom.RESENDS_DONE_WITH_DECISIONS)) {
      drawn.remove(Freedom.SENDS_DONE_ONLY_WITH_DECISIONS);
    }
    return new Combination(drawn);
  }

  /** The peer's source files by name. */
  Map<String, String> sources() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    try (Stream<Path> files = Files.list(PEER)) {
      for (Path file : files.toList()) {
        sources.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    // With constants javac drops the unused waits, so the host sees which handlers never wait.
    sources.put(
        "Style.java",
        Stream.of(Freedom.values())
            .map(freedom -> "  boolean " + freedom + " = " + freedoms.contains(freedom) + ";\n")
            .collect(
                Collectors.joining("", "package paxoslab.student;\n\ninterface Style {\n", "}\n")));
    if (!freedoms.contains(Freedom.POLLS)) {
      return sources;
    }
    PollingStyle style =
        freedoms.contains(Freedom.COUNTS_TICKS)
            ? PollingStyle.LOOP_COUNTS_TICKS
            : PollingStyle.LOOP_COMPARES_DEADLINES;
    return style.applyTo(sources, SolutionCompiler.STUDENT_PACKAGE);
  }
}
