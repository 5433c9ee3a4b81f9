package multipaxos.invariants;

import multipaxos.api.Command;
import multipaxos.api.Proposal;

/** Formats commands and proposals for reports. */
final class ProposalPhrases {
  /**
   * A proposal as a format argument. Most captions never reach a report, so this formats lazily.
   */
  record LazyDescription(Proposal proposal) {
    @Override
    public String toString() {
      return describe(proposal);
    }
  }

  private ProposalPhrases() {}

  /** Returns a phrase such as {@code "a" in slot 3 at ballot 7}. */
  static String describe(Proposal proposal) {
    return "%s in slot %d at ballot %d"
        .formatted(name(proposal.command()), proposal.slot(), proposal.ballot());
  }

  /** Returns a phrase such as {@code "a"}, {@code a read} or {@code a no-op}. */
  static String name(Command command) {
    if (command.isNoOp()) {
      return "a no-op";
    } else if (command.text().contains("(")) {
      // An encoded command of another lab would mean nothing to the student.
      return "the command with clientId %d and opId %d"
          .formatted(command.clientId(), command.opId());
    }
    return command.text().isEmpty() ? "a read" : '"' + command.text() + '"';
  }

  /** Returns the command's name, or {@code another command} if the other one has the same name. */
  static String nameDistinctFrom(Command command, Command other) {
    return name(command).equals(name(other)) ? "another command" : name(command);
  }

  /**
   * The text by which a diagram finds the command in the logs. It is empty for a no-op, because a
   * log has many.
   */
  static String diagramText(Command command) {
    return command.isNoOp() ? "" : command.text();
  }
}
