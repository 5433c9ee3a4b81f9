package paxoslab.cli.run;

import static java.util.stream.Collectors.joining;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Interruption;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.host.Effect;
import paxoslab.net.Control;
import paxoslab.net.Launcher;
import paxoslab.net.Maelstrom;
import paxoslab.net.RunFolder;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "run",
    subcommands = RunReplayCommand.class,
    description = {
      "Run your store as real processes, one for each server, and talk to it with curl.",
      "Ctrl-C ends the run and checks it. The other commands are for a second terminal, while it"
          + " runs. It earns no points."
    },
    footer = {
      "",
      "Examples:",
      "  ./lab run                        three servers of your store",
      "[[  ./lab run --servers 5 --solution reference]]",
      "  ./lab run kill s2",
      "  ./lab run cut \"s0 | s1 s2\"",
      "  ./lab run restart s2 --without-memory",
      "  ./lab run --port 9000 kill s2    if several runs are active",
      "",
      "Exit status: 130 after Ctrl-C, 2 the run could not begin."
    })
public final class RunCommand extends LabCommand {
  /**
   * How long to wait for the command to finish after Ctrl-C. It exceeds the time to merge the
   * longest run.
   */
  private static final int PATIENCE_SECONDS = 300;

  private static final String SERVER = "KvServer.java";
  private static final int KEPT_RUNS = 5;
  private static final int MAX_SERVERS = 9;
  private static final int FIRST_PORT = 8_000;
  private static final int MAX_PORT = 65_536;

  @Option(
      names = "--servers",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description = "How many servers; default: 3.")
  private int count = 3;

  @Option(
      names = "--solution",
      paramLabel = "WHICH",
      description = "skeleton[[, reference]], a directory or an archive; default: skeleton.")
  private String which = "skeleton";

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The first server's port; the others use the following ones. Default: 8000. Before a COMMAND, it selects one of several active runs.")
  private @Nullable Integer port;

  @Option(
      names = {"--lab", "--part"},
      paramLabel = "LAB",
      description =
          "A or D: Paxos peers only; B: the store on top of them. Default: B once you have begun it.")
  private @Nullable String lab;

  @Option(
      names = "--maelstrom",
      description = "Run as a Maelstrom node for the lin-kv workload (handout, section 14).")
  private boolean maelstrom;

