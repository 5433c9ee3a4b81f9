package paxoslab.history;

import java.util.ArrayList;
import java.util.List;

/**
 * The input of a linearization search: the operations that must be put in order.
 *
 * @param model their sequential specification
 * @param required operations that took effect once, between invocation and completion
 * @param optional writes that took effect once after their invocation, or never; without answers
 * @param free writes that may have taken effect at any time and any number of times; so operations
 *     that can't be put in order with them can't be without them either
 * @param precedences pairs that must keep their order although they overlap
 */
record LinearizationProblem(
    Model model,
    List<Call> required,
    List<Call> optional,
    List<Call> free,
    List<Precedence> precedences) {

  /** Two operations on one key: the later one is invoked when the earlier one is completed. */
  record Precedence(Call earlier, Call later) {}

  LinearizationProblem(Model model, List<Call> required, List<Call> optional, List<Call> free) {
    this(model, required, optional, free, List.of());
  }

  /** All operations, as they were recorded. */
  static LinearizationProblem whole(Model model, List<Call> calls) {
    List<Call> required = new ArrayList<>(calls.size());
    List<Call> optional = new ArrayList<>();
    for (Call call : calls) {
      (call.operation().isPending() ? optional : required).add(call);
    }
    return new LinearizationProblem(model, required, optional, List.of());
  }

  /** The operations known when {@code last} completed, with or without {@code last} itself. */
  static LinearizationProblem until(Call last, boolean included, List<Call> calls) {
    List<Call> required = new ArrayList<>();
    List<Call> optional = new ArrayList<>();
    long now = last.operation().end();
    for (Call call : calls) {
      if (call.isOverBefore(last) || (included && call.index() == last.index())) {
        required.add(call);
      } else if (!call.isRead() && call.operation().begin() <= now) {
        optional.add(call.withoutResult());
      }
    }
    return new LinearizationProblem(last.model(), required, optional, List.of());
  }

  /** The same problem with one more pair that must keep its order. */
  LinearizationProblem with(Precedence precedence) {
    List<Precedence> all = new ArrayList<>(precedences);
    all.add(precedence);
    return new LinearizationProblem(model, required, optional, free, all);
  }
}
