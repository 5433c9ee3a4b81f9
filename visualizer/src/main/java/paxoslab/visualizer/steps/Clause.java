package paxoslab.visualizer.steps;

import org.jspecify.annotations.Nullable;

/**
 * A part of a step's caption. Consecutive clauses with the same subject are joined.
 *
 * @param subject null if {@code rest} is the whole clause, which is then never joined
 */
record Clause(@Nullable String subject, String rest) {
  static Clause whole(String text) {
    return new Clause(null, text);
  }

  String text() {
    return (subject == null ? rest : subject + " " + rest).strip();
  }
}
