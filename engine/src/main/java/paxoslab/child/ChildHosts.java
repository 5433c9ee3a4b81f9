package paxoslab.child;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import paxoslab.host.ClassCopy;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.solution.Solution;

/**
 * Creates hosts whose peers run in a child JVM. One child serves all tests, because starting it
 * costs more than most tests; a lost child is replaced. Close this factory to end the child.
 *
 * <p>Not thread-safe. A violation of {@link #RULE} reports that the child was lost, and why.
 */
public final class ChildHosts implements HostFactory {
  /** The rule that a solution violates if it ends, blocks or takes over the child. */
  public static final RuleEntry RULE = HostRules.PEER_PROCESS;

  private static final String PROCESS_NAME = "the peers' process";

  private final Solution solution;
  private final Jail jail;
  private final ChildLimits limits;
  private final Thread shutdownHook = new Thread(this::endChild, "paxoslab-child-killer");
  private volatile @Nullable ChildProcess child;

  /** The variant of the solution whose classes the child has loaded. */
  private @Nullable Solution loaded;

  private int startedChildren;
  private long endedCpuNanos;

  /** Creates the factory for one solution, without starting a child yet. */
  public ChildHosts(Solution solution, Jail jail, ChildLimits limits) {
    this(solution, jail, limits, null);
  }

  /** Reuses a running child that has this jail and these limits, and has hosted no peers yet. */
  ChildHosts(
      Solution solution, Jail jail, ChildLimits limits, @Nullable ChildProcess runningChild) {
    this.solution = solution;
    this.jail = jail;
    this.limits = limits;
    this.child = runningChild;
    // Stopping this JVM must not leave a student's endless loop running.
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    if (runningChild != null) {
      runningChild.rename(PROCESS_NAME);
      tryToLoad(runningChild, solution);
    }
  }

  /** False, because all peers run in one process, where hostile ones may share memory. */
  @Override
  public boolean keepsPeersApart() {
    return false;
  }

  @Override
  public List<Host> hosts(Stage stage, NodeList nodes, List<Long> seeds, ClassCopy copy) {
    ChildProcess running = child;
    if (running == null || running.isLost()) {
      endChild();
      running = ChildProcess.start(PROCESS_NAME, jail.command(ChildJvm.command(limits)), limits);
      child = running;
      startedChildren++;
      loaded = null;
    }
    Solution variant = copy.variantOf(solution);
    if (variant != loaded) {
      tryToLoad(running, variant);
    }
    try {
      running.openRun(body ->
          body.bool(copy == ClassCopy.OTHER)
              .list(nodes.names(), FrameWriter::text)
              .list(nodes.clients(), FrameWriter::text)
              .list(seeds, FrameWriter::i64));
    } catch (LostChildException _) {
      // The first stimulus finds the child lost, and reports the reason.
    }
    Queue<List<Effect>> turnsAhead = new ArrayDeque<>();
    List<Host> hosts = new ArrayList<>();
    for (int node = 0; node < nodes.size(); node++) {
      hosts.add(new ChildHost(running, node, nodes, stage.work(), turnsAhead));
    }
    return hosts;
  }

  Jail jail() {
    return jail;
  }

  public int startedChildren() {
    return startedChildren;
  }

  /** The total CPU time, in seconds, of the children that this factory has ended. */
  public double cpuSeconds() {
    return endedCpuNanos / 1e9;
  }

  private void tryToLoad(ChildProcess running, Solution variant) {
    loaded = variant;
    try {
      running.command(Frame.LOAD, body -> HostCodecs.SOLUTION.write(body, variant));
    } catch (LostChildException _) {
      // The first stimulus finds the child lost, and reports the reason.
    }
  }

  private void endChild() {
    ChildProcess running = child;
    if (running != null) {
      endedCpuNanos += running.cpuNanos();
      running.close();
      child = null;
    }
  }

  @Override
  public void close() {
    endChild();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException _) {
      // Then the hook has run, or will.
    }
  }
}
