package paxoslab.cli.run;

import static java.util.stream.Collectors.joining;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Interruption;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.LabNames;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.UserError;
import paxoslab.cli.run.ClusterRunText.Servers;
import paxoslab.host.Effect;
import paxoslab.net.ClusterLauncher;
import paxoslab.net.ControlSocket;
import paxoslab.net.MaelstromNode;
import paxoslab.net.RunFolder;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./lab run}, which runs a solution as real processes instead of in the
 * simulator. It runs either the key-value store or only the Paxos peers below it.
 *
 * <p>The command starts one process for each server, and waits for Ctrl-C. It then merges the
 * servers' recordings into one trace, checks the invariants on it, and prints the verdict.
 *
 * <p>Meanwhile, the user can inject faults from a second terminal with subcommands such as {@code
 * kill} and {@code cut}. They find the active run by its folder, and reach it through {@link
 * ControlSocket}.
 *
 * <p>Help text in {@code [[double brackets]]} is shown only to staff.
 */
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
  private static final int MAX_SHUTDOWN_SECONDS = 300;

  private static final String STORE_SERVER_FILE = "KvServer.java";
  private static final int MAX_SERVERS = 9;
  private static final int DEFAULT_FIRST_PORT = 8_000;
  private static final int PORT_COUNT = 65_536;

  @Option(
      names = "--servers",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description = "How many servers; default: 3.")
  private int serverCount = 3;

  @Option(
      names = "--solution",
      paramLabel = "WHICH",
      description = "skeleton[[, reference]], a directory or an archive; default: skeleton.")
  private String solutionName = "skeleton";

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
      description =
          "Run as a Maelstrom node: give Maelstrom's lin-kv workload, as --bin, a script that runs this command."
              + " A write is an append, and a compare-and-set an append and a get. Leave out --nemesis kill: it"
              + " restarts nodes without their memory, which part B doesn't survive.")
  private boolean maelstrom;

  @Mixin private SandboxOption sandbox = new SandboxOption();

  @Override
  public Integer call() throws IOException {
    if (serverCount > MAX_SERVERS) {
      throw new UserError("--servers " + serverCount + ": this command runs up to " + MAX_SERVERS);
    }
    int firstPort = port == null ? DEFAULT_FIRST_PORT : port;
    if (firstPort < 0 || firstPort > PORT_COUNT - serverCount) {
      throw new UserError(
          "--port " + firstPort + ": choose one from 1024 to " + (PORT_COUNT - serverCount));
    }
    if (lab != null
        && Assignment.of(LabNames.canonical(lab, root()), root()) instanceof LabAssignment) {
      throw new UserError("only Paxos and its store run as real processes yet, not lab " + lab);
    }
    // Servers can be restarted, so "reference" means the variant with crash recovery (part D).
    Sources sources = Part.D.sources(solutionName, root());
    sandbox.policy(root()).requireTrusted(solutionName, /* base= */ null, "a real process");
    Servers servers = chooseServers(sources);
    boolean withStore = servers == Servers.STORE;
    requireImplemented(sources, withStore);
    Sources needed =
        sources.scopedTo(SourceScope.of(withStore || maelstrom, /* usesOwnBase= */ true));
    if (maelstrom) {
      return serveMaelstrom(() -> compile(needed));
    }
    return runUntilInterrupted(compile(needed), servers, firstPort);
  }

  private Servers chooseServers(Sources sources) {
    if (lab != null) {
      return Assignment.of(LabNames.canonical(lab, root()), root()).hasClients()
          ? Servers.STORE
          : Servers.PEERS;
    }
    return isStub(sources, STORE_SERVER_FILE, "put")
        ? Servers.PEERS_BECAUSE_OF_STUB
        : Servers.STORE;
  }

  private int runUntilInterrupted(Solution solution, Servers servers, int firstPort)
      throws IOException {
    Path folder = new ClusterRunFolders(output()).prepareNext();
    CountDownLatch interrupted = new CountDownLatch(1);
    try (Interruption ctrlC = new Interruption(interrupted::countDown, MAX_SHUTDOWN_SECONDS);
        ClusterLauncher launcher =
            ClusterLauncher.start(
                folder,
                solution,
                servers == Servers.STORE,
                serverCount,
                firstPort,
                err()::println)) {
      try (ControlSocket control = ControlSocket.open(folder, launcher)) {
        out().println(ClusterRunText.welcome(launcher, servers));
        interrupted.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return stopAndCheck(launcher, RunFolder.trace(folder));
    }
  }

  /** Stops the servers, checks and saves their trace, and returns the exit status. */
  private int stopAndCheck(ClusterLauncher launcher, Path traceFile) throws IOException {
    try (Progress progress = progress()) {
      progress.now("checking the run");
      Trace recorded = launcher.end();
      List<Finding> findings = Assignment.of(recorded.header(), root()).checkCompleteRun(recorded);
      Trace checked = new Trace(recorded.header(), recorded.choices(), recorded.events(), findings);
      TraceWriter.write(traceFile, checked);
      progress.clear();
      // Tell the user if the file holds only part of a long run.
      TraceReader.header(traceFile).omitted().notice().ifPresent(this::printNotice);
      FindingsText verdict = new FindingsText(checked, checked.findings(), /* truncated= */ false);
      print(
          ClusterRunText.verdict(
              verdict, checked, traceFile, palette(), rerunCommands(solutionName)));
      return verdict.status();
    }
  }

  /** Compiles a solution, and rejects it if it uses forbidden code. */
  private Solution compile(Sources sources) {
    Solution solution = SolutionFinder.compile(sources, root());
    if (!solution.refusals().isEmpty()) {
      throw new UserError(solution.refusals().stream().map(String::valueOf).collect(joining("\n")));
    }
    return solution;
  }

  /**
   * Runs one server as a node of Jepsen's Maelstrom, over standard input and output. It returns
   * only on failure.
   */
  private int serveMaelstrom(Supplier<Solution> solution) throws IOException {
    Optional<Effect.Fault> fault =
        MaelstromNode.serve(
            solution,
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
            out(),
            err(),
            // Exit without shutdown hooks, because a student's hook might never end.
            () -> Runtime.getRuntime().halt(ExitStatus.PASSED));
    printNotice(
        fault
            .map(failure ->
                failure.where() == null
                    ? failure.text()
                    : failure.text() + " (" + failure.where() + ")")
            .map(text -> "the server has stopped: " + text)
            .orElse("Maelstrom sent nothing; it starts this command itself (see --help)"));
    return ExitStatus.FAILED;
  }

  /** True if a method is still an unimplemented stub, or its class is missing. */
  private static boolean isStub(Sources sources, String file, String method) {
    String text = sources.files().getOrDefault(file, "");
    return text.isEmpty() || text.contains("\"not implemented yet: " + method + "\"");
  }

  private static void requireImplemented(Sources sources, boolean withStore) {
    Map<String, String> methodByFile = new LinkedHashMap<>(Map.of("PaxosPeer.java", "start"));
    if (withStore) {
      methodByFile.put(STORE_SERVER_FILE, "put");
      methodByFile.put("KvStoreClient.java", "put");
    }
    methodByFile.forEach((file, method) -> {
      if (isStub(sources, file, method)) {
        throw new UserError(
            "%s: %s is not implemented yet, so there is nothing to run; ./lab test shows where"
                    .formatted(file, method)
                + " to begin");
      }
    });
  }

  // The following subcommands inject faults into a run that is active in another terminal.

  @Command(description = "Kill a server's process.")
  int kill(@Parameters(paramLabel = "SERVER", description = "Such as s2.") String server)
      throws IOException {
    return sendToActiveRun("kill " + server);
  }

  @Command(description = "Cut the links between groups of servers.")
  int cut(
      @Parameters(
              paramLabel = "GROUPS",
              description = "Such as \"s0 | s1 s2\"; or s0, which cuts it off from all others.")
          String groups)
      throws IOException {
    return sendToActiveRun("cut " + groups);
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
    return sendToActiveRun("slow " + server + " " + millis);
  }

  @Command(description = "End all cuts and delays.")
  int heal() throws IOException {
    return sendToActiveRun("heal");
  }

  @Command(description = "Restart a server, with its state.")
  int restart(
      @Parameters(paramLabel = "SERVER", description = "Such as s2.") String server,
      @Option(names = "--without-memory", description = "Restart it with empty state.")
          boolean withoutMemory)
      throws IOException {
    return sendToActiveRun("restart " + server + (withoutMemory ? " --without-memory" : ""));
  }

  /**
   * Sends a command to the only active run, or to the one that {@code --port} selects, and prints
   * the reply.
   */
  private int sendToActiveRun(String command) throws IOException {
    Map<Integer, Path> active = new ClusterRunFolders(output()).activeByFirstPort();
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
      String ports = active.keySet().stream().map(String::valueOf).collect(joining(", "));
      String problem =
          port == null ? active.size() + " runs are active" : "no run begins at port " + port;
      throw new UserError(
          "%s; their first servers have the ports %s: choose one, as in ./lab run --port %d %s …"
              .formatted(problem, ports, active.keySet().iterator().next(), command.split(" ")[0]));
    }
    out().println(ControlSocket.sendCommand(chosen, command));
    return ExitStatus.PASSED;
  }
}
