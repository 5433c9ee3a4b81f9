package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.child.BrokenFrameException;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.SandboxOption;
import paxoslab.cli.common.UserError;
import paxoslab.net.RunFolder;
import paxoslab.net.TurnReplay;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Node;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./lab run replay}. It feeds one server the inputs that {@code ./lab run}
 * recorded, and checks that the server behaves the same.
 */
@Command(name = "replay", description = "Replay one server of a run exactly, without the others.")
final class RunReplayCommand extends LabCommand {
  @Parameters(index = "0", paramLabel = "SERVER", description = "Such as s1.")
  private String server = "";

  @Parameters(
      index = "1",
      paramLabel = "RUN",
      arity = "0..1",
      description = "The run's folder or trace, such as target/lab/run/3; default: the last one.")
  private @Nullable Path run;

  @Mixin private SandboxOption sandbox = new SandboxOption();

  @Override
  public Integer call() throws IOException {
    Path folderOrTrace = run == null ? new ClusterRunFolders(output()).latest() : file(run);
    Path file = Files.isDirectory(folderOrTrace) ? RunFolder.trace(folderOrTrace) : folderOrTrace;
    Trace trace = TraceReader.read(file).trace();
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null || !Files.exists(RunFolder.solution(folder))) {
      throw new UserError(file + ": the files that ./lab run wrote beside it are missing");
    }
    List<String> names =
        trace.header().nodes().stream().filter(Node::isPeer).map(Node::name).toList();
    int node = names.indexOf(server);
    if (node < 0) {
      throw new UserError("no server %s; there are %s".formatted(server, String.join(", ", names)));
    }
    // The folder holds the classes that ran.
    sandbox.policy(root()).requireTrusted(folder.toString(), /* base= */ null, "this replay");
    if (DebuggedReplay.isRequested(spec)) {
      List<Finding> serverFindings =
          trace.findings().stream().filter(f -> f.peer() == node).toList();
      Trace findingsOnly = new Trace(trace.header(), List.of(), List.of(), serverFindings);
      List<String> arguments = new ArrayList<>(List.of("run", "replay", server, file.toString()));
      arguments.addAll(sandbox.arguments());
      return new DebuggedReplay(surroundings(), findingsOnly, server, /* stop= */ null)
          .run(arguments);
    }
    TurnReplay.Outcome outcome;
    try {
      outcome = TurnReplay.replayAll(folder, node);
    } catch (BrokenFrameException _) {
      throw new UserError(
          "the steps in %s can't be read; %s still shows the trace, and a new run can be replayed"
              .formatted(
                  folder,
                  rerunCommands("skeleton").watch(surroundings().named(file), TraceEvent.NONE)));
    }
    if (outcome.turns() == 0) {
      throw new UserError(
          folder + " holds no step of " + server + ", so there is nothing to replay");
    }
    String template =
        outcome.identical()
            ? "%s replayed with the code of that run: %,d steps, each with the same effects"
            : "%s behaved differently in step %,d, so its code isn't deterministic";
    out().println(String.format(Locale.ROOT, template, server, outcome.turns()));
    return outcome.identical() ? ExitStatus.PASSED : ExitStatus.FAILED;
  }
}
