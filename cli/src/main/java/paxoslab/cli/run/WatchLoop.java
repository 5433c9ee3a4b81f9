package paxoslab.cli.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.lab.Labs;
import paxoslab.report.WhyFile;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.SolutionFinder;

/** Repeats a round of tests after each save, and explains problems on request. */
final class WatchLoop {
  /** Shown below the first failure. */
  static final String WHILE_RUNNING = "The other tests are running. 1, Enter: stop, and explain.\n";

  private static final String CLEAR_SCREEN = "\033[H\033[2J";
  private static final String PROMPT = "Watching for saves.";
  private static final String KEYS = " Enter: run again.%s q, Enter: quit.";
  private static final String EXPLAIN = " 1, Enter: ./lab why 1.";

  interface Round {
    /** Reports its own errors, unless no edit can correct them. */
    void run(BooleanSupplier cancelled) throws Exception;
  }

  private final RootCommand lab;
  private final Surroundings surroundings;
  private final SourceWatcher sources;
  private final BufferedReader keyboard;

  WatchLoop(RootCommand lab, String solution, InputStream keyboard) {
    this.lab = lab;
    this.surroundings = lab.surroundings();
    this.sources = new SourceWatcher(places(solution, surroundings.root()));
    this.keyboard = new BufferedReader(new InputStreamReader(keyboard, Charset.defaultCharset()));
  }

  private static List<Path> places(String solution, Path root) {
    List<Path> places =
        new ArrayList<>(List.of(root.resolve(OwnLessons.SOURCES), Labs.courseFile(root)));
    switch (solution) {
      case "skeleton" -> places.add(root.resolve(SolutionFinder.SKELETON_SOURCES));
      case "reference", SolutionFinder.DURABLE -> {
        places.add(root.resolve("reference-solution/src"));
        Labs.names(root).forEach(one -> places.add(root.resolve("labs/" + one + "/reference")));
      }
      default -> {
        if (!Files.exists(Path.of(solution))) {
          throw new UserError(solution + ": no such file or directory to watch");
        }
        places.add(Path.of(solution));
      }
    }
    return places;
  }

  /** Runs rounds until the user quits. */
  void run(Round round) throws Exception {
    do {
      sources.settle();
      clearScreen(surroundings);
      round.run(this::isInterrupted);
    } while (awaitNextRound());
  }

  /** Does nothing in a pipe or a plain terminal. */
  static void clearScreen(Surroundings surroundings) {
    if (surroundings.palette().coloured()) {
      surroundings.out().print(CLEAR_SCREEN);
      surroundings.out().flush();
    }
  }

  /** Returns false if the user quits. */
  private boolean awaitNextRound() throws IOException, InterruptedException {
    while (true) {
      if (!isInterrupted()) {
        System.gc(); // Unloads the round's classes now, and not during the next one.
        String keys =
            KEYS.formatted(WhyFile.in(surroundings.output()).hasMistakes() ? EXPLAIN : "");
        String prompt = surroundings.outTerminal() ? PROMPT + keys : PROMPT;
        surroundings.out().println(surroundings.palette().faint(prompt));
      }
      while (!isInterrupted()) {
        Thread.sleep(SourceWatcher.POLL_MILLIS);
      }
      String line = hasTyped() ? Objects.requireNonNullElse(keyboard.readLine(), "").strip() : "";
      if (line.isEmpty() || line.equalsIgnoreCase("q")) {
        return line.isEmpty();
      }
      // A command that the report offers may be typed in full.
      String arguments = line.replaceFirst("^(\\S*lab\\s+)?why\\b", "");
      lab.run(("why " + arguments.strip()).split("\\s+"));
    }
  }

  private boolean isInterrupted() {
    return sources.hasChanged() || hasTyped();
  }

  private boolean hasTyped() {
    try {
      return keyboard.ready();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