  @Override
  public Integer call() throws IOException {
    if (count > MAX_SERVERS) {
      throw new UserError("--servers " + count + ": this lab runs up to " + MAX_SERVERS);
    }
    int first = port == null ? FIRST_PORT : port;
    if (first < 0 || first > MAX_PORT - count) {
      throw new UserError("--port " + first + ": choose one from 1024 to " + (MAX_PORT - count));
    }
    Part part = lab == null ? null : Assignment.of(lab, root()).part();
    if (lab != null && part == null) {
      throw new UserError("only Paxos and its store run as real processes yet, not lab " + lab);
    }
    // These processes can be killed and started again, as the peers of part D.
    Sources sources = Assignment.of(Part.D).sources(which, root());
    boolean store = part == null ? !isStub(sources, SERVER, "put") : part == Part.B;
    requireCode(sources, store);
    if (maelstrom) {
      return serveMaelstrom(() -> compile(sources));
    }
    Solution solution = compile(sources);
    Path folder = fresh(output().resolve("run"));
    CountDownLatch over = new CountDownLatch(1);
    try (Interruption ctrlC = new Interruption(over::countDown, PATIENCE_SECONDS);
        Launcher launcher = Launcher.start(folder, solution, store, count, first, err()::println)) {
      try (Control control = Control.open(folder, launcher)) {
        out().println(welcome(launcher, store));
        over.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      try (Progress progress = progress()) {
        progress.now("checking the run");
        Trace ran = launcher.end();
        List<Finding> findings = Assignment.of(ran.header(), root()).judge(ran, true);
        Trace trace = new Trace(ran.header(), ran.choices(), ran.events(), findings);
        TraceWriter.write(RunFolder.trace(folder), trace);
        progress.clear();
        TraceReader.header(RunFolder.trace(folder)).omitted().notice().ifPresent(this::tell);
        return report(trace, RunFolder.trace(folder));
      }
    }
  }

  private Solution compile(Sources sources) {
    Solution solution = SolutionFinder.compile(sources, root());
    if (!solution.refusals().isEmpty()) {
      throw new UserError(solution.refusals().stream().map(String::valueOf).collect(joining("\n")));
    }
    return solution;
  }

  private int serveMaelstrom(Supplier<Solution> solution) throws IOException {
    Optional<Effect.Fault> fault =
        Maelstrom.serve(
            solution,
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
            out(),
            err(),
            // Without shutdown hooks: a student's may never end.
            () -> Runtime.getRuntime().halt(ExitStatus.PASSED));
    tell(
        fault
            .map(f -> f.where() == null ? f.text() : f.text() + " (" + f.where() + ")")
            .map(text -> "the server has stopped: " + text)
            .orElse("Maelstrom sent nothing; it starts this command itself (handout, section 14)"));
    return ExitStatus.FAILED;
  }

  /** True if a method is still an unimplemented stub, or its class is missing. */
  private static boolean isStub(Sources sources, String file, String method) {
    String text = sources.files().getOrDefault(file, "");
    return text.isEmpty() || text.contains("\"not implemented yet: " + method + "\"");
  }

  private static void requireCode(Sources sources, boolean store) {
    Map<String, String> needed = new LinkedHashMap<>(Map.of("PaxosPeer.java", "start"));
    if (store) {
      needed.put(SERVER, "put");
      needed.put("KvStoreClient.java", "put");
    }
    needed.forEach(
        (file, method) -> {
          if (isStub(sources, file, method)) {
            throw new UserError(
                "%s: %s is not implemented yet, so there is nothing to run; ./lab test shows where"
                        .formatted(file, method)
                    + " to begin");
          }
        });
  }

  /** Returns the folder for a new run, and deletes all but a few old ones. */
  private static Path fresh(Path runs) throws IOException {
    List<Path> before = runs(runs);
    for (Path old : before.subList(0, Math.max(0, before.size() - KEPT_RUNS + 1))) {
      if (!Control.isOpen(old)) {
        RunFolder.deleteIfUntouched(old);
      }
    }
    int last = before.isEmpty() ? 0 : number(before.get(before.size() - 1));
    return runs.resolve(String.valueOf(last + 1));
  }

  /** The folders of all runs, the latest last. */
  private static List<Path> runs(Path runs) throws IOException {
    if (!Files.isDirectory(runs)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(runs)) {
      return folders
          .filter(folder -> String.valueOf(folder.getFileName()).matches("\\d{1,9}"))
          .sorted(Comparator.comparingInt(RunCommand::number))
          .toList();
    }
  }

  private static int number(Path run) {
    return Integer.parseInt(String.valueOf(run.getFileName()));
  }

  private String welcome(Launcher launcher, boolean store) {
    StringBuilder text = new StringBuilder();
    List<String> names = launcher.names();
    for (int node = 0; node < names.size(); node++) {
      text.append("%s is up at localhost:%d\n".formatted(names.get(node), launcher.port(node)));
    }
    text.append(
        store
            ? """

            In a second terminal:

              curl -X PUT -d hello %1$s/greeting
              curl %2$s/greeting
              curl -X POST -d ", world" %1$s/greeting
              ./lab run kill %3$s

            POST appends. ./lab run --help shows more, and section 14 of the handout has three experiments.
            """
            : """

            In a second terminal:

              curl -X POST -d hello %1$s/paxos/0
              curl %2$s/paxos/0
              ./lab run kill %3$s

            POST starts instance 0, GET shows its status. ./lab run --help shows more.
            """);
    if (!store && lab == null) {
      text.append("These are Paxos peers only, because KvServer is still the stub.\n");
    }
    return text.append("Ctrl-C ends the run, and checks it.")
        .toString()
        .formatted(
            "localhost:" + launcher.port(0),
            "localhost:" + launcher.port(names.size() - 1),
            names.get(names.size() - 1));
  }

  private int report(Trace trace, Path file) {
    FindingsText verdict = new FindingsText(trace, trace.findings(), false);
    boolean broken = verdict.status() == ExitStatus.FAILED;
    String forgetful = lostStateNote(trace);
    // Lost state violates several rules; the broken promise is the most instructive.
    int at =
        trace.findings().stream()
            .filter(f -> !forgetful.isEmpty() && f.rule().equals(Rules.PROMISE_HONEST.id()))
            .findFirst()
            .or(trace::failure)
            .map(Finding::at)
            .orElse(TraceEvent.NONE);
    print(
        "\n"
            + verdict.words(palette())
            + (broken ? forgetful : "")
            + "\n  %s\n".formatted(again(which).watch(file, at)));
    return verdict.status();
  }

  static Path last(Surroundings surroundings) throws IOException {
    List<Path> runs = runs(surroundings.output().resolve("run"));
    if (runs.isEmpty()) {
      throw new UserError("no run yet; ./lab run starts one");
    }
    Path last = runs.get(runs.size() - 1);
    if (Control.isOpen(last)) {
      throw new UserError("the last run is still active; end it with Ctrl-C first");
    }
    return last;
  }

  /** A note on violations that a restart without state caused; empty if there was none. */
  private static String lostStateNote(Trace trace) {
    return trace.events().stream()
        .filter(event -> event instanceof TraceEvent.Restart restart && !restart.memory())
        .findFirst()
        .map(
            event ->
                """

                %s restarted without its state (event %d), and could not keep what it had
                promised. Paxos assumes that no server does that (handout, section 14).
                """
                    .formatted(trace.header().nodes().get(event.peer()).name(), event.id()))
        .orElse("");
  }

  // ---- for a second terminal ----

  @Command(description = "Kill a server's process.")
  int kill(@Parameters(paramLabel = "SERVER", description = "Such as s2.") String server)
      throws IOException {
    return ask("kill " + server);
  }

  @Command(description = "Cut the links between groups of servers.")
  int cut(
      @Parameters(
              paramLabel = "GROUPS",
              description = "Such as \"s0 | s1 s2\"; or s0, which cuts it off from all others.")
          String groups)
      throws IOException {
    return ask("cut " + groups);
  }

  @Command(description = "Make messages to and from a server take longer.")
  int slow(
      @Parameters(paramLabel = "SERVER", description = "Such as s1.") String server,
      @Parameters(paramLabel = "TIME", description = "Such as 200ms or 2s.") String time)
      throws IOException {
    if (!time.matches("\\d{1,5}ms|\\d{1,2}s")) {
      throw new UserError("'" + time + "' is not a duration such as 200ms or 2s");
    }
    String millis = time.endsWith("ms") ? time.replace("ms", "") : time.replace("s", "000");
    return ask("slow " + server + " " + millis);
  }

  @Command(description = "End all cuts and delays.")
  int heal() throws IOException {
    return ask("heal");
  }

  @Command(description = "Restart a server, with its state.")
  int restart(
      @Parameters(paramLabel = "SERVER", description = "Such as s2.") String server,
      @Option(names = "--without-memory", description = "Restart it with empty state.")
          boolean withoutMemory)
      throws IOException {
    return ask("restart " + server + (withoutMemory ? " --without-memory" : ""));
  }

  private int ask(String command) throws IOException {
    Map<Integer, Path> active = new TreeMap<>();
    for (Path run : runs(output().resolve("run"))) {
      if (Control.isOpen(run)) {
        active.put(Control.firstPort(run), run);
      }
    }
    if (active.isEmpty()) {
      throw new UserError("no run is active; ./lab run starts one");
    }
    Path chosen = null;
    if (port != null) {
      chosen = active.get(port);
    } else if (active.size() == 1) {
      chosen = active.values().iterator().next();
    }
    if (chosen == null) {
      String first = active.keySet().stream().map(String::valueOf).collect(joining(", "));
      throw new UserError(
          "%s; their first servers have the ports %s: choose one, as in ./lab run --port %d %s …"
              .formatted(
                  port == null
                      ? active.size() + " runs are active"
                      : "no run begins at port " + port,
                  first,
                  active.keySet().iterator().next(),
                  command.split(" ")[0]));
    }
    out().println(Control.ask(chosen, command));
    return ExitStatus.PASSED;
  }
}
