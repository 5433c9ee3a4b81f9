package paxoslab.api;

/**
 * One peer of a Paxos group. A group agrees on a sequence of values, one for each
 * <em>instance</em>; instances are numbered from 0 ({@code seq}), and are independent of each
 * other.
 *
 * <p>The peers of a group are fixed. They may be cut off from each other, be slow, or stop
 * permanently. They restart only in labs that say so, and then keep only their {@link Disk}; that
 * lab's handout says which results of these methods a restart may undo. Messages may be lost, be
 * delivered twice, late, and in any order, but are never changed.
 *
 * <p>The first six methods are called by the application. They return immediately: no virtual time
 * passes in them, and they may not wait. The last four are called by the network, each in its own
 * task; they may wait.
 *
 * <p><b>Agreement:</b> no two peers ever report different values as chosen for one instance, and
 * each chosen value is one that some peer's application passed to {@code start} for it.
 * <b>Progress:</b> while a majority of the peers is alive and connected, each instance started at
 * one of them is decided, and that peer learns the decision.
 *
 * <p>An instance below {@link #min()} is forgotten: the peer holds no memory of it, and replies to
 * its prepare or accept with {@code ok=false} and any {@code n}.
 */
public interface Paxos {
  /**
   * Proposes a value for an instance, and returns immediately. The peer keeps trying until the
   * instance is decided, or its application is done with it, however long that takes.
   *
   * <p>Does nothing, and sends nothing, if {@code seq < min()}. Several peers may start the same
   * instance with different values; one peer may start one instance twice; a peer that missed the
   * decision learns it once it starts the instance. Instances may be started in any order, with
   * gaps.
   *
   * @param seq the instance, 0 or above
   * @param value the value to propose, never null; of the types listed at {@link Env#call}
   */
  void start(int seq, Object value);

  /**
   * Returns the outcome of an instance, as far as this peer knows it. Local: sends nothing, and
   * changes nothing; asking for an unknown instance doesn't raise {@link #max()}.
   *
   * <p>CHOSEN once the peer has learned the decision, at the latest when it has handled {@code
   * choose} for the instance; it changes only to FORGOTTEN. FORGOTTEN exactly when {@code seq <
   * min()}. Else PENDING. Only CHOSEN should come with a value.
   *
   * @param seq the instance
   * @return CHOSEN with the value, PENDING or FORGOTTEN
   */
  Status status(int seq);

  /**
   * The application at this peer no longer needs any instance up to this one, decided or not, so
   * this peer need not learn their decisions. The peer must send this number to the other peers
   * with {@code updateDoneSeqs}.
   *
   * @param seq the highest instance no longer needed; a lower number than in an earlier call has no
   *     effect, and a number above {@link #max()} is legal
   */
  void done(int seq);

  /**
   * The highest instance known to this peer: one that was started here, or for which a prepare,
   * accept or choose arrived. Never decreases, not even when instances are forgotten. Not raised by
   * {@code status}, {@code done} or {@code updateDoneSeqs}, nor by a request for a forgotten
   * instance.
   *
   * @return its number, or -1 if there is none
   */
  int max();

  /**
   * The lowest instance that some peer's application may still need: 1 + the minimum, over
   * <em>all</em> peers, of the highest number that each is known to have passed to {@code done} (-1
   * if none). So it is 0 at first, and can't rise until this peer has heard from every peer,
   * including those that are dead by now. Never decreases.
   *
   * <p>It must be up to date within 10 s of virtual time after all links are healed and one more
   * instance is decided at this peer, even if messages were lost before. When it rises, the peer
   * discards all state of the instances below: their values must be unreachable from this peer, its
   * tasks included, within 30 s.
   *
   * @return its number
   */
  int min();

  /**
   * Stops this peer permanently. Its tasks end at their next use of {@link Env}, and nothing is
   * delivered to it any more, so the method may be empty.
   */
  void kill();

  /**
   * An acceptor's reply to phase 1. Promises {@code args.n()} only if it is above every ballot that
   * this acceptor has promised or accepted for the instance. The promise carries the proposal with
   * the highest ballot that it has accepted. (Paxos Made Simple, section 2.2, phase 1.) A peer that
   * knows the decision keeps replying like this. A duplicate may get the first reply again.
   *
   * @param args the instance and the ballot
   * @return the promise, or a rejection with the ballot that was promised before
   */
  PrepareReply prepare(PrepareArgs args);

  /**
   * An acceptor's reply to phase 2. Accepts unless it has promised a ballot above {@code args.n()};
   * to accept a ballot is also to promise it. (Paxos Made Simple, P1a, and section 2.2, phase 2.)
   *
   * @param args the instance and the proposal
   * @return whether it was accepted
   */
  AcceptReply accept(AcceptArgs args);

  /**
   * Tells this learner the decision. Whatever its acceptor promised or accepted, it reports CHOSEN
   * from now on. (Paxos Made Simple, section 2.3.)
   *
   * @param args the instance and its chosen value
   * @return ok; either answer if the instance is forgotten, or the application is done with it
   */
  ChooseReply choose(ChooseArgs args);

  /**
   * Another peer reports up to which instance its application is done. Reports may arrive twice and
   * out of order: the highest counts. They let {@link #min()} rise; a sender may repeat its report
   * until it is acknowledged.
   *
   * @param args the sender's index, and the highest number that its application passed to done
   * @return ok, always: an acknowledgement
   */
  SeqReply updateDoneSeqs(SeqArgs args);
}
