package paxoslab.lab;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.HostRules;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Handles an exception thrown by an invariant. It is a bug in the lab, unless a null in the
 * solution's message or record caused it.
 */
record FailedLaw(Law law, RuntimeException thrown) {
  /** Returns the exception that reports a bug in the lab. */
  SolutionException asLabBug() {
    return new SolutionException(
        "the lab's invariant %s ended with %s (%s); tell your staff"
            .formatted(law.rule().id(), thrown, line()));
  }

  /** The first line of the stack trace that is in the lab's own code. */
  private String line() {
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> !frame.getClassName().matches("(java|jdk|paxoslab)\\..*"))
        .findFirst()
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("in no file of the lab");
  }

  /** Returns the violation for a null in a request or its reply, as {@link #nullInRecord} does. */
  Finding nullInMessage(TraceEvent.Send send, TraceEvent.@Nullable Reply reply, NodeStates nodes) {
    if (reply != null && reply.msg() instanceof LabReply labReply && hasNull(labReply.body())) {
      return nullInRecord(labReply.body(), reply, nodes);
    } else if (send.msg() instanceof LabRequest request) {
      return nullInRecord(request.body(), send, nodes);
    }
    throw asLabBug();
  }

  /**
   * Returns the violation for a null in a record that a node sent or wrote in the event {@code
   * source}.
   *
   * @throws SolutionException if no null from the student's code can have caused the exception
   */
  Finding nullInRecord(Value value, TraceEvent source, NodeStates nodes) {
    if (!(thrown instanceof NullPointerException)
        || !(value instanceof Value.Struct record)
        || !hasNull(record)
        || nodes.isScripted(source.peer())) {
      throw asLabBug();
    }
    String text =
        "%s %s %s with null in %s."
            .formatted(
                nodes.name(source.peer()),
                source instanceof TraceEvent.Disk ? "wrote" : "sent",
                Value.shortType(record.type()),
                nullPaths("", record).distinct().collect(joining(" and ")));
    return Finding.of(HostRules.UNSENDABLE_VALUE, text)
        .at(source.id(), source.peer())
        .by(HostRules.UNSENDABLE_VALUE.asks("Where does {p} get that null from?"))
        .shownBy(List.of(source.id()), source.at());
  }

  private static boolean hasNull(Value value) {
    return nullPaths("", value).findAny().isPresent();
  }

  /** The paths of the null fields in a value, such as {@code entries.word}. */
  private static Stream<String> nullPaths(String path, Value value) {
    if (value instanceof Value.Struct struct) {
      String prefix = path.isEmpty() ? "" : path + ".";
      return struct.fields().stream()
          .flatMap(field -> nullPaths(prefix + field.name(), field.value()));
    } else if (value instanceof Value.Sequence list) {
      return list.items().stream().flatMap(item -> nullPaths(path, item));
    }
    return value instanceof Value.Nil ? Stream.of(path) : Stream.empty();
  }
}
