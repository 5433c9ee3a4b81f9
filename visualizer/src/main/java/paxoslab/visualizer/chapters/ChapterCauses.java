package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Value;

/**
 * Words what a viewer needs to follow a chapter's sentence: why a leader was replaced, what a crash
 * cost, or which old requests arrive. Each remark comes from the run's events, not from a guess.
 */
final class ChapterCauses {
  private final Timeline run;
  private final Chapter chapter;

  /** The changes of the earlier chapters, and then this one's. */
  private final List<StateChange> history;

  ChapterCauses(Timeline run, Chapter chapter, List<Chapter> chapters) {
    this.run = run;
    this.chapter = chapter;
    this.history =
        chapters.subList(0, chapter.number()).stream()
            .flatMap(earlier -> earlier.changes().stream())
            .toList();
  }

  /** The remark that explains most. */
  Optional<String> best() {
    return election()
        .or(this::repeatedRequests)
        .or(this::oldRequests)
        .or(this::refusedScript)
        .or(this::crashLosses);
  }

  /** Says who ended the previous leader's time, unless that leader has crashed. */
  private Optional<String> election() {
    List<StateChange.Elected> own = chapter.changes(StateChange.Elected.class);
    List<StateChange.Elected> all =
        history.stream()
            .filter(StateChange.Elected.class::isInstance)
            .map(StateChange.Elected.class::cast)
            .toList();
    if (own.isEmpty() || all.size() == own.size()) {
      return Optional.empty();
    }
    StateChange.Elected previous = all.get(all.size() - own.size() - 1);
    StateChange.Elected next = own.getFirst();
    ServerTable table = ServerTable.ofReplication(run);
    return IntStream.rangeClosed(previous.event() + 1, next.event())
        .filter(table::beginsElection)
        .filter(timer -> Roles.of(run).at(timer, run.lane(timer)).epoch() > previous.role().epoch())
        .boxed()
        .findFirst()
        .map(timer -> describeTimeout(timer, previous, next));
  }

  private String describeTimeout(
      int timer, StateChange.Elected previous, StateChange.Elected next) {
    String candidate = run.laneName(run.lane(timer));
    String leader = run.laneName(previous.server());
    Roles.Role asked = Roles.of(run).at(timer, run.lane(timer));
    boolean hasCrashed =
        run.faultsAfter(timer).isDown(previous.server())
            || run.lifeAt(timer, previous.server()) > previous.event();
    String cause =
        hasCrashed
            ? "after the leader %s crashed, %s timed out".formatted(leader, candidate)
            : "%s timed out waiting for the leader %s".formatted(candidate, leader);
    if (!hasCrashed && run.lane(timer) == previous.server()) {
      cause = "after losing its lead, %s timed out".formatted(candidate);
    }
    boolean wins = run.lane(timer) == next.server() && asked.epoch() == next.role().epoch();
    return cause + (wins ? " and began this election" : ", but its attempt failed");
  }

  /** Says why a real acceptor rejects the last of the test's requests that it rejects. */
  private Optional<String> refusedScript() {
    return ProgressClauses.votesForScript(chapter, run).reversed().stream()
        .filter(vote -> !vote.granted())
        .findFirst()
        .flatMap(vote -> {
          int promised = Acceptors.of(run).at(vote.index(), vote.instance(), vote.acceptor()).np();
          return promised <= vote.ballot()
              ? Optional.empty()
              : Optional.of(
                  "%s rejects ballot %d%s, because it has promised ballot %d"
                      .formatted(
                          run.laneName(vote.acceptor()),
                          vote.ballot(),
                          Protocol.of(run).logTerms().orElseThrow().positionSuffix(vote.instance()),
                          promised));
        });
  }

  /** Says what the servers that crash in the chapter lose. */
  private Optional<String> crashLosses() {
    List<Integer> loseWrites = new ArrayList<>();
    List<Integer> forget = new ArrayList<>();
    ReconstructedDisks disks = ReconstructedDisks.of(run);
    for (StateChange.FaultBegun change : chapter.changes(StateChange.FaultBegun.class)) {
      int crash = change.event();
      int server = run.lane(crash);
      if (change.fault() instanceof InjectedFault.Crash && !run.isClient(server)) {
        if (undoesWrite(crash, disks)) {
          loseWrites.add(server);
        }
        if (decidedCells(crash, server) < decidedCells(crash - 1, server)) {
          forget.add(server);
        }
      }
    }
    if (!loseWrites.isEmpty()) {
      return Optional.of(
          "in crashing, "
              + subject(loseWrites, "loses", "lose")
              + " writes that weren't synced yet");
    }
    return Protocol.of(run)
        .logTerms()
        .filter(_ -> !forget.isEmpty())
        .map(terms ->
            "in crashing, %s which %s are %s"
                .formatted(
                    subject(forget, "forgets", "forget"),
                    terms.positionName().isEmpty() ? "values" : terms.pluralName(),
                    terms.chosenLabel()));
  }

