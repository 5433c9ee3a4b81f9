package paxoslab.visualizer.drawing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.api.Fate;
import paxoslab.debug.Recording;
import paxoslab.debug.Variable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Tally;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.wire.Value;

/** The {@link FieldAudit} of Paxos peers, alone or below a service. */
final class PaxosFieldAudit extends FieldAudit {

  /** The debugger shortens longer strings. */
  private static final int MAX_COMPARED_LENGTH = 30;

  /** A long log is compared only at its end, and where the peer still has instances. */
  private static final int MAX_FORGOTTEN_CELLS = 8;

  /** A peer's fields for one instance. Its values are given as the texts that a cell may have. */
  private record Instance(int promised, int ballot, Set<String> accepted, Set<String> learned) {
    static final Instance ABSENT = new Instance(-1, -1, Set.of(), Set.of());
  }

  private record Grant(int lane, int instance, int ballot, Phase phase) {}

  private final Map<String, Set<String>> textsByContent = new HashMap<>();

  /** By lane and instance, the texts of all values that the peer has held so far. */
  private final Map<List<Integer>, Set<String>> held = new HashMap<>();

  /** The event after which each grant is first seen in the fields. */
  private final Map<Grant, Integer> grants = new HashMap<>();

  PaxosFieldAudit(Timeline run, boolean isCorrect) {
    super(run, isCorrect);
    IntStream.range(0, run.size())
        .filter(index -> run.matter().paxosInstance(index) >= 0)
        .mapToObj(run.matter()::value)
        .filter(Value.class::isInstance)
        .distinct()
        .forEach(value ->
            textsByContent
                .computeIfAbsent(content((Value) value), _ -> new HashSet<>())
                .add(Cell.textOf(value, run)));
  }

  private static String content(Value value) {
    return switch (value) {
      case Value.Struct record ->
          record.fields().stream()
              .map(field -> content(field.value()))
              .collect(Collectors.joining());
      case Value.Sequence list ->
          list.items().stream().map(PaxosFieldAudit::content).collect(Collectors.joining());
      case Value.Text string -> letters(string.text());
      case Value.Scalar(Double _), Value.Scalar(Float _) -> "";
      case Value.Scalar(Number number) -> letters(number.toString());
      default -> "";
    };
  }

  private static String content(Variable value) {
    if (value.children().isEmpty()) {
      String unescaped = value.text().replaceAll("\\\\[nrt]|\\\\u\\p{XDigit}{4}", "");
      return value.text().matches("(?s)\".*|-?\\d+") ? letters(unescaped) : "";
    }
    return value.children().stream().map(PaxosFieldAudit::content).collect(Collectors.joining());
  }

  private static String letters(String text) {
    String letters = text.replaceAll("[^A-Za-z0-9]", "");
    return letters.substring(0, Math.min(letters.length(), MAX_COMPARED_LENGTH));
  }

  private Set<String> texts(Optional<Variable> value) {
    return value
        .map(field -> textsByContent.getOrDefault(content(field), Set.of(field.text())))
        .orElse(Set.of());
  }

  private Map<Integer, Instance> instances(RealFields peer) {
    Map<Integer, Instance> instances = new HashMap<>();
    peer.object("instances", "insts", "slots", "machines", "books")
        .map(RealFields::items)
        .orElse(Map.of())
        .forEach((number, fields) ->
            instances.put(
                number,
                new Instance(
                    fields.number("promised", "np").orElseThrow(),
                    fields.number("acceptedBallot", "acceptedAt", "na").orElseThrow(),
                    texts(fields.value("acceptedValue", "accepted", "va")),
                    texts(fields.value("chosen", "decision", "result")))));
    return instances;
  }

  @Override
  void compare(int index, int lane, RealFields fields) {
    Map<Integer, Instance> instances = instances(fields);
    int length = Protocol.of(run).logLength(index, lane);
    int lowest = instances.keySet().stream().reduce(length, Math::min);
    for (int number = Math.max(0, lowest - MAX_FORGOTTEN_CELLS); number < length; number++) {
      Instance real = instances.getOrDefault(number, Instance.ABSENT);
      remember(index, lane, number, real);
      // A peer with a disk may read an instance only when it needs it.
      boolean mayBeOnDisk = !instances.containsKey(number) && run.lifeAt(index, lane) > 0;
      Cell cell = Protocol.of(run).logCell(index, lane, number);
      if (cell.status() == Cell.Status.FORGOTTEN) {
        compareForgotten(index, lane, number, cell, fields);
      } else if (cell.decided() || !mayBeOnDisk) {
        compareKept(index, lane, number, cell, real);
      }
    }
  }

  private void remember(int index, int lane, int number, Instance real) {
    Set<String> values = held.computeIfAbsent(List.of(lane, number), _ -> new HashSet<>());
    values.addAll(real.accepted);
    values.addAll(real.learned);
    if (real.ballot >= 0) {
      grants.putIfAbsent(new Grant(lane, number, real.ballot, Phase.ACCEPT), index);
    }
    if (real.promised > real.ballot) {
      grants.putIfAbsent(new Grant(lane, number, real.promised, Phase.PREPARE), index);
    }
  }

