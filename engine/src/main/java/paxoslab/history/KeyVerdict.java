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
   * @param misfit the get that can't be linearized: an order exists before its completion, but not
   *     after it
   * @param text the reason, in a sentence
   * @param expected some results that would have been right, if the text names them
   * @param subHistory the fewest operations found that can't be put in order, whatever the other
   *     writes did and whenever (in a long history: those on which the right result depends); in
   *     the order of invocation, including {@code misfit}. It has operations on other keys only if
   *     each key by itself has an order
   * @param basis the other operations on which the right results depend, in the order of
   *     invocation; empty if no right result is known
   * @param minimal true if none of them can be left out; false if the search for fewer took too
   *     long
   * @param prefix all operations on the key that took effect before {@code misfit} was completed,
   *     in an order that explains them; shorter only if {@code SearchLimits} end the search
   */
  record NotLinearizable(
      String key,
      Operation misfit,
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