  private boolean undoesWrite(int crash, ReconstructedDisks disks) {
    int server = run.lane(crash);
    return disks.unsyncedCount(crash) > 0
        && IntStream.range(run.lifeAt(crash, server) + 1, crash)
            .anyMatch(event -> run.lane(event) == server && disks.isUndone(run.event(event)));
  }

  private long decidedCells(int event, int server) {
    return run.hasGroups()
        ? 0
        : Protocol.of(run).log(event, server).stream().filter(Cell::decided).count();
  }

  private String subject(List<Integer> servers, String singular, String plural) {
    return NodeNames.of(servers, run) + " " + (Set.copyOf(servers).size() == 1 ? singular : plural);
  }

  /** Says that requests arrive which left a second or more before. */
  private Optional<String> oldRequests() {
    List<Arrow> old =
        IntStream.rangeClosed(chapter.span().first(), chapter.span().last())
            .filter(event -> run.event(event) instanceof TraceEvent.Deliver)
            .boxed()
            .flatMap(event -> MessageFaults.arrivingAt(event, run))
            .filter(request -> request.isDelayed(run))
            .toList();
    if (old.isEmpty()) {
      return Optional.empty();
    }
    long age =
        old.stream()
            .mapToLong(request -> run.time(request.end()) - run.time(request.start()))
            .max()
            .orElseThrow();
    long rejected = old.stream().filter(request -> Replies.isRejected(request.end(), run)).count();
    if (old.size() == 1) {
      Arrow only = old.getFirst();
      return Optional.of(
          "%s %s a request that %s sent %s earlier"
              .formatted(
                  run.laneName(only.to()),
                  rejected > 0 ? "rejects" : "gets",
                  run.laneName(only.from()),
                  VirtualTime.format(age)));
    }
    String fate =
        rejected == 0
            ? ""
            : rejected == old.size()
                ? ", and are rejected"
                : ", and " + rejected + (rejected == 1 ? " is" : " are") + " rejected";
    return Optional.of(
        "%d old requests arrive, up to %s late%s"
            .formatted(old.size(), VirtualTime.format(age), fate));
  }

  /** Says that the newly chosen entries hold operations which are in the log already. */
  private Optional<String> repeatedRequests() {
    List<StateChange.Chosen> own = chapter.changes(StateChange.Chosen.class);
    if (own.isEmpty() || !run.hasClients() || run.isPaxosAlone()) {
      return Optional.empty();
    }
    Set<Object> earlier = new HashSet<>();
    int repeats = 0;
    for (StateChange change : history) {
      if (change instanceof StateChange.Chosen chosen) {
        List<?> operations = operationsOf(chosen);
        boolean isRepeat = !operations.isEmpty() && earlier.containsAll(operations);
        repeats += isRepeat && chapter.span().contains(chosen.event()) ? 1 : 0;
        earlier.addAll(operations);
      }
    }
    if (repeats == 0) {
      return Optional.empty();
    }
    String plural = Protocol.of(run).logTerms().orElseThrow().pluralName();
    String subject =
        repeats < own.size()
            ? repeats + " of the new " + plural
            : repeats == 1 ? "it" : "all these " + plural;
    return Optional.of(
        subject
            + (repeats == 1
                ? " repeats a client's request that is"
                : " repeat clients' requests that are")
            + " already in the log");
  }

  private List<?> operationsOf(StateChange.Chosen chosen) {
    if (run.isPaxos()) {
      return Operations.of(run).encodedIn(ProgressClauses.chosenValue(chosen, run));
    }
    List<LogHistory.Entry> log =
        ServerTable.ofReplication(run).log().at(chosen.event(), run.lane(chosen.event()));
    return chosen.position() < log.size()
            && log.get(chosen.position()).value() instanceof Value.Struct entry
        ? RequestedOperation.id(entry).stream().toList()
        : List.of();
  }
}
