package paxoslab.visualizer.chapters;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ReconstructedDisks;

/** Words what the servers that crash in a chapter lose. */
record CrashLosses(Timeline run, Chapter chapter) {
  Optional<String> describe() {
    List<Integer> crashes =
        chapter.changes(StateChange.FaultBegun.class).stream()
            .filter(change -> change.fault() instanceof InjectedFault.Crash)
            .map(StateChange::event)
            .filter(crash -> !run.isClient(run.lane(crash)))
            .toList();
    return unsyncedWrites(crashes).or(() -> memory(crashes));
  }

  private Optional<String> unsyncedWrites(List<Integer> crashes) {
    List<Integer> writes = crashes.stream().flatMap(this::writesLostIn).toList();
    if (writes.isEmpty()) {
      return Optional.empty();
    }
    List<Integer> servers = writes.stream().map(run::lane).distinct().toList();
    String lost =
        Optional.of(writes.getLast())
            .filter(_ -> writes.size() == 1)
            .flatMap(this::voteSavedBy)
            .map(vote ->
                "its unsynced %s of ballot %d%s"
                    .formatted(
                        vote.phase() == Phase.PREPARE ? "promise" : "acceptance",
                        vote.ballot(),
                        Protocol.of(run).logTerms().orElseThrow().positionSuffix(vote.instance())))
            .orElse("writes that weren't synced yet");
    return Optional.of("in crashing, " + subject(servers, "loses", "lose") + " " + lost);
  }

  /** A write that only repeats what is durable costs nothing. */
  private Stream<Integer> writesLostIn(int crash) {
    ReconstructedDisks disks = ReconstructedDisks.of(run);
    if (disks.unsyncedCount(crash) == 0) {
      return Stream.empty();
    }
    int server = run.lane(crash);
    List<ReconstructedDisks.Entry> files = disks.at(crash - 1, server);
    return IntStream.range(run.lifeAt(crash, server) + 1, crash)
        .filter(event ->
            run.event(event) instanceof TraceEvent.Disk write
                && write.peer() == server
                && disks.isUndone(write)
                && files.stream()
                    .noneMatch(file ->
                        file.name().equals(write.name())
                            && Objects.equals(file.durable(), write.value())))
        .boxed();
  }

  private Optional<Vote> voteSavedBy(int write) {
    int request = Origins.trigger(run, write);
    return Votes.of(run).allAt(request).stream()
        .filter(vote ->
            vote.arrival() == request && vote.acceptor() == run.lane(write) && vote.granted())
        .findFirst();
  }

  /** Explains why a log shows less than before. */
  private Optional<String> memory(List<Integer> crashes) {
    List<Integer> servers =
        crashes.stream()
            .filter(ReconstructedDisks.of(run)::erasesMemory)
            .filter(crash ->
                decidedCells(crash, run.lane(crash)) < decidedCells(crash - 1, run.lane(crash)))
            .map(run::lane)
            .distinct()
            .toList();
    return servers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "in crashing, "
                + subject(
                    servers,
                    "loses its memory, and keeps only its disk",
                    "lose their memory, and keep only their disks"));
  }

  private long decidedCells(int event, int server) {
    return run.hasGroups()
        ? 0
        : Protocol.of(run).log(event, server).stream().filter(Cell::decided).count();
  }

  private String subject(List<Integer> servers, String singular, String plural) {
    return NodeNames.of(servers, run) + " " + (servers.size() == 1 ? singular : plural);
  }
}
