package paxoslab.history;

import java.util.List;

/** The verdict on one key. */
public sealed interface KeyVerdict {
  String key();

  /**
   * The operations on the key are linearizable.
   *
   * @param order the operations in an order that explains them; a pending write that is missing
   *     there had no effect, or none that a client saw
   */
  record Linearizable(String key, List<Operation> order) implements KeyVerdict {}

  /**
   * No order explains all results.
   *
   * @param wrongOperation the first operation with a wrong result: a valid order exists until it
   *     completes, but not afterwards
   * @param text the reason, in a sentence
   * @param expected some results that would have been right, if the text names them
   * @param subHistory the smallest set of operations found that proves the failure, in the order of
   *     invocation; see {@link SubHistory}. It includes the wrong operation, and includes
   *     operations on other keys only if each key by itself is linearizable
   * @param basis the other operations on which the right results depend, in the order of
   *     invocation; empty if no right result is known
   * @param minimal true if no operation of the sub-history can be left out; false if the search for
   *     a smaller one took too long
   * @param prefix a valid order of the operations on the key that took effect before the wrong one
   *     completed; it ends earlier if the search reached its limits
   */
  record NotLinearizable(
      String key,
      Operation wrongOperation,
      String text,
      List<String> expected,
      List<Operation> subHistory,
      List<Operation> basis,
      boolean minimal,
      List<Operation> prefix)
      implements KeyVerdict {}

  /**
   * The search reached the {@link SearchLimits}.
   *
   * @param reason why it ended, in a sentence
   */
  record Unknown(String key, String reason) implements KeyVerdict {}
}
