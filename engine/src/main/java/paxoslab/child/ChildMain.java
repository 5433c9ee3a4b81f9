package paxoslab.child;

import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.ThreadRefusedException;
import paxoslab.host.local.LocalHosts;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;
import paxoslab.solution.bytecode.CodePlaces;

/**
 * The program in the child JVM: runs peers, or compiles, as its parent's frames request. Started by
 * {@link ChildHosts} and {@link ChildCompiler}, not by people.
 */
public final class ChildMain {
  // Exit statuses, which the parent turns into error messages.
  static final int OUT_OF_MEMORY = 77;
  static final int INTERNAL_ERROR = 78;
  static final int THREAD_REFUSED = 79;

  private ChildMain() {}

  /** Serves requests until the parent closes the pipe. The argument is a frame's maximum length. */
  public static void main(String[] arguments) {
    int status = 0;
    try {
      // Hide the pipes before any student class is loaded.
      ChildChannel channel = new ChildChannel(Integer.parseInt(arguments[0]));
      // Load the libraries now, so that an unreadable one fails the start and not a student's test.
      CodePlaces.LIBRARIES.forEach(Objects::requireNonNull);
      CarrierPool.startScheduler();
      channel.sendHello();
      serve(channel);
    } catch (EOFException _) {
      status = 0;
    } catch (Throwable t) {
      status = exitStatus(t);
    }
    // Without shutdown hooks: a student's hook may never end.
    Runtime.getRuntime().halt(status);
  }

  private static int exitStatus(Throwable thrown) {
    for (Throwable t = thrown; t != null; t = t.getCause()) {
      if (t instanceof OutOfMemoryError) {
        return ThreadRefusedException.isRefusal(t) ? THREAD_REFUSED : OUT_OF_MEMORY;
      }
    }
    return INTERNAL_ERROR;
  }

  private static void serve(ChildChannel channel) throws IOException {
    CarrierPool pool = new CarrierPool();
    HostFactory factory = null;
    while (true) {
      FrameReader frame = channel.read();
      if (frame.kind == Frame.LOAD) {
        factory = new LocalHosts(HostCodecs.SOLUTION.read(frame));
        channel.sendDone(frame.token);
      } else if (frame.kind == Frame.OPEN && factory != null) {
        ClassCopy copy = frame.bool() ? ClassCopy.OTHER : ClassCopy.ANY;
        NodeList nodes = new NodeList(frame.list(FrameReader::text), frame.list(FrameReader::text));
        List<Long> seeds = frame.list(FrameReader::i64);
        new ChildRun(channel, pool, factory, nodes, seeds, copy).serve(frame.token);
      } else if (frame.kind == Frame.RECORD) {
        channel.sendTape(frame.token, ChildRecorder.serve(frame, pool));
      } else if (frame.kind == Frame.COMPILE) {
        compile(frame, channel);
        // Release javac's tens of megabytes before this process runs peers.
        System.gc();
      } else {
        throw new BrokenFrameException("a frame of unexpected kind " + frame.kind);
      }
    }
  }

  private static void compile(FrameReader frame, ChildChannel channel) throws IOException {
    Sources sources = HostCodecs.SOURCES.read(frame);
    try {
      channel.sendClasses(frame.token, SolutionCompiler.classes(sources));
    } catch (SolutionException e) {
      channel.sendCompileError(frame.token, String.valueOf(e.getMessage()));
    }
  }
}
