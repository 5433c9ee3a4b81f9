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
 * A rule over a lab's messages. The lab judges it at each message of each run. A message that
 * breaks it is reported with the student's line and with the earlier messages that forbid it.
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
 * <p>A judge gets the {@link Moment} first, then the message as the lab's own record. A law may
 * remember more in variables, because {@link Lab#laws} is called for each run.
 */
public final class Law {
  /** Judges a request. */
  @FunctionalInterface
  public interface OfRequest<Q> {
    void judge(Moment now, Q request);
  }

  /** Judges an answer, with the request to which it belongs. */
  @FunctionalInterface
  public interface OfAnswer<Q, A> {
    void judge(Moment now, Q request, A answer);
  }

  /**
   * A judge, and the kind of event and type of request at which it is asked.
   *
   * @param skipsRepeats true if it isn't asked when a node repeats a request
   * @param ofRequest null if it is a judge of answers
   */
  record Clause(
      Class<? extends TraceEvent> when,
      Class<?> type,
      boolean skipsRepeats,
      @Nullable OfRequest<?> ofRequest,
      @Nullable OfAnswer<?, ?> ofAnswer) {
    /** Judges a request of this clause's type; it has an answer where one is given or arrives. */
    @SuppressWarnings("unchecked") // The lab's servers answer a Request<A> by an A.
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

  /** The name of a lab that continues this one; "" for this one. */
  String taughtIn = "";

  private Law(RuleEntry rule) {
    this.rule = rule;
  }

  /**
   * Begins a law that no correct server breaks: a run that breaks it fails.
   *
   * @param id names it in reports and in known mistakes, such as {@code one-vote}
   * @param sentence what it demands, for the student
   */
  public static Law of(String id, String sentence) {
    return new Law(RuleEntry.ofLab(Severity.HARD, id, sentence, "the lab's rules", ""));
  }

  /** Makes it advice: a run that breaks it goes on, and the report mentions it at no cost. */
  public Law asAdvice() {
    return with(Severity.ADVICE, rule.source(), rule.question());
  }

  /** Says where the law comes from, such as "Raft, figure 2". */
  public Law from(String source) {
    return with(rule.severity(), source, rule.question());
  }

  /** Adds a question that leads a student on; {@code {p}} is the node that broke the law. */
  public Law asks(String question) {
    return with(rule.severity(), rule.source(), question);
  }

  /** Names the message fields whose values the diagram of a violation should show. */
  public Law shows(String... fields) {
    shown.addAll(List.of(fields));
    return this;
  }

  private Law with(Severity severity, String source, String question) {
    rule = RuleEntry.ofLab(severity, rule.id(), rule.sentence(), source, question);
    return this;
  }

  /** Judges a node that sends a request of this type. */
  public <Q extends Request<?>> Law sends(Class<Q> type, OfRequest<? super Q> judge) {
    return on(Send.class, type, judge);
  }

  /**
   * As {@link #sends}, but skips a request that equals the node's previous one to the same
   * receiver, unless the node has restarted since. Most heartbeats and retries do, so this is much
   * faster for a law that learns nothing from them.
   */
  public <Q extends Request<?>> Law sendsNew(Class<Q> type, OfRequest<? super Q> judge) {
    clauses.add(new Clause(Send.class, type, true, judge, null));
    return this;
  }

  /** Judges a node that receives a request of this type, before it answers. */
  public <Q extends Request<?>> Law receives(Class<Q> type, OfRequest<? super Q> judge) {
    return on(Deliver.class, type, judge);
  }

  /**
   * Judges a node that answers a request of this type. An answer that a node repeats because the
   * same request has arrived again is judged once: it may come from the node's memory.
   */
  public <A extends Record, Q extends Request<A>> Law answers(
      Class<Q> type, OfAnswer<? super Q, ? super A> judge) {
    return on(Reply.class, type, judge);
  }

  /** Judges a node that receives the answer to its own request of this type. */
  public <A extends Record, Q extends Request<A>> Law receivesAnswer(
      Class<Q> type, OfAnswer<? super Q, ? super A> judge) {
    return on(DeliverReply.class, type, judge);
  }

  /**
   * Judges a node that writes a record of this type to its disk, alone or in another one. A record
   * that it writes again under the same name is judged once.
   */
  public <R extends Record> Law writes(Class<R> type, OfRequest<? super R> judge) {
    return on(Disk.class, type, judge);
  }

  /**
   * Lets all that this law says of one type of request hold for another type, too.
   *
   * @param request the request of the first type that one of the other stands for
   * @param answer the same for its answer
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

  /** Says that only a lab that continues this one teaches the law: only its students see it. */
  public Law taughtIn(String lab) {
    taughtIn = lab;
    return this;
  }

  /** Judges a server that comes back from a crash with nothing but its disk. */
  public Law restarts(Consumer<Moment> judge) {
    restarts.add(judge);
    return this;
  }

  /**
   * Judges a run that has failed although no law broke: an operation is not complete, or a lesson
   * expected something in vain. The judge gets the run's last moment, and may say what a node has
   * left undone: the first law that {@linkplain Moment#breaks breaks} here takes the place of the
   * symptom, also if it is {@linkplain #asAdvice advice} otherwise. It can't make a run fail, but
   * it counts as a missed bound, which allows partial credit where the failed expectation would
   * not.
   */
  public Law stalls(Consumer<Moment> judge) {
    stalls.add(judge);
    return this;
  }

  /**
   * Adds facts to the report of an operation that servers keep rejecting, if no law explains that.
   * The function gets the client's name when the run is over. It changes neither rule nor points.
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

  /** The rule with another question; with its own for null. */
  RuleEntry asking(@Nullable String question) {
    return question == null ? rule : new Law(rule).asks(question).rule;
  }

  RuleEntry rule() {
    return rule;
  }
}
