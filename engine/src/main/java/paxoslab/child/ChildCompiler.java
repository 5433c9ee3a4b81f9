package paxoslab.child;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.ScopedBuild;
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
  private static final String PROCESS_NAME = "the compiler";

  /** Two megabytes of legitimate sources would fill a smaller heap. */
  private static final int MIN_HEAP_MEGABYTES = 512;

  private final Jail jail;
  private final ChildLimits peerLimits;
  private final ChildLimits compilerLimits;

  /** The compiler's process; null before it starts, and after it is closed or taken over. */
  private @Nullable ChildProcess child;

  public ChildCompiler(Jail jail, ChildLimits peerLimits) {
    this(jail, peerLimits, forCompiler(peerLimits), null);
  }

  ChildCompiler(
      Jail jail, ChildLimits peerLimits, ChildLimits compilerLimits, @Nullable ChildProcess child) {
    this.jail = jail;
    this.peerLimits = peerLimits;
    this.compilerLimits = compilerLimits;
    this.child = child;
  }

  /** A compiler in the strictest sandbox in which a child JVM starts on this machine. */
  public static ChildCompiler inBestJail(ChildLimits peerLimits) {
    ChildLimits compilerLimits = forCompiler(peerLimits);
    // Probing a sandbox starts a child in it. The one that succeeds is kept as the compiler.
    AtomicReference<ChildProcess> started = new AtomicReference<>();
    Jail jail =
        Jail.best(candidate -> {
          try {
            started.set(start(candidate, compilerLimits));
            return Optional.empty();
          } catch (ChildStartException e) {
            return Optional.of(e.reason());
          }
        });
    return new ChildCompiler(jail, peerLimits, compilerLimits, started.get());
  }

  private static ChildLimits forCompiler(ChildLimits peerLimits) {
    return peerLimits.withHeap(Math.max(peerLimits.heapMegabytes(), MIN_HEAP_MEGABYTES));
  }

  private static ChildProcess start(Jail jail, ChildLimits limits) {
    return ChildProcess.start(PROCESS_NAME, jail.command(ChildJvm.command(limits)), limits);
  }

  public Jail jail() {
    return jail;
  }

  /** Compiles as {@link SolutionCompiler#compile(Sources)}, but within limits. */
  public Solution compile(Sources sources) {
    return sources.onPeers(compileWithoutBase(sources), this::compile);
  }

  Solution compileWithoutBase(Sources sources) {
    return ScopedBuild.build(sources, this::classes);
  }

  private Map<String, byte[]> classes(Sources sources) {
    ChildProcess running = child == null ? start(jail, compilerLimits) : child;
    child = running;
    try {
      return running.request(
          Frame.COMPILE,
          body -> HostCodecs.SOURCES.write(body, sources),
          Frame.COMPILED,
          ChildCompiler::readClasses);
    } catch (LostChildException e) {
      close(); // A second attempt, with fewer files, needs a new process.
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
    if (running == null || !compilerLimits.equals(peerLimits)) {
      close();
      return new ChildHosts(solution, jail, peerLimits);
    }
    child = null;
    return new ChildHosts(solution, jail, peerLimits, running);
  }

  @Override
  public void close() {
    if (child != null) {
      child.close();
      child = null;
    }
  }

  private static Map<String, byte[]> readClasses(FrameReader reply) throws BrokenFrameException {
    if (!reply.bool()) {
      throw new SolutionException(reply.text());
    }
    return HostCodecs.CLASSES.read(reply);
  }
}
