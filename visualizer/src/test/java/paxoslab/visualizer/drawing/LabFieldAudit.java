package paxoslab.visualizer.drawing;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.debug.Recording;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.StateTable;

/** The {@link FieldAudit} of the labs that don't run on Paxos peers, such as Raft. */
final class LabFieldAudit extends FieldAudit {

  private record Support(int voter, int epoch, String candidate) {}

  /** The votes that the fields have shown. Multi-Paxos's ballots need no candidate's name. */
  private final Set<Support> votes = new HashSet<>();

  private final Set<Support> countedVotes = new HashSet<>();

  LabFieldAudit(Timeline run, boolean isCorrect) {
    super(run, isCorrect);
  }

  @Override
  void compare(int index, int lane, RealFields fields) {
    if (run.isScripted(index, lane)) {
      return;
    }
    NodeState shown = Protocol.of(run).node(index, lane);
    Optional<Integer> epoch =
        fields
            .object("view")
            .flatMap(view -> view.number("number"))
            // A backup may hear of a view first from its primary.
            .map(view -> Math.max(view, fields.number("stateView").orElse(view)))
            .or(() -> fields.number("currentTerm", "term", "promised"));
    if (shown.epoch() >= 0) {
      require(
          epoch.equals(Optional.of(shown.epoch()))
              || isBelieved(statements.mentions(lane, shown.epoch())),
          "epoch",
          index,
          lane,
          shown.epoch(),
          epoch);
    }
    require(
        !shown.leads()
            || leads(lane, fields)
            || isBelieved(statements.mentions(lane, shown.epoch())),
        "leader",
        index,
        lane,
        shown.role(),
        "no lead");
    compareColumns(index, lane, fields);
    if (fields.find("replica").isPresent()) {
      compareSlots(index, lane, fields);
    } else if (fields.find("commitIndex").isPresent() && Protocol.of(run).logTerms().isPresent()) {
      compareLog(index, lane, fields);
    }
    epoch.ifPresent(number -> compareTally(index, lane, number, fields));
  }

  private boolean leads(int lane, RealFields fields) {
    if (fields.find("view").isPresent()) {
      return fields.text("primary").orElseThrow().equals(run.laneName(lane));
    } else if (fields.find("replica").isPresent()) {
      return fields.number("promises").orElse(0) > run.peerLanes().size() / 2
          && fields
              .object("leader")
              .orElseThrow()
              .number("ballot")
              .equals(fields.number("promised"));
    }
    return fields
        .text("role")
        .map(role -> role.endsWith("LEADER"))
        .orElseGet(() -> fields.number("leader").equals(Optional.of(lane)));
  }

  private void compareColumns(int index, int lane, RealFields fields) {
    ServerTable table = ServerTable.ofReplication(run);
    Map.of("voted for", "votedFor", "sum", "sum")
        .forEach((heading, field) -> {
          int column = table.headings().indexOf(heading);
          if (column >= 0) {
            String cell = table.at(index, lane, column);
            String real = fields.text(field).orElseThrow();
            boolean holds =
                cell.equals(StateTable.UNKNOWN)
                    || cell.equals(real)
                    || isBelieved(
                        cell.equals(StateTable.NOTHING) || statements.mentions(lane, cell))
                    || (cell.equals(StateTable.NOTHING) && List.of("", "0").contains(real));
            require(holds, heading, index, lane, cell, real);
          }
        });
  }

  private void compareLog(int index, int lane, RealFields fields) {
    RealFields log = fields.object("log").orElseThrow();
    int snapshot = log.number("lastIncludedIndex").orElse(0);
    Map<Integer, RealFields> entries = log.object("entries").orElse(log).items();
    int committed = fields.number("commitIndex").orElseThrow();
    Protocol protocol = Protocol.of(run);
    int shownSnapshot = protocol.snapshotLength(index, lane);
    require(shownSnapshot == snapshot, "snapshot", index, lane, shownSnapshot, snapshot);
    int length = protocol.logLength(index, lane);
    require(
        length == snapshot + entries.size(),
        "length",
        index,
        lane,
        length,
        snapshot + entries.size());
    entries.forEach((offset, entry) -> {
      Cell cell = protocol.logCell(index, lane, snapshot + offset);
      require(
          cell.isEmpty() || holds(cell, entry.text("word"), entry.number("term")),
          "entry",
          index,
          lane,
          cell,
          entry.text("word"));
      require(
          !cell.decided() || snapshot + offset < committed,
          "committed",
          index,
          lane,
          snapshot + offset + 1,
          committed);
      require(
          !isCorrect || cell.decided() || snapshot + offset >= committed,
          "only stored",
          index,
          lane,
          snapshot + offset + 1,
          committed);
    });
  }

