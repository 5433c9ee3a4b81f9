package paxoslab.host.local;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.guard.Guard;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.node.NodeEnv;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.bytecode.RecordMethods;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;
import paxoslab.wire.Place;

/**
 * Finds the student's own lines in stack traces.
 *
 * @param own the prefix of the classes that solve the lab
 * @param below that of the student's own Paxos or Raft below a lab's server; else the same
 * @param base the prefix of the Paxos or Raft below a server, whoever wrote it; null without one
 * @param api the prefix of the lab's own messages
 */
record StudentCode(String own, String below, @Nullable String base, String api) {
  private static final int MOST_FRAMES = 12;

  static StudentCode of(Solution solution, NodeList cast) {
    String peer = solution.peerClass();
    String own = packageOf(cast.isStore() ? solution.serverClass() : peer);
    boolean wroteBoth =
        solution.kit().hasReplicatedServers() && peer.startsWith(SolutionCompiler.STUDENT_PACKAGE);
    String base = packageOf(peer).equals(own) ? null : packageOf(peer);
    return new StudentCode(
        own, wroteBoth ? packageOf(peer) : own, base, solution.kit().apiPackage());
  }

  /** True for a request of the consensus protocol below a server. */
  boolean isOfBase(Request<?> request) {
    if (base == null) {
      return false;
    }
    return request instanceof LabRequest lab
        ? !lab.own() && !lab.body().type().startsWith(api)
        : !Messages.isOfStore(request);
  }

  /** True for the body of a task that this protocol spawns. */
  boolean isOfBase(Runnable body) {
    return base != null && body.getClass().getName().startsWith(base);
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('.') + 1);
  }

  /** The student's frames as "PaxosPeer.start, PaxosPeer.java:41", innermost first. */
  List<Location> frames(StackTraceElement[] stack) {
    List<Location> frames = new ArrayList<>();
    for (StackTraceElement frame : stack) {
      if (isAnotherTasks(frame.getClassName())) {
        break;
      }
      if (isStudents(frame) && hasSourceLine(frame) && frames.size() < MOST_FRAMES) {
        frames.add(describe(frame));
      }
    }
    return frames;
  }

  /**
   * False for the class that Java makes for a lambda, and for a record's implicit methods. Those
   * have the line -1 while the guard counts their call.
   */
  private static boolean hasSourceLine(StackTraceElement frame) {
    return frame.getFileName() != null && frame.getLineNumber() > RecordMethods.GENERATED_LINE;
  }

  /** As {@link #frames}, for a waiting task: the lab's own frames lie above the student's. */
  List<Location> framesOfWaiting(StackTraceElement[] stack) {
    int first = 0;
    while (first < stack.length && !isStudents(stack[first])) {
      first++;
    }
    return frames(Arrays.copyOfRange(stack, first, stack.length));
  }

  /**
   * True if the student's code has called its replica group, and waits in the simulator's code for
   * that.
   */
  boolean waitsInGroup(StackTraceElement[] stack) {
    return Stream.of(stack)
        .takeWhile(frame -> !isStudents(frame))
        .anyMatch(frame -> frame.getClassName().startsWith(NodeEnv.class.getPackageName()));
  }

  private boolean isStudents(StackTraceElement frame) {
    return isStudents(frame.getClassName());
  }

  boolean isStudents(String type) {
    return type.startsWith(own) || type.startsWith(below);
  }

  /** True for a class of somebody else's Paxos or Raft, whose fields a report must not show. */
  boolean isHidden(String type) {
    return base != null && type.startsWith(base) && !isStudents(type);
  }

  /** The student's innermost line on the current thread, or null. */
  @Nullable Location here() {
    return stack(1).stream().findFirst().map(StudentCode::line).orElse(null);
  }

  /** The student's frames on the current thread, innermost first. */
  List<StackTraceElement> stack(int most) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .takeWhile(f -> !isAnotherTasks(f.getClassName()))
                .filter(f -> f.getClassName().startsWith(own))
                .filter(f -> f.getLineNumber() > RecordMethods.GENERATED_LINE)
                .limit(most)
                .map(StackWalker.StackFrame::toStackTraceElement)
                .toList());
  }

  /** True if the code that calls the guard on the current thread is the student's. */
  boolean isInnermost() {
    return callerOfGuard().isPresent();
  }

  /** The code that calls the guard on the current thread; empty unless it is the student's. */
  Optional<StackTraceElement> callerOfGuard() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .dropWhile(f -> !f.getClassName().equals(Guard.class.getName()))
                .skip(1)
                .findFirst())
        .map(StackWalker.StackFrame::toStackTraceElement)
        .filter(this::isStudents);
  }

  /** True if a static initializer of the student's runs on the current thread. */
  boolean isInitializing() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .takeWhile(f -> !isAnotherTasks(f.getClassName()))
                .anyMatch(
                    f -> f.getMethodName().equals("<clinit>") && f.getClassName().startsWith(own)));
  }

  /** "PaxosPeer.java:41". */
  static Location line(StackTraceElement frame) {
    return new Place(String.valueOf(frame.getFileName()), frame.getLineNumber());
  }

  /**
   * True if the frames below belong to a waiting task: a task that can't wait may run on its stack.
   */
  private static boolean isAnotherTasks(String frameClass) {
    return frameClass.equals(Stage.class.getName());
  }

  /**
   * "PaxosPeer.start, PaxosPeer.java:41". An anonymous class goes by the class around it: the
   * number that the compiler gives it is nowhere in the source.
   */
  static Location describe(StackTraceElement frame) {
    String type = frame.getClassName();
    type = type.substring(type.lastIndexOf('.') + 1);
    type = type.replaceAll("\\$\\d+(?=\\$|$)", "").replaceAll("\\$\\d+", ".");
    return new Location.InMethod(
        method(type.replace('$', '.'), frame.getMethodName()), line(frame));
  }

  /**
   * The method in the source: {@code lambda$start$0} stands in {@code start}. Eclipse's compiler
   * calls it {@code lambda$0}, and doesn't tell where it stands.
   */
  private static String method(String type, String name) {
    String enclosing = name.replaceFirst("^lambda\\$(.+)\\$\\d+$", "$1");
    return switch (enclosing) {
      case "<init>", "new" -> "the constructor of " + type;
      case "<clinit>", "static" -> "the static initializer of " + type;
      default -> type + "." + enclosing;
    };
  }
}
