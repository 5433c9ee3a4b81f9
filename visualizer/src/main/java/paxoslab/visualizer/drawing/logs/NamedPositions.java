package paxoslab.visualizer.drawing.logs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.ServerTable;

/** Finds the log positions that a slide speaks of, from the events that its text describes. */
public final class NamedPositions {
  /** A message with many slots must not push the proof out of sight. */
  private static final int MAX_BEFORE_PROOF = 3;

  private NamedPositions() {}

  /**
   * The positions of a step's caption, and then those of the violation's proof.
   *
   * @param index the event after which the logs are shown
   * @param violation the violation that the slide explains; null for none
   */
  public static List<Integer> of(
      Timeline run, int index, Content content, @Nullable Finding violation) {
    List<Integer> positions = new ArrayList<>();
    if (content instanceof Content.Stepwise step) {
      positions.addAll(ofStep(run, index, step.instance(), step.current()));
    }
    if (violation != null) {
      List<Integer> proof = new ArrayList<>(Evidence.of(violation, run).events());
      violation.evidence().stream()
          .filter(event -> run.has(event) && run.event(event) instanceof TraceEvent.Result)
          .forEach(proof::add);
      // A verdict has few columns, and its last events matter most.
      if (content.isVerdict()) {
        proof.sort(Comparator.reverseOrder());
      }
      List<Integer> ofProof =
          new ArrayList<>(
              ofEvents(
                  run, content instanceof Content.Reveal ? index : run.eventOf(violation), proof));
      ofViolation(run, index, violation).ifPresent(position -> ofProof.add(0, position));
      ofProof.addAll(0, ofRepeatedCommand(run, index, violation));
      positions.addAll(Math.min(positions.size(), MAX_BEFORE_PROOF), ofProof);
    }
    positions.addAll(ofEvents(run, index, Objects.requireNonNullElse(content.marks(), List.of())));
    positions.addAll(ofEvents(run, index, List.of(index)));
    if (violation != null) {
      firstUndecidedSlot(run, index).ifPresent(positions::add);
    }
    return positions.stream().filter(position -> position >= 0).distinct().toList();
  }

  /**
   * The positions that a step draws, the most important first.
   *
   * @param instance the Paxos instance that the step is about, or -1
   */
  public static List<Integer> ofStep(Timeline run, int index, int instance, Layer step) {
    List<Integer> drawn = ofEvents(run, index, step.events().stream().boxed().toList());
    return Stream.concat(Stream.of(instance), drawn.stream())
        .filter(position -> position >= 0)
        .distinct()
        .toList();
  }

  /** The positions that events concern, as far as that is known after the event {@code index}. */
  public static List<Integer> ofEvents(Timeline run, int index, List<Integer> events) {
    return events.stream()
        .filter(event -> event >= 0 && event <= index && event < run.size())
        .flatMap(event -> Protocol.of(run).logPositions(event, index).stream())
        .distinct()
        .toList();
  }

  /**
   * The position of the entry that a lab's violation is about. It gives the entry's index, or its
   * text, which counts only if no other position has the same.
   */
  public static OptionalInt ofViolation(Timeline run, int index, Finding violation) {
    if (violation.facts().logIndex() > 0) {
      return OptionalInt.of(violation.facts().logIndex() - 1);
    }
    // A violation lists the affected entry first, before any entry that replaced it.
    Stream<String> text = violation.facts().values().stream().limit(1);
    int[] positions = text.flatMapToInt(any -> withText(run, index, any)).distinct().toArray();
    return positions.length == 1 ? OptionalInt.of(positions[0]) : OptionalInt.empty();
  }

  /** The first and the last position of a command that has been executed more than once. */
  private static List<Integer> ofRepeatedCommand(Timeline run, int index, Finding violation) {
    if (violation.kind() != Finding.Kind.REPEATED) {
      return List.of();
    }
    return violation.facts().values().stream()
        .map(text -> withText(run, index, text).distinct().sorted().boxed().toList())
        .filter(positions -> positions.size() > 1)
        .findFirst()
        .map(positions -> List.of(positions.getLast(), positions.getFirst()))
        .orElse(List.of());
  }

  private static IntStream withText(Timeline run, int index, String text) {
    return run.peerLanes().stream()
        .map(lane -> ServerTable.ofReplication(run).log().at(index, lane))
        .flatMapToInt(log ->
            IntStream.range(0, log.size())
                .filter(at -> !text.isEmpty() && log.get(at).text().equals(text)));
  }

  /** A Multi-Paxos slot that no server knows to be chosen explains why later ones don't execute. */
  private static OptionalInt firstUndecidedSlot(Timeline run, int index) {
    LogHistory log = ServerTable.ofReplication(run).log();
    Protocol protocol = Protocol.of(run);
    int length =
        run.peerLanes().stream().mapToInt(lane -> log.at(index, lane).size()).max().orElse(0);
    return IntStream.range(0, log.hasSlots() ? length : 0)
        .filter(slot ->
            run.peerLanes().stream()
                .noneMatch(lane -> protocol.logCell(index, lane, slot).decided()))
        .findFirst();
  }
}
