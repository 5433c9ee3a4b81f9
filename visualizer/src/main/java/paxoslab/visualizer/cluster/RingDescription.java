package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Describes the cluster view after the event at {@code index} in sentences, for screen readers. */
record RingDescription(Timeline run, int index, List<NodeState> nodes) {

  /** Describes the nodes and the partition, and appends the given sentences. */
  String describe(List<String> extraSentences) {
    List<String> sentences = new ArrayList<>();
    for (int lane = 0; lane < nodes.size(); lane++) {
      sentences.add(describeNode(lane));
    }
    Cut.after(index, run).forEach(cut -> sentences.add(cut.words(run, _ -> true)));
    sentences.addAll(extraSentences);
    return sentences.stream().collect(Collectors.joining(". ", "", "."));
  }

  private String describeNode(int lane) {
    NodeState node = nodes.get(lane);
    Protocol protocol = Protocol.of(run);
    int instance = protocol.currentInstance(index);
    String state =
        node.state() + (instance < 0 || node.epoch() < 0 ? "" : " in instance " + instance);
    String role =
        protocol
            .votes(index, lane)
            .map(votes -> NodeMarks.describeCandidate(lane, votes, run))
            .orElse(node.role());
    List<String> parts = new ArrayList<>(node.down() ? List.of("crashed") : List.of(state, role));
    parts.removeIf(String::isEmpty);
    protocol.logTerms().ifPresent(terms -> parts.addAll(terms.describeEnd(node.log())));
    String name = (run.isClient(lane) ? "Client " : "Server ") + run.laneName(lane);
    return parts.isEmpty() ? name : name + ": " + String.join("; ", parts);
  }
}
