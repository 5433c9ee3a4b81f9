package paxoslab.check.ballots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.wire.Value;

/** Tests the state that {@link BallotBook} reconstructs from a run's events. */
class BallotBookTest {
  private static BallotBook after(TraceBuilder built) {
    BallotBook book = new BallotBook(built.trace().header());
    built.trace().events().forEach(book::see);
    return book;
  }

  @Test
  void acceptorStateIsReconstructedFromReplies() {
    TraceBuilder built = TraceBuilder.peers(3).start(0, "a").prepare(0, 1, 3);
    built.accept(0, 1, 3, "a").prepare(2, 1, 5, 3, "a").acceptRefused(0, 2, 3, "a");
    InstanceRecord instance = after(built).instance(0);

    AcceptorRecord acceptor = instance.acceptor(1);
    assertThat(acceptor.promised().ballot()).isEqualTo(5);
    assertThat(acceptor.promised().sender()).isEqualTo(2);
    assertThat(acceptor.highest().ballot()).isEqualTo(3);
    assertThat(acceptor.highest().value()).isEqualTo(new Value.Text("a"));
    assertThat(instance.acceptor(2).promised()).as("a refusal").isEqualTo(Promised.NOTHING);
  }

  @Test
  void ballotRecordsWhoPromisedAndAcceptedIt() {
    TraceBuilder built = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    built.round(0, 3, "a", 0, 1).prepare(2, 1, 5, 3, "a");
    List<Ballot> ballots = List.copyOf(after(built).instance(0).ballots());

    assertThat(ballots).extracting(ballot -> ballot.number).containsExactly(3, 5);
    assertThat(ballots.get(0).rounds().getFirst().replies()).hasSize(4);
    Round later = ballots.get(1).rounds().getFirst();
    assertThat(later.asksItself()).isFalse();
    assertThat(later.promises)
        .extracting(Round.PromiseGot::acceptor, Round.PromiseGot::na)
        .containsExactly(tuple(1, 3));
  }

  @Test
  void resentOldReplyChangesNothing() {
    TraceBuilder built = TraceBuilder.peers(3).start(0, "a");
    int old = built.prepare(0, 1, 3).sendAccept(0, 1, 3, "a");
    built.duplicate(old).deliver(old).accepted(old).prepare(2, 1, 5, 3, "a");
    AcceptorRecord before = after(built).instance(0).acceptor(1);
    built.deliver(old).accepted(old);

    BallotBook book = after(built);
    assertThat(book.handling().repeatsAnswer).isTrue();
    assertThat(book.instance(0).acceptor(1).promised()).isEqualTo(before.promised());
    assertThat(book.instance(0).acceptor(1).highest()).isEqualTo(before.highest());
  }

  @Test
  void instanceIsDiscardedWhenEveryPeerHasForgottenIt() {
    TraceBuilder built = TraceBuilder.peers(2).start(0, "a").done(0, 0).done(1, 0).min(0, 1);
    assertThat(after(built).instance(0)).isNotNull();
    built.min(1, 1);
    assertThat(after(built).instance(0)).isNull();
    assertThat(after(built).instance(1)).isNotNull();
  }

  @Test
  void eventSeenTwiceCountsOnce() {
    TraceBuilder built = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    BallotBook book = after(built);
    built.trace().events().forEach(book::see);
    assertThat(book.instance(0).round(0, 3).promises).hasSize(2);
  }

  @Test
  void majorityIsMoreThanHalf() {
    assertThat(
            List.of(1, 2, 3, 4, 5, 10).stream().map(n -> after(TraceBuilder.peers(n)).majority()))
        .containsExactly(1, 2, 2, 3, 3, 6);
  }
}
