package paxoslab.cli.common;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.Main;
import paxoslab.config.ProjectRoot;
import picocli.CommandLine;

/** The command line in a project that holds a student's part and nothing else. */
public final class Lab {
  private static final Pattern TEST_LIBRARY =
      Pattern.compile("archunit|assertj|byte-buddy|hamcrest|slf4j|testfx");

  private static final Set<String> RUN_SOLUTIONS =
      Set.of("test", "replay", "vars", "why", "explore", "run", "submit", "grade", "grade-one");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final Map<String, String> environment = new HashMap<>();
  private final Path root;
  private final WorkerCommands.Factory workers;

  public Lab(Path root) {
    this(root, WorkerCommands::new);
  }

  /** With workers of its own for {@code grade}. */
  public Lab(Path root, WorkerCommands.Factory workers) {
    this.root = root;
    this.workers = workers;
  }

  /** Sets the secret for the following commands; null for none. */
  public void setSecret(@Nullable String secret) {
    environment.compute("LAB_SECRET_SEED", (name, old) -> secret);
  }

  /** The command and its subcommands, as they explain themselves. */
  public CommandLine commandLine() {
    return main(root).commandLine();
  }

  /**
   * The exit status; what earlier commands printed is forgotten. The tests' solutions are trusted,
   * and must run on systems without a sandbox, so commands get the option for that.
   */
  public int run(String... args) {
    return runIn(root, args);
  }

  /** The same for a user in another directory than the project's. */
  public int runIn(Path directory, String... args) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return main(directory).run(trusting(args));
  }

  /** Adds the option that waives the sandbox, if the command has it. */
  public static String[] trusting(String... args) {
    List<String> words = new ArrayList<>(List.of(args));
    if (args.length > 0
        && RUN_SOLUTIONS.contains(args[0])
        && !words.contains(SandboxPolicy.OPTION)) {
      boolean hasSubcommand = args[0].equals("run") && words.indexOf("replay") == 1;
      words.add(hasSubcommand ? 2 : 1, SandboxPolicy.OPTION);
    }
    return words.toArray(String[]::new);
  }

  private Main main(Path directory) {
    Surroundings surroundings =
        new Surroundings(
            root,
            directory,
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            false,
            false,
            Map.copyOf(environment),
            classPath());
    return new Main(surroundings, workers);
  }

  /** What a bundle is made of: the command line, without what only this JVM's tests need. */
  private static List<Path> classPath() {
    Path visualizer = ProjectRoot.ofProcess().resolve("visualizer");
    return Surroundings.classPathOfProcess().stream()
        .filter(entry -> !entry.startsWith(visualizer))
        .filter(entry -> !TEST_LIBRARY.matcher(String.valueOf(entry.getFileName())).lookingAt())
        .toList();
  }

  public String out() {
    return out.toString();
  }

  public String err() {
    return err.toString();
  }

  /** A directory with these sources. */
  public Path solution(String name, Map<String, String> sources) throws IOException {
    Path directory = Files.createDirectories(root.resolve(name));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Files.writeString(directory.resolve(source.getKey()), source.getValue());
    }
    return directory;
  }
}
