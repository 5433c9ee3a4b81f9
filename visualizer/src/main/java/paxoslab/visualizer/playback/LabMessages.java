package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.List;
import paxoslab.trace.Finding;

/** The messages between a lab's servers that a picture shows although they changed nothing. */
record LabMessages(Timeline timeline) {

  /** More lost messages are the network's habit, and not why a rule broke. */
  private static final int FEW = 3;

  /**
   * The messages that prove what broke, with their ends, and the answers to them that are lost. A
   * candidate's lane says what it does, and nobody waits for the answer to a copy.
   */
  BitSet ofProof(BitSet proof) {
    BitSet shown = new BitSet();
    BitSet copies = new BitSet();
    for (Arrow arrow : timeline.isPaxos() ? List.<Arrow>of() : timeline.arrows()) {
      int asked = timeline.matter().sentAt(arrow.start());
      copies.set(Math.max(0, arrow.end()), arrow.copy());
      if (arrow.end() < proof.length()
          && !arrow.copy()
          && !arrow.loopback()
          && !timeline.table().asksForVote(arrow.start())
          && (arrow.kind() == Arrow.Kind.REQUEST || !arrow.follows(copies, timeline))
          && (proof.get(arrow.start()) || (arrow.isLost() && asked >= 0 && proof.get(asked)))) {
        arrow.addTo(shown);
      }
    }
    timeline.trace().findings().forEach(f -> missed(f).forEach(a -> a.addTo(shown)));
    return shown;
  }

  /** Lost messages of a server that broke a law, or of its receiver, since the proof began. */
  private List<Arrow> missed(Finding finding) {
    int first = finding.marks().stream().mapToInt(timeline::indexOf).min().orElse(-1);
    if (finding.law() == null || first < 0) {
      return List.of();
    }
    List<Arrow> lost =
        timeline.arrows().stream()
            .filter(arrow -> arrow.isLost() && !arrow.copy() && !arrow.isOfClient(timeline))
            .filter(arrow -> arrow.start() > first && arrow.end() < timeline.indexOf(finding))
            .filter(arrow -> arrow.from() == finding.peer() || arrow.to() == finding.peer())
            .toList();
    return lost.size() <= FEW ? lost : List.of();
  }
}
