package paxoslab.rules;

import java.util.Optional;

/** The rule that a violation names. */
public sealed interface ViolatedRule {
  /** The stable id, such as {@code promise-kept}, by which files and settings name the rule. */
  String id();

  /** The rule in words; empty if this version doesn't know it. */
  Optional<RuleEntry> words();

  /** A rule of the catalogue, {@link Rules}. */
  record BuiltIn(RuleEntry entry) implements ViolatedRule {
    @Override
    public String id() {
      return entry.id();
    }

    @Override
    public Optional<RuleEntry> words() {
      return Optional.of(entry);
    }
  }

  /**
   * A rule whose words are stored with the violation: a lab's invariant, or a built-in rule that a
   * check has reworded. Two labs may use the same id.
   */
  record Declared(RuleEntry entry) implements ViolatedRule {
    @Override
    public String id() {
      return entry.id();
    }

    @Override
    public Optional<RuleEntry> words() {
      return Optional.of(entry);
    }
  }

  /** A stored file names a rule that the catalogue doesn't have under this id. */
  record Unlisted(String id) implements ViolatedRule {
    @Override
    public Optional<RuleEntry> words() {
      return Rules.find(id);
    }
  }

  /** The rule of which a file has only the id. */
  static ViolatedRule withId(String id) {
    return Rules.find(id)
        .filter(entry -> entry.id().equals(id))
        .<ViolatedRule>map(BuiltIn::new)
        .orElseGet(() -> new Unlisted(id));
  }
}
