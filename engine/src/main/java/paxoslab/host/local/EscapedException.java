package paxoslab.host.local;

import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.NoReplyException;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.host.node.NoHandlerException;
import paxoslab.host.node.UnfitMachineException;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;

/** Turns an exception that escaped the student's code into a fault that names the line. */
final class EscapedException {
  private static final String NOT_IMPLEMENTED = "not implemented yet";

  /** A student's exceptions may be each other's causes. */
  private static final int MOST_CAUSES = 100;

  private static final int LONGEST = 400;

  /** The end of a ClassCastException's message has a number that differs from run to run. */
  private static final Pattern LOADERS =
      Pattern.compile(" \\(\\S+ (?:and \\S+ are|is) in (?:unnamed )?module .*");

  private static final Map<Class<?>, Cause> CAUSES =
      Map.of(
          NoReplyException.class,
          Cause.NO_REPLY,
          TimeoutException.class,
          Cause.TIMEOUT,
          ConcurrentModificationException.class,
          Cause.CHANGED_IN_LOOP,
          IndexOutOfBoundsException.class,
          Cause.BAD_INDEX);

  private EscapedException() {}

  static Effect.Fault fault(Throwable thrown, String from, StudentCode code) {
    List<Location> frames = rootFrames(thrown, code);
    return fault(thrown, from, frames.isEmpty() ? null : frames.get(0), frames);
  }

  private static Effect.Fault fault(
      Throwable thrown, String from, @Nullable Location where, List<Location> frames) {
    if (causes(thrown).anyMatch(OutOfMemoryError.class::isInstance)) {
      return Effect.Fault.ofMemory(NodeLimits.fullHeapMessage(), where, frames);
    } else if (thrown instanceof StackOverflowError) {
      String text = "calls nested too deeply in " + from;
      return new Effect.Fault(HostRules.DEEP_RECURSION, text, where, frames);
    } else if (thrown instanceof UnsupportedOperationException
        && String.valueOf(message(thrown)).startsWith(NOT_IMPLEMENTED)) {
      String text = message(thrown) + unwritten(thrown, where);
      return new Effect.Fault(HostRules.NOT_IMPLEMENTED, text, where, frames);
    } else if (thrown instanceof NoHandlerException) {
      String text = String.valueOf(message(thrown));
      return new Effect.Fault(HostRules.EXCEPTION_ESCAPED, text, null, List.of(), Cause.NO_HANDLER);
    } else if (thrown instanceof Watches.NoFateException) {
      String text = String.valueOf(message(thrown));
      return new Effect.Fault(HostRules.EXCEPTION_ESCAPED, text, where, frames, Cause.NULL_STATUS);
    }
    Optional<Throwable> unfit =
        causes(thrown).filter(UnfitMachineException.class::isInstance).findFirst();
    if (unfit.isPresent()) {
      return new Effect.Fault(
          HostRules.EXCEPTION_ESCAPED,
          String.valueOf(unfit.get().getMessage()),
          null,
          List.of(),
          Cause.MACHINE_UNFIT);
    }
    String text = describe(thrown) + " escaped from " + from;
    return new Effect.Fault(HostRules.EXCEPTION_ESCAPED, text, where, frames, cause(thrown));
  }

  /** The id of the cause that the types of the exceptions tell, or null. */
  private static @Nullable Cause cause(Throwable thrown) {
    return causes(thrown)
        .flatMap(t -> CAUSES.entrySet().stream().filter(type -> type.getKey().isInstance(t)))
        .map(type -> type.getValue())
        .findFirst()
        .orElseGet(
            () -> causes(thrown).anyMatch(EscapedException::isBadRange) ? Cause.BAD_INDEX : null);
  }

  /** {@code subList} throws another type if its range ends before it begins. */
  private static boolean isBadRange(Throwable thrown) {
    return thrown.getClass() == IllegalArgumentException.class
        && Stream.of(thrown.getStackTrace())
            .limit(2)
            .anyMatch(at -> at.getMethodName().equals("subList"));
  }

  /** The student's frames of the first cause that has any: the lab's own exceptions have none. */
  private static List<Location> rootFrames(Throwable thrown, StudentCode code) {
    return causes(thrown)
        .map(t -> code.frames(t.getStackTrace()))
        .filter(frames -> !frames.isEmpty())
        .reduce((outer, inner) -> inner)
        .orElse(List.of());
  }

  private static Stream<Throwable> causes(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
  }

  static String describe(Throwable thrown) {
    Class<?> type = thrown.getClass();
    String name = (type.isAnonymousClass() ? type.getSuperclass() : type).getSimpleName();
    String message = message(thrown);
    return message == null ? name : name + " (" + message + ")";
  }

  /**
   * The message, or else the cause, on one line; null if there is neither, or the student's code
   * fails here.
   */
  private static @Nullable String message(Throwable thrown) {
    try {
      String own = thrown.getMessage();
      String text = own == null && thrown.getCause() != null ? thrown.getCause().toString() : own;
      return text == null
          ? null
          : Brief.fit(Brief.oneLine(LOADERS.matcher(text).replaceFirst("")), LONGEST);
    } catch (Throwable failure) {
      return null;
    }
  }

  /** The line; if the method is missing in a peer below the student's server, also its file. */
  private static String unwritten(Throwable thrown, @Nullable Location where) {
    if (where == null) {
      return "";
    }
    String line = where.withoutMethod().toString();
    StackTraceElement[] stack = thrown.getStackTrace();
    String missing = stack.length == 0 ? null : stack[0].getFileName();
    return missing == null || line.startsWith(missing + ":")
        ? " (" + line + ")"
        : " in " + missing + ", which " + line + " calls";
  }
}
