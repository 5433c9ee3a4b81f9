package paxoslab.child;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;

/**
 * Compiles a solution in a child JVM, so that javac can't exhaust the grader's memory or time: a
 * constant that doubles forty times fills its heap, and nested {@code finally} blocks take it
 * minutes.
 *
 * <p>Compiling runs no student code, so the same process can run the peers afterwards, which saves
 * a start. Closing the compiler ends the process, unless {@link #hosts} has taken it over.
 */
public final class ChildCompiler implements AutoCloseable {
  private static final String WHO = "the compiler";

  /** Two megabytes of legitimate sources would fill a smaller heap. */
  private static final int LEAST_HEAP_MEGABYTES = 512;

  private final Jail jail;
  private final ChildLimits peers;
  private final ChildLimits limits;
  private @Nullable ChildProcess child;

  public ChildCompiler(Jail jail, ChildLimits peers) {
    this(jail, peers, forCompiler(peers), null);
  }

  ChildCompiler(Jail jail, ChildLimits peers, ChildLimits limits, @Nullable ChildProcess child) {
    this.jail = jail;
    this.peers = peers;
    this.limits = limits;
    this.child = child;
  }

  /** A compiler in the strictest sandbox in which a child JVM starts on this machine. */
  public static ChildCompiler inBestJail(ChildLimits peers) {
    ChildLimits limits = forCompiler(peers);
    ChildProcess[] up = new ChildProcess[1];
    Jail jail =
        Jail.best(
            candidate -> {
              try {
                up[0] = start(candidate, limits);
                return Optional.empty();
              } catch (ChildStartException e) {
                return Optional.of(String.valueOf(e.getMessage()));
              }
            });
    return new ChildCompiler(jail, peers, limits, up[0]);
  }

  private static ChildLimits forCompiler(ChildLimits peers) {
    return peers.withHeap(Math.max(peers.heapMegabytes(), LEAST_HEAP_MEGABYTES));
  }

  private static ChildProcess start(Jail jail, ChildLimits limits) {
    return ChildProcess.start(WHO, jail.command(ChildJvm.command(limits)), limits);
  }

  public Jail jail() {
    return jail;
  }

  /** Compiles as {@link SolutionCompiler#compile(Sources)}, but within limits. */
  public Solution compile(Sources sources) {
    ChildProcess running = child == null ? start(jail, limits) : child;
    child = running;
    try {
      Map<String, byte[]> classes =
          running.ask(
              Frame.COMPILE,
              body -> HostCodecs.SOURCES.write(body, sources),
              Frame.COMPILED,
              ChildCompiler::read);
      return sources.onPeers(SolutionCompiler.solution(sources, classes), this::compile);
    } catch (LostChildException e) {
      throw new SolutionException(
          sources.name() + ": " + e.getMessage() + SolutionCompiler.TOO_MUCH);
    }
  }

  /**
   * Creates hosts for the solution compiled last. They reuse the compiler's process, unless its
   * heap is larger than the peers' limit.
   */
  public ChildHosts hosts(Solution solution) {
    ChildProcess running = child;
    if (running == null || !limits.equals(peers)) {
      close();
      return new ChildHosts(solution, jail, peers);
    }
    child = null;
    return new ChildHosts(solution, jail, peers, running);
  }

  @Override
  public void close() {
    if (child != null) {
      child.close();
      child = null;
    }
  }

  private static Map<String, byte[]> read(FrameReader answer) throws BrokenFrameException {
    if (!answer.bool()) {
      throw new SolutionException(answer.text());
    }
    return HostCodecs.CLASSES.read(answer);
  }
}
