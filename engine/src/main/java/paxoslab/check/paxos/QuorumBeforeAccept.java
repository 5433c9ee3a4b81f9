package paxoslab.check.paxos;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.check.ballots.MiscountedVote;
import paxoslab.check.ballots.ReceivedVotes;
import paxoslab.check.ballots.Round;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.util.Phrases;

/**
 * An accept request is sent only after a majority of distinct acceptors' promises for its ballot
 * have reached the proposer.
 */
final class QuorumBeforeAccept extends Monitor {
  QuorumBeforeAccept(Run run) {
    super(Rules.QUORUM_BEFORE_ACCEPT, run);
  }

  void firstAccept(Send send, Round round) {
    if (round.mostPromisers() >= book.majority()) {
      round.awaitedMajority = true;
      return;
    }
    int promised = round.promisers().size();
    List<Integer> evidence = new ArrayList<>();
    round.promises.forEach(promise -> evidence.add(promise.at()));
    ReceivedVotes.RepeatedVote twice =
        round.promised.countedTwice(book.majority() - (round.ownPromise.isUnknown() ? 1 : 0));
    String why;
    Cause cause = null;
    if (twice != null) {
      why = twice.text(this::name);
      evidence.addAll(twice.evidence());
      cause = Cause.COUNTED_TWICE;
    } else {
      why = twoTasks(round);
      cause = why.isEmpty() ? null : Cause.SHARED_PROPOSAL;
      // A peer that takes half for a majority has never waited for one.
      int since = hasAwaited(round) ? TraceEvent.NONE : round.began;
      MiscountedVote stray =
          MiscountedVote.find(round, false, round.promisers(), since, send.id(), book.majority());
      if (why.isEmpty() && stray != null) {
        why = stray.text(book, round, false);
        evidence.add(stray.deliveryId());
        cause = Cause.MISCOUNTED;
      }
    }
    Round prepared = round.prepares.isEmpty() ? preparedInstead(round) : null;
    if (why.isEmpty() && prepared != null) {
      Round.PromiseGot adopted = reportOf(round.ballot, prepared);
      why =
          "It had prepared ballot %d%s"
              .formatted(
                  prepared.ballot,
                  adopted == null
                      ? ""
                      : "; %d is the accepted ballot that %s's promise reported"
                          .formatted(round.ballot, name(adopted.acceptor())));
      evidence.addAll(prepared.promised.events());
      cause = Cause.ANOTHER_PREPARED;
    } else if (why.isEmpty() && round.prepares.isEmpty()) {
      why = "It sent no prepare for that ballot";
      if (round.instance.ballots().size() == 1) {
        why +=
            ". Skipping phase 1 can be safe for an instance's first ballot, if only one peer may use"
                + " that ballot, as in Mencius; but this lab still requires promises";
      }
      cause = Cause.PHASE_SKIPPED;
    } else if (why.isEmpty() && isHalf(promised)) {
      cause = Cause.HALF_COUNTED;
    }
    // It may have asked its own acceptor without a message.
    String other = round.ownPromise.isUnasked() && !round.prepares.isEmpty() ? "other " : "";
    String none = other.isEmpty() ? "nobody" : "no other peer";
    String text =
        "%s sends accept %d for instance %d, but has promises for ballot %2$d from %s; a majority is %d of %d."
            .formatted(
                name(send.from()),
                round.ballot,
                round.instance.seq,
                promised == 0 ? none : "only " + Phrases.count(promised, other + "peer"),
                book.majority(),
                book.peers());
    report(round.instance.seq, violation(send, text, evidence, cause).followedBy(why));
  }

  /** The proposer's latest round, if a majority has promised it and no accept has followed. */
  private @Nullable Round preparedInstead(Round round) {
    Round latest = null;
    for (Round other : round.instance.rounds(round.proposer)) {
      latest = other != round && (latest == null || other.began > latest.began) ? other : latest;
    }
    return latest != null
            && latest.firstAccept == TraceEvent.NONE
            && latest.mostPromisers() >= book.majority()
        ? latest
        : null;
  }

  /** The promise that reported a value accepted at this ballot, or null. */
  private static Round.@Nullable PromiseGot reportOf(int ballot, Round prepared) {
    return prepared.promises.stream()
        .filter(promise -> promise.na() == ballot)
        .findFirst()
        .orElse(null);
  }

  private static boolean hasAwaited(Round round) {
    return round.instance.rounds(round.proposer).stream().anyMatch(other -> other.awaitedMajority);
  }
}