  private void compareForgotten(int index, int lane, int number, Cell cell, RealFields fields) {
    fields
        .number("min")
        .ifPresent(min ->
            require(
                number < min
                    || isBelieved(
                        number < ForgettingTracker.of(run).min(index, lane)
                            || Acceptors.of(run).at(index, number, lane).fate() == Fate.FORGOTTEN),
                "forgotten",
                index,
                lane,
                "#" + number,
                "min " + min));
    Set<String> values = held.get(List.of(lane, number));
    require(
        cell.text().isEmpty()
            || values.contains(cell.text())
            || isBelieved(statements.confirms(lane, number, cell.text())),
        "forgotten value",
        index,
        lane,
        "#" + number + " " + cell,
        values);
  }

  private void compareKept(int index, int lane, int number, Cell cell, Instance real) {
    String shown = "#" + number + " " + cell;
    AcceptorState state = Acceptors.of(run).at(index, number, lane);
    boolean isBelieved = isBelieved(statements.confirms(lane, number, cell.text()));
    if (cell.decided()) {
      require(
          real.learned.contains(cell.text()) || isBelieved, "learned", index, lane, shown, real);
    } else if (cell.isEmpty()) {
      require(
          !isCorrect || (real.accepted.isEmpty() && real.learned.isEmpty()),
          "empty",
          index,
          lane,
          shown,
          real);
    } else if (!cell.equals(Cell.UNKNOWN)) {
      boolean holds = real.accepted.contains(cell.text()) && state.na() == real.ballot;
      require(holds || isBelieved, "accepted", index, lane, shown, real);
    }
    boolean isShown =
        !state.isPromiseUnknown() && !Acceptors.of(run).isForgotten(index, number, lane);
    require(
        !isShown
            || state.np() == real.promised
            || isBelieved(state.np() < 0 || statements.confirms(lane, number, state.np())),
        "promise",
        index,
        lane,
        "#" + number + " " + state.np(),
        real);
  }

  @Override
  void compareVotes(Map<Integer, Recording> recordings) {
    Set<Grant> boxes = new HashSet<>();
    for (int index = 0; index < run.size(); index++) {
      for (Vote vote : Votes.of(run).allAt(index)) {
        Grant grant = new Grant(vote.acceptor(), vote.instance(), vote.ballot(), vote.phase());
        if (vote.granted() && boxes.add(grant) && !vote.isUnknown()) {
          boolean isStated = statements.confirms(grant.lane, grant.instance, grant.ballot);
          require(
              isBelieved(isStated) || isReal(grant, vote.place(), recordings),
              "vote",
              index,
              grant.lane,
              vote,
              "none");
        }
      }
    }
    grants.forEach((grant, index) -> {
      // A ballot that has never left its proposer has no place in a diagram.
      boolean isAsked = !Votes.of(run).inPhase(grant.instance, grant.ballot, grant.phase).isEmpty();
      require(
          !isCorrect || !isAsked || boxes.contains(grant),
          "missing vote",
          index,
          grant.lane,
          "no box",
          grant);
    });
    for (int send : run.where(TraceEvent.Send.class::isInstance).stream().toArray()) {
      if (run.matter().ballot(send) >= 0 && Proposers.of(run).firstRequest(send) == send) {
        compareTally(send);
      }
    }
  }

  private boolean isReal(Grant grant, int index, Map<Integer, Recording> recordings) {
    Recording recording = recordings.get(grant.lane);
    if (grants.containsKey(grant) || !recording.covers(index)) {
      return true;
    }
    Instance real =
        instances(new RealFields(recording.fields(index)))
            .getOrDefault(grant.instance, Instance.ABSENT);
    return grant.ballot == (grant.phase == Phase.ACCEPT ? real.ballot : real.promised);
  }

  /** The tally as a request leaves, and as its proposer moves on. */
  private void compareTally(int send) {
    Proposers proposers = Proposers.of(run);
    int lane = run.lane(send);
    int instance = run.matter().instance(send);
    int ballot = run.matter().ballot(send);
    Grant own = new Grant(lane, instance, ballot, run.phase(send));
    Tally first = proposers.tally(send, send);
    boolean hasOwn = grants.getOrDefault(own, Integer.MAX_VALUE) <= send;
    boolean allowsOwn = first.voters().contains(lane) || first.mayLackOwn();
    require(!hasOwn || allowsOwn, "own vote", send, lane, first, own);
    int accept = proposers.firstAccept(send);
    if (accept > send && isCorrect) {
      Tally last = proposers.tally(send, accept);
      require(last.count() >= last.needed(), "tally", accept, lane, last, "a majority");
    }
  }
}
