package paxoslab.cli.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import paxoslab.cli.Main;

/** Runs {@code ./lab test --watch}, and acts when it prints something. Replaces System.in. */
public final class WatchingStudent {
  /** Part of the prompt that follows each round. */
  public static final String IDLE = "Watching";

  public interface Action {
    void run() throws Exception;
  }

  private record Step(String awaited, Action action) {}

  private final Queue<Step> steps = new ArrayDeque<>();
  private final PipedOutputStream keys = new PipedOutputStream();
  private final List<String> screens = new ArrayList<>();

  private final StringWriter terminal =
      new StringWriter() {
        @Override
        public void flush() {
          if (!steps.isEmpty() && toString().contains(steps.element().awaited())) {
            screens.add(toString());
            getBuffer().setLength(0);
            try {
              steps.remove().action().run();
            } catch (Exception e) {
              throw new AssertionError(e);
            }
          }
        }
      };

  /** Adds a step, which happens once this text appears. */
  public void on(String awaited, Action action) {
    steps.add(new Step(awaited, action));
  }

  /** Adds steps that type these lines, one at each prompt. */
  public void types(String... lines) {
    for (String line : lines) {
      on(IDLE, () -> type(line));
    }
  }

  public void type(String line) throws IOException {
    keys.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    keys.flush();
  }

  /** The text that was printed between the previous step and this one. */
  public String screen(int step) {
    return screens.get(step);
  }

  /** Returns the command's exit status. */
  public int watch(Path root, String... options) throws IOException {
    PrintWriter screen = new PrintWriter(terminal, true);
    Surroundings surroundings =
        new Surroundings(root, root, screen, screen, false, false, Map.of(), List.of());
    List<String> command = new ArrayList<>(List.of("test", "--watch"));
    command.addAll(List.of(options));
    InputStream before = System.in;
    System.setIn(new PipedInputStream(keys));
    try (keys) {
      return new Main(surroundings).run(Lab.trusting(command.toArray(String[]::new)));
    } finally {
      System.setIn(before);
    }
  }
}
