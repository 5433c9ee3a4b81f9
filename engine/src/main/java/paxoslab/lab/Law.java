package paxoslab.lab;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;

/**
 * Declares an invariant over a lab's messages. The simulator checks it at each message of each run,
 * and reports a violation with the student's line and the earlier messages that prove it.
 *
 * <pre>{@code
 * Law.of("one-vote", "A server votes for one candidate in a term.")
 *     .from("Raft, figure 2, RequestVote 2")
 *     .answers(
 *         VoteArgs.class,
 *         (now, vote, reply) -> {
 *           if (reply.ok()) {
 *             now.mustStay(
 *                 now.node() + "'s vote in term " + vote.term(),
 *                 vote.candidate(),
 *                 "{p} voted for {new}, and had voted for {old} in the same term.");
 *           }
 *         });
 * }</pre>
 *
 * <p>A check gets the {@link Moment} first, then the message as the lab's own record. An invariant
 * may keep more state in variables, because {@link Lab#laws} is called for each run.
 */
public final class Law {
  /** A check of a request. */
  @FunctionalInterface
  public interface OfRequest<Q> {
    void judge(Moment now, Q request);
  }

  /** A check of a reply, together with its request. */
  @FunctionalInterface
  public interface OfAnswer<Q, A> {
    void judge(Moment now, Q request, A answer);
  }

  /**
   * A check, and the kind of event and type of request that trigger it.
   *
   * @param skipsRepeats true if it is skipped when a node repeats a request
   * @param ofRequest null if it checks replies
   */
  record Clause(
      Class<? extends TraceEvent> when,
      Class<?> type,
      boolean skipsRepeats,
      @Nullable OfRequest<?> ofRequest,
      @Nullable OfAnswer<?, ?> ofAnswer) {
    /** Checks a request of this clause's type. The reply is null unless one is sent or arrives. */
    @SuppressWarnings("unchecked") // A lab's servers reply to a Request<A> with an A.
    void judge(Moment now, Object request, @Nullable Object answer) {
      if (ofRequest != null) {
        ((OfRequest<Object>) ofRequest).judge(now, request);
      } else {
        ((OfAnswer<Object, Object>) requireNonNull(ofAnswer))
            .judge(now, request, requireNonNull(answer));
      }
    }
  }

  final List<Clause> clauses = new ArrayList<>();
  final List<Consumer<Moment>> restarts = new ArrayList<>();
  final List<Consumer<Moment>> stalls = new ArrayList<>();
  final List<Function<String, Optional<RejectionContext>>> contexts = new ArrayList<>();
  final List<String> shown = new ArrayList<>();
  private RuleEntry rule;

  /** False if its facts must be guessed from its id and its sentences. */
  boolean declaresFacts;

  boolean countsVotes;
  boolean aboutDuplicates;

  /** The continuing lab that teaches this invariant; "" for the lab that declares it. */
  String taughtIn = "";

  private Law(RuleEntry rule) {
    this.rule = rule;
  }

  /**
   * Creates an invariant that no correct server violates. A run that violates it fails.
   *
   * @param id its name in reports and in seeded bugs, such as {@code one-vote}
   * @param sentence what it requires, for the student
   */
  public static Law of(String id, String sentence) {
    return new Law(RuleEntry.ofLab(Severity.HARD, id, sentence, "the lab's rules", ""));
  }

  /**
   * Makes it a warning: a run that violates it continues, and the report mentions it at no cost.
   */
  public Law asAdvice() {
    return with(Severity.ADVICE, rule.source(), rule.question());
  }

  /** Sets the invariant's source, such as "Raft, figure 2". */
  public Law from(String source) {
    return with(rule.severity(), source, rule.question());
  }

  /**
   * Adds a question that guides the student; {@code {p}} is the node that violated the invariant.
   */
  public Law asks(String question) {
    return with(rule.severity(), rule.source(), question);
  }

  /** Names the message fields whose values the diagram of a violation should show. */
  public Law shows(String... fields) {
    shown.addAll(List.of(fields));
    return this;
  }

  /**
   * Makes diagrams use only the facts that the invariant and its moments declare. Without this,
   * they are guessed from its id and its sentences.
   */
  public Law declaresFacts() {
    declaresFacts = true;
    return this;
  }

  /** Declares that a violation lacks a quorum, so its diagram keeps the servers that are silent. */
  public Law countsVotes() {
    countsVotes = true;
    return this;
  }

  /**
   * Declares that a violation is about a client's operation that is executed twice, or whose id is
   * wrong. Its diagram shows each request of that operation, with its number.
   */
  public Law aboutDuplicates() {
    aboutDuplicates = true;
    return this;
  }

