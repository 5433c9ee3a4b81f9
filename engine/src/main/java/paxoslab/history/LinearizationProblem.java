package paxoslab.history;

import java.util.ArrayList;
import java.util.List;

/**
 * The input of a linearization search: the operations that must be put in order.
 *
 * @param model their sequential specification
 * @param required operations that took effect once, between invocation and completion
 * @param optional writes that took effect once after their invocation, or never; they have no
 *     results
 * @param free writes that may have taken effect at any time and any number of times. They replace
 *     the writes that a {@link SubHistory} leaves out
 * @param precedences pairs that must keep their order although they overlap
 */
record LinearizationProblem(
    Model model,
    List<Call> required,
    List<Call> optional,
    List<Call> free,
    List<Precedence> precedences) {

  /** Requires one operation to take effect before another one on the same key. */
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

  /** The history as of the completion of {@code last}, whose result must be explained too. */
  static LinearizationProblem upToAndIncluding(Call last, List<Call> calls) {
    return upTo(last, /* requiresLast= */ true, calls);
  }

  /** The history just before {@code last} completed, when its result was still unknown. */
  static LinearizationProblem justBefore(Call last, List<Call> calls) {
    return upTo(last, /* requiresLast= */ false, calls);
  }

  private static LinearizationProblem upTo(Call last, boolean requiresLast, List<Call> calls) {
    List<Call> required = new ArrayList<>();
    List<Call> optional = new ArrayList<>();
    long now = last.operation().end();
    for (Call call : calls) {
      if (call.completesBefore(last) || (requiresLast && call.index() == last.index())) {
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
