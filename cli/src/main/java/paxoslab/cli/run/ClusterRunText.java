package paxoslab.cli.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import paxoslab.cli.common.ExitStatus;
import paxoslab.net.ClusterLauncher;
import paxoslab.report.Palette;
import paxoslab.report.RunAgain;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** What {@code ./lab run} prints when the servers are up, and after it has checked their run. */
final class ClusterRunText {
  /** What the processes run. */
  enum Servers {
    STORE,
    PEERS,
    /** Only peers, because the user named no part and hasn't begun the store. */
    PEERS_BECAUSE_OF_STUB
  }

  private ClusterRunText() {}

  /** Says where the servers are, and what to try. */
  static String welcome(ClusterLauncher launcher, Servers servers) {
    StringBuilder text = new StringBuilder();
    List<String> names = launcher.names();
    for (int node = 0; node < names.size(); node++) {
      text.append("%s is up at localhost:%d\n".formatted(names.get(node), launcher.httpPort(node)));
    }
    text.append(
        servers == Servers.STORE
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
    if (servers == Servers.PEERS_BECAUSE_OF_STUB) {
      text.append("These are Paxos peers only, because KvServer is still the stub.\n");
    }
    return text.append("Ctrl-C ends the run, and checks it.")
        .toString()
        .formatted(
            "localhost:" + launcher.httpPort(0),
            "localhost:" + launcher.httpPort(names.size() - 1),
            names.getLast());
  }

  /** The verdict on a run, and the command that shows its most instructive event. */
  static String verdict(
      FindingsText findings, Trace trace, Path traceFile, Palette palette, RunAgain rerunCommands) {
    Optional<TraceEvent> restartWithoutState =
        trace.events().stream()
            .filter(event -> event instanceof TraceEvent.Restart restart && !restart.memory())
            .findFirst();
    // Lost state violates several rules; the broken promise is the most instructive.
    Optional<Finding> preferred =
        restartWithoutState.isPresent() ? firstBrokenPromise(trace) : Optional.empty();
    int eventToShow = preferred.or(trace::failure).map(Finding::at).orElse(TraceEvent.NONE);

    String text = "\n" + findings.text(palette);
    if (findings.status() == ExitStatus.FAILED && restartWithoutState.isPresent()) {
      text += lostStateNote(trace, restartWithoutState.get());
    }
    return text
        + "\n  %s\n".formatted(rerunCommands.watch(rerunCommands.name(traceFile), eventToShow));
  }

  private static Optional<Finding> firstBrokenPromise(Trace trace) {
    return trace.findings().stream()
        .filter(finding -> finding.violates(Rules.PROMISE_HONEST))
        .findFirst();
  }

  private static String lostStateNote(Trace trace, TraceEvent restart) {
    return """

    %s restarted without its state (event %d), and could not keep what it had
    promised. Paxos assumes that no server does that (handout, section 14).
    """
        .formatted(trace.header().nodes().get(restart.peer()).name(), restart.id());
  }
}
