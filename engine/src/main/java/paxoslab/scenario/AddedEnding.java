package paxoslab.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The last steps of a built-in test, if a release added them. An older trace must stop before them,
 * also when it is replayed with other code or a what-if, where its events no longer show its end. A
 * mark in the test would only distract students, so the endings are listed in a resource.
 *
 * @param name traces that have these steps record the choice {@code added/NAME}
 * @param method the name of the method that takes the first of these steps
 */
public record AddedEnding(String name, String method) {
  /** Ends a test normally, at the point where the replayed trace's version of it ended. */
  public static final class ReachedException extends RuntimeException {
    ReachedException() {
      super("the recorded test ended here", null, false, false);
    }
  }

  /** By lab and id, such as {@code raft T12}. */
  static final Map<String, AddedEnding> ALL = read();

  /** The ending of a test, if it has one; {@code lab} is empty for all parts of Paxos. */
  public static Optional<AddedEnding> of(String lab, String testId) {
    return Optional.ofNullable(ALL.get((lab.isEmpty() ? "paxos" : lab) + " " + testId));
  }

  /** True if the test has called {@link #method}, and it hasn't returned. */
  boolean isRunning() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .takeWhile(frame -> !frame.getClassName().endsWith(".LessonInvocation"))
                    .anyMatch(frame -> frame.getMethodName().equals(method)));
  }

  private static Map<String, AddedEnding> read() {
    Map<String, AddedEnding> endings = new LinkedHashMap<>();
    try (InputStream in =
        Objects.requireNonNull(AddedEnding.class.getResourceAsStream("added-endings.txt"))) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (!line.startsWith("#")) {
          String[] columns = line.split(" +");
          endings.put(columns[0] + " " + columns[1], new AddedEnding(columns[2], columns[3]));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return endings;
  }
}