  /** A service's command is reworded in its cell, and a long text is shortened. */
  private boolean holds(Cell cell, Optional<String> text, Optional<Integer> epoch) {
    boolean isComparable =
        run.baseLab().isEmpty() && text.filter(word -> word.matches("[^…\\\\]+")).isPresent();
    return text.isPresent()
        && (!isComparable || text.orElseThrow().equals(cell.text()))
        && (epoch.isEmpty() || epoch.orElseThrow() == cell.epoch());
  }

  private void compareSlots(int index, int lane, RealFields fields) {
    int snapshot = fields.object("snapshot").orElseThrow().number("lastSlot").orElseThrow();
    Map<Integer, RealFields> accepted = fields.object("accepted").orElseThrow().items();
    Map<Integer, RealFields> chosen = fields.object("chosen").orElseThrow().items();
    Protocol protocol = Protocol.of(run);
    int shownSnapshot = protocol.snapshotLength(index, lane);
    require(shownSnapshot == snapshot, "snapshot", index, lane, shownSnapshot, snapshot);
    int last = accepted.keySet().stream().reduce(protocol.logLength(index, lane), Math::max);
    for (int slot = Math.max(snapshot, shownSnapshot) + 1; slot <= last; slot++) {
      Cell cell = protocol.logCell(index, lane, slot - 1);
      String shown = slot + " " + cell;
      RealFields none = new RealFields(List.of());
      RealFields proposal = accepted.getOrDefault(slot, none);
      Optional<String> decision = chosen.getOrDefault(slot, none).text("text");
      Object real = List.of(proposal.text("text"), proposal.number("ballot"), decision);
      if (cell.decided()) {
        require(
            holds(cell, decision, Optional.empty())
                || isBelieved(statements.mentions(lane, cell.text())),
            "learned",
            index,
            lane,
            shown,
            real);
      } else if (cell.isEmpty()) {
        require(
            !isCorrect || (!accepted.containsKey(slot) && decision.isEmpty()),
            "empty",
            index,
            lane,
            shown,
            real);
      } else {
        boolean holds = holds(cell, proposal.text("text"), proposal.number("ballot"));
        require(
            holds || isBelieved(statements.confirms(lane, -1, cell.text())),
            "accepted",
            index,
            lane,
            shown,
            real);
      }
    }
  }

  private void compareTally(int index, int lane, int epoch, RealFields fields) {
    Optional<String> vote = fields.text("votedFor");
    votes.add(new Support(lane, epoch, vote.orElse("")));
    Protocol.of(run)
        .votes(index, lane)
        .ifPresent(voters -> {
          String name = vote.isPresent() ? run.laneName(lane) : "";
          voters.stream()
              .filter(voter -> !run.isScripted(run.size(), voter))
              .forEach(voter -> countedVotes.add(new Support(voter, epoch, name)));
          fields
              .text("role")
              .ifPresent(role ->
                  require(!role.endsWith("FOLLOWER"), "candidate", index, lane, voters, role));
          fields
              .number("promises")
              .filter(_ -> isCorrect)
              .ifPresent(promises ->
                  // Its own promise is counted only once it is on the disk.
                  require(
                      voters.size() == Math.max(1, promises),
                      "tally",
                      index,
                      lane,
                      voters,
                      promises));
        });
  }

  @Override
  void compareVotes(Map<Integer, Recording> recordings) {
    for (Support counted : countedVotes) {
      require(
          votes.contains(counted) || isBelieved(statements.mentions(counted.voter, counted.epoch)),
          "vote",
          run.size(),
          counted.voter,
          counted,
          "not voted so");
    }
  }
}
