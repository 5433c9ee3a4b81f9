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
  Optional<MajorityBand> band() {
    return chapter.changes(StateChange.Elected.class).reversed().stream()
        .findFirst()
        .flatMap(this::voters)
        .or(() ->
            chapter.changes(StateChange.Chosen.class).reversed().stream()
                .findFirst()
                .flatMap(this::holders));
  }

  private Optional<MajorityBand> voters(StateChange.Elected election) {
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
            theme.prepare(),
            "%s won %s %d".formatted(leader, role.epochName(), role.epoch()),
            Protocol.of(run).hasPhases() ? "promised" : "voted for " + leader);
      }
    }
    return Optional.empty();
  }

  private Optional<MajorityBand> holders(StateChange.Chosen choice) {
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
                  theme.decided(),
                  claim,
                  "accepted it" + (run.hasBallots() ? " at ballot " + votes.ballot() : "")));
    }
    // A term and an index identify an entry, whereas a retried command may be in two of them.
    int term =
        protocol.logCell(choice.event(), run.lane(choice.event()), choice.position()).epoch();
    Stream<Integer> holders =
        run.peerLanes().stream()
            .filter(server ->
                term >= 0
                    && protocol.logCell(choice.event(), server, choice.position()).epoch() == term);
    return bandOf(holders, theme.decided(), claim, "had stored it");
  }

  /**
   * Empty for fewer than a majority, which a bug or an unseen vote can leave. Empty too if a later
   * partition parts the servers, because they would seem to have agreed across it.
   */
  private Optional<MajorityBand> bandOf(
      Stream<Integer> servers, int colour, String claim, String predicate) {
    List<Integer> members = servers.distinct().sorted().toList();
    String evidence = MajorityBand.names(members, run) + " " + predicate;
    ActiveFaults faults = run.faultsAfter(chapter.span().last());
    boolean areParted =
        members.stream()
            .anyMatch(from ->
                members.stream()
                    .anyMatch(to ->
                        !faults.isDown(from)
                            && !faults.isDown(to)
                            && faults.drops(from, to, /* isRequest= */ true)
                            && !faults.isDeaf(to)));
    return 2 * members.size() > run.peerLanes().size() && !areParted
        ? Optional.of(new MajorityBand(members, colour, claim, evidence))
        : Optional.empty();
  }
}
