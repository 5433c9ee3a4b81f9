package paxoslab.visualizer.docs;

import java.util.Optional;
import paxoslab.rules.RuleEntry;
import paxoslab.visualizer.sample.HandRun;

/**
 * The explanation and example that rules.md adds to a rule.
 *
 * @param meaning what the rule's own sentence leaves out: why it holds, or which bugs to look for
 * @param example how it is broken; empty where neither a picture nor a few lines can show it
 */
record Entry(RuleEntry rule, String meaning, Optional<Example> example) {

  /** How a rule is broken. */
  sealed interface Example {}

  /**
   * A run.
   *
   * @param caption one line that says what the diagram shows
   */
  record Picture(HandRun run, String caption) implements Example {}

  /**
   * Code of a peer. Where it doesn't handle a message or a call, it says yes and does nothing.
   *
   * @param java members of its class
   */
  record Code(String java) implements Example {}

  static Entry drawn(RuleEntry rule, String meaning, String caption, HandRun run) {
    return new Entry(rule, meaning, Optional.of(new Picture(run, caption)));
  }

  static Entry coded(RuleEntry rule, String meaning, String java) {
    return new Entry(rule, meaning, Optional.of(new Code(java)));
  }

  static Entry said(RuleEntry rule, String meaning) {
    return new Entry(rule, meaning, Optional.empty());
  }
}
