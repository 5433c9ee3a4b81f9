package paxoslab.reference;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The key-value state machine. Each server has one, and applies the same operations in the same
 * order.
 *
 * <p>It records each client's last operation and its result. A client runs one operation at a time,
 * so an operation with the same number is a retry, and one with a lower number is a late duplicate
 * that nobody waits for.
 */
final class StateMachine {
  private record Answer(long opId, String value) {}

  private final Map<String, String> values = new HashMap<>();

  /** The duplicate table, by client. It is replicated, because a retry may reach any server. */
  private final Map<String, Answer> answers = new HashMap<>();

  /** Executes an operation, unless it is a duplicate. */
  void apply(Op op) {
    if (!isNew(op)) {
      return;
    }
    String before = values.getOrDefault(op.key(), "");
    switch (op.kind()) {
      case GET -> {}
      case PUT -> values.put(op.key(), op.value());
      case APPEND -> values.put(op.key(), before + op.value());
    }
    answers.put(op.clientId(), new Answer(op.opId(), op.kind() == Op.Kind.GET ? before : ""));
  }

  /** True if neither this operation nor a later one of its client has taken effect. */
  boolean isNew(Op op) {
    Answer last = answers.get(op.clientId());
    return last == null || last.opId() < op.opId();
  }

  /** The result of an operation, if it is the last one that its client had executed. */
  Optional<String> answer(Op op) {
    Answer last = answers.get(op.clientId());
    return last != null && last.opId() == op.opId() ? Optional.of(last.value()) : Optional.empty();
  }
}
