package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/** Finds the majority that mattered in a chapter: a new leader's voters, or else a value's. */
record ChapterMajority(Timeline run, Chapter chapter, Theme theme) {
  /**
   * A majority.
   *
   * @param isParted true if a later partition parts its servers. They then get no band on the ring,
   *     because they would seem to have agreed across the partition
   */
  record Found(MajorityBand band, boolean isParted) {}

  Optional<Found> find() {
    return chapter.changes(StateChange.Elected.class).reversed().stream()
        .findFirst()
        .flatMap(this::voters)
        .or(() ->
            chapter.changes(StateChange.Chosen.class).reversed().stream()
                .findFirst()
                .flatMap(this::holders));
  }

  private Optional<Found> voters(StateChange.Elected election) {
    Roles.Role role = election.role();
    for (int event = election.event(); event >= 0; event--) {
      if (run.event(event) instanceof TraceEvent.Send request
          && request.from() == election.server()
          && ServerTable.ofReplication(run).asksForVote(event)
          && Roles.of(run).epochOfMessage(event, run) == role.epoch()) {
        // A candidate votes for itself without a message.
        Stream<Integer> voters =
            Stream.concat(
                Stream.of(election.server()),
                ReplyCounts.positiveReplies(request, election.event(), run).stream()
                    .map(Arrow::from));
        String leader = run.laneName(election.server());
        return bandOf(
            voters,
            election.event(),
            theme.prepare(),
            "%s won %s %d".formatted(leader, role.epochName(), role.epoch()),
            Protocol.of(run).hasPhases() ? "promised" : "voted for " + leader);
      }
    }
    return Optional.empty();
  }

  private Optional<Found> holders(StateChange.Chosen choice) {
    Protocol protocol = Protocol.of(run);
    LogTerms terms = protocol.logTerms().orElseThrow();
    String position = terms.describePosition(choice.position());
    String claim = Wording.asHeadline(position + " is " + terms.chosenLabel());
    if (protocol.hasPhases()) {
      return Majority.findAll(run).stream()
          .filter(votes ->
              votes.choosesValue()
                  && votes.position() == choice.position()
                  && votes.index() <= chapter.span().last())
          .findFirst()
          .flatMap(votes ->
              bandOf(
                  votes.members().stream(),
                  votes.index(),
                  theme.decided(),
                  claim,
                  "accepted it first" + (run.hasBallots() ? ", at ballot " + votes.ballot() : "")));
    }
    // A term and an index identify an entry, whereas a retried command may be in two of them.
    int term =
        protocol.logCell(choice.event(), run.lane(choice.event()), choice.position()).epoch();
    Stream<Integer> holders =
        run.peerLanes().stream()
            .filter(server ->
                term >= 0
                    && protocol.logCell(choice.event(), server, choice.position()).epoch() == term);
    return bandOf(holders, choice.event(), theme.decided(), claim, "had stored it");
  }

  /** Empty for fewer than a majority, which a bug or an unseen vote can leave. */
  private Optional<Found> bandOf(
      Stream<Integer> servers, int event, int colour, String claim, String predicate) {
    List<Integer> members = servers.distinct().sorted().toList();
    boolean isParted = areParted(members, chapter.span().last());
    if (2 * members.size() <= run.peerLanes().size() || (isParted && areParted(members, event))) {
      return Optional.empty();
    }
    String evidence = MajorityBand.names(members, run) + " " + predicate;
    String when = isParted ? ", before this partition" : "";
    return Optional.of(
        new Found(new MajorityBand(members, colour, claim + when, evidence), isParted));
  }

  private boolean areParted(List<Integer> members, int event) {
    ActiveFaults faults = run.faultsAfter(event);
    return members.stream()
        .anyMatch(from ->
            members.stream()
                .anyMatch(to ->
                    !faults.isDown(from)
                        && !faults.isDown(to)
                        && faults.drops(from, to, /* isRequest= */ true)
                        && !faults.isDeaf(to)));
  }
}
