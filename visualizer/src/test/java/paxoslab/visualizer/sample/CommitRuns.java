package paxoslab.visualizer.sample;

import java.util.List;
import java.util.Map;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/** Two-phase commit, for a lab that declares nothing: s0 asks s1 and s2, and c0 asks s0. */
public final class CommitRuns {
  private CommitRuns() {}

  /** Both vote, and hear of the decision. */
  public static Trace passes() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    int vote = prepares(b);
    int done = asks(b, 2, "Decide", asks(b, 1, "Decide", b.deliverReply(vote)));
    b.deliverReply(done);
    return of(b, List.of());
  }

  /** The vote of s2 is lost, and s0 commits: a law forbids it because of what it had asked. */
  public static Trace commitsWithoutAVote() {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 1);
    int vote = prepares(b);
    int second = b.build().events().get(vote).cause() - 1;
    b.drop(vote, TraceEvent.Why.LOSS);
    int decides = b.send(0, 1, request("Decide"), b.after(500_000).timeout(second));
    RuleEntry law = RuleEntry.ofLab(Severity.HARD, "all-vote", "All vote yes.", "the lab", "");
    List<Integer> proof = List.of(second, decides);
    Finding finding =
        Finding.of(law, "s0 committed, and had a yes from s1 only.")
            .at(decides, 0)
            .shownBy(proof, Location.parse("PaxosPeer.java:88"))
            .marking(proof)
            .by(law);
    return of(b, List.of(finding));
  }

  /** The same, but what proves it is the only vote that arrived. */
  public static Trace commitsAfterOneVote() {
    Trace run = commitsWithoutAVote();
    Finding finding = run.findings().getFirst();
    List<Integer> proof =
        run.events().stream()
            .filter(e -> e instanceof TraceEvent.DeliverReply || e.id() == finding.at())
            .map(TraceEvent::id)
            .toList();
    Finding other = finding.shownBy(proof, finding.where()).marking(proof);
    return new Trace(run.header(), List.of(), run.events(), List.of(other));
  }

  /** The second vote as it leaves. */
  private static int prepares(TraceBuilder b) {
    int asked = b.deliver(b.send(3, 0, request("Book"), b.asks(3, "book", 1, "seat", null)));
    return asks(b, 2, "Prepare", b.deliverReply(asks(b, 1, "Prepare", asked)));
  }

  private static int asks(TraceBuilder b, int server, String type, int cause) {
    int sent = b.after(1000).send(0, server, request(type), cause);
    return b.reply(b.after(1000).deliver(sent), new LabReply(new Value.Struct("Done", List.of())));
  }

  private static LabRequest request(String type) {
    return new LabRequest(new Value.Struct(type, List.of()));
  }

  private static Trace of(TraceBuilder b, List<Finding> findings) {
    Trace run = b.build();
    Map<String, String> lab = Map.of(Header.LAB, "nowhere");
    Header header =
        new Header(
            "T", "test", 1, lab, run.header().nodes(), "hand", "", Header.RPC_TIMEOUT_MICROS);
    return new Trace(header, List.of(), run.events(), findings);
  }
}