  private Law with(Severity severity, String source, String question) {
    rule = RuleEntry.ofLab(severity, rule.id(), rule.sentence(), source, question);
    return this;
  }

  /** Adds a check for when a node sends a request of this type. */
  public <Q extends Request<?>> Law sends(Class<Q> type, OfRequest<? super Q> judge) {
    return on(Send.class, type, judge);
  }

  /**
   * As {@link #sends}, but skips a request that equals the node's previous one to the same
   * receiver, unless the node has restarted since. Most heartbeats and retries do, so this is much
   * faster for an invariant that learns nothing from them.
   */
  public <Q extends Request<?>> Law sendsNew(Class<Q> type, OfRequest<? super Q> judge) {
    clauses.add(new Clause(Send.class, type, true, judge, null));
    return this;
  }

  /** Adds a check for when a node receives a request of this type, before it replies. */
  public <Q extends Request<?>> Law receives(Class<Q> type, OfRequest<? super Q> judge) {
    return on(Deliver.class, type, judge);
  }

  /**
   * Adds a check for when a node replies to a request of this type. An equal reply to a duplicate
   * of the request isn't checked again, because the node may have cached it.
   */
  public <A extends Record, Q extends Request<A>> Law answers(
      Class<Q> type, OfAnswer<? super Q, ? super A> judge) {
    return on(Reply.class, type, judge);
  }

  /** Adds a check for when a node receives the reply to its own request of this type. */
  public <A extends Record, Q extends Request<A>> Law receivesAnswer(
      Class<Q> type, OfAnswer<? super Q, ? super A> judge) {
    return on(DeliverReply.class, type, judge);
  }

  /**
   * Adds a check for when a node writes a record of this type to its disk, alone or nested in
   * another. A record that it writes again under the same name is checked only once.
   */
  public <R extends Record> Law writes(Class<R> type, OfRequest<? super R> judge) {
    return on(Disk.class, type, judge);
  }

  /**
   * Applies the checks added so far for one type of request to another type, too.
   *
   * @param request converts a request of the other type to the first type
   * @param answer converts its reply
   */
  public <A extends Record, Q extends Request<A>, B extends Record, R extends Request<B>> Law alike(
      Class<Q> type,
      Class<R> other,
      Function<? super R, Q> request,
      BiFunction<? super R, ? super B, A> answer) {
    for (Clause clause : List.copyOf(clauses)) {
      if (clause.type() == type && clause.ofRequest() != null) {
        OfRequest<R> same = (now, its) -> clause.judge(now, request.apply(its), null);
        clauses.add(new Clause(clause.when(), other, clause.skipsRepeats(), same, null));
      } else if (clause.type() == type) {
        OfAnswer<R, B> same =
            (now, its, reply) -> clause.judge(now, request.apply(its), answer.apply(its, reply));
        on(clause.when(), other, same);
      }
    }
    return this;
  }

  /** Names the continuing lab that teaches this invariant. Only that lab's students see it. */
  public Law taughtIn(String lab) {
    taughtIn = lab;
    return this;
  }

  /** Adds a check for when a server restarts from its disk after a crash. */
  public Law restarts(Consumer<Moment> judge) {
    restarts.add(judge);
    return this;
  }

  /**
   * Adds a check for a run that failed without violating an invariant: an operation didn't
   * complete, or an expectation of the test failed. The check gets the run's last moment, and may
   * report what a node has left undone. The first invariant that {@linkplain Moment#breaks reports
   * a violation} here replaces the symptom, even if it is otherwise {@linkplain #asAdvice a
   * warning}.
   *
   * <p>The check can't make a run fail. Its violation counts as a missed bound, which allows
   * partial credit where the failed expectation would not.
   */
  public Law stalls(Consumer<Moment> judge) {
    stalls.add(judge);
    return this;
  }

  /**
   * Adds facts to the report of an operation that servers keep rejecting or ignoring, if no
   * invariant explains that. The function gets the client's name when the run is over. It changes
   * neither the violated rule nor the points.
   */
  public Law describesRejections(Function<String, Optional<RejectionContext>> context) {
    contexts.add(context);
    return this;
  }

  private Law on(Class<? extends TraceEvent> when, Class<?> type, OfRequest<?> judge) {
    clauses.add(new Clause(when, type, false, judge, null));
    return this;
  }

  private Law on(Class<? extends TraceEvent> when, Class<?> type, OfAnswer<?, ?> judge) {
    clauses.add(new Clause(when, type, false, null, judge));
    return this;
  }

  /** The rule with another question, or with its own if that is null. */
  RuleEntry asking(@Nullable String question) {
    return question == null ? rule : new Law(rule).asks(question).rule;
  }

  RuleEntry rule() {
    return rule;
  }
}
