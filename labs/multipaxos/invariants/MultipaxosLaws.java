package multipaxos.invariants;

import java.util.List;
import java.util.stream.Stream;
import paxoslab.lab.Law;

/** The invariants of the three roles in Paxos Made Simple. */
public final class MultipaxosLaws {
  private MultipaxosLaws() {}

  /** The invariants for one run. The acceptor's come first, because they record the votes. */
  public static List<Law> all() {
    Votes votes = new Votes();
    Promises promises = new Promises();
    return Stream.of(
            new AcceptorLaws(votes, promises).all(),
            new ProposerLaws(votes, promises).all(),
            new LearnerLaws(votes).all())
        .flatMap(List::stream)
        .toList();
  }
}
