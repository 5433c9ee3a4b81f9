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
 * <p>This class is a builder for lab authors. Methods such as {@link #sends} and {@link #answers}
 * register a check for one type of event. The others describe the invariant for reports and
 * diagrams. {@link LawChecks} runs the checks.
 *
 * <p>A check gets the event as a {@link Moment}, through which it reports a violation, and then the
 * message as the lab's own record. It may keep state in captured variables, because {@link
 * Lab#laws} creates new invariants for each run.
 */
public final class Law {
  /** A check of a request, or of a record that is written to disk. */
  @FunctionalInterface
  public interface OfRequest<Q> {
    void judge(Moment now, Q request);
  }

  /** A check of a reply, together with its request. */
  @FunctionalInterface
  public interface OfAnswer<Q, A> {
    void judge(Moment now, Q request, A reply);
  }

  /** A check, and the kind of event and type of request that trigger it. */
  sealed interface Clause {
    Class<? extends TraceEvent> eventType();

    Class<?> recordType();

    /** True if it is skipped when a node repeats a request. */
    boolean skipsRepeats();

    /** Checks a request of this clause's type. The reply is null unless one is sent or arrives. */
    void check(Moment now, Object request, @Nullable Object reply);
  }

  /** A check that takes only a request or a written record. */
  private record RequestClause(
      Class<? extends TraceEvent> eventType,
      Class<?> recordType,
      boolean skipsRepeats,
      OfRequest<?> body)
      implements Clause {
    @Override
    @SuppressWarnings("unchecked") // The request is of the record type.
    public void check(Moment now, Object request, @Nullable Object reply) {
      ((OfRequest<Object>) body).judge(now, request);
    }
  }

  /** A check that also takes the reply. */
  private record ReplyClause(
      Class<? extends TraceEvent> eventType, Class<?> recordType, OfAnswer<?, ?> body)
      implements Clause {
    @Override
    public boolean skipsRepeats() {
      return false;
    }

    @Override
    @SuppressWarnings("unchecked") // A lab's servers reply to a Request<A> with an A.
    public void check(Moment now, Object request, @Nullable Object reply) {
      ((OfAnswer<Object, Object>) body).judge(now, request, requireNonNull(reply));
    }
  }

  // The registered checks. Clauses check messages and disk writes.
  final List<Clause> clauses = new ArrayList<>();
  final List<Consumer<Moment>> restartChecks = new ArrayList<>();
  final List<Consumer<Moment>> stallChecks = new ArrayList<>();
  final List<Function<String, Optional<RejectionContext>>> rejectionDescribers = new ArrayList<>();

  /** The invariant's id, severity and texts, as reports show them. */
  private RuleEntry rule;

  // The facts for the diagram of a violation. The methods that set them explain them.
  final List<String> shownFields = new ArrayList<>();

  boolean countsVotes;
  boolean aboutDuplicates;

  /** The later lab that teaches this invariant; null if the lab that declares it does. */
  private @Nullable String taughtIn;

  private boolean isAboutSafety = true;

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
    return new Law(
        RuleEntry.ofLab(
            Severity.HARD, id, sentence, /* source= */ "the lab's rules", /* question= */ ""));
  }

  /** Makes a violation only a warning. The run continues, and loses no points. */
  public Law asAdvice() {
    return replaceRule(Severity.ADVICE, rule.source(), rule.question());
  }

  /**
   * Declares that a violation only delays or stops the service, as a late heartbeat does. The run
   * still fails, but the solution doesn't count as unsafe.
   */
  public Law notAboutSafety() {
    isAboutSafety = false;
    return this;
  }

  boolean protectsSafety() {
    return isAboutSafety && rule.severity() == Severity.HARD;
  }

  /** Sets the invariant's source, such as "Raft, figure 2". */
  public Law from(String source) {
    return replaceRule(rule.severity(), source, rule.question());
  }

  /**
   * Adds a question that guides the student; {@code {p}} is the node that violated the invariant.
   */
  public Law asks(String question) {
    return replaceRule(rule.severity(), rule.source(), question);
  }

  /** Names the message fields whose values the diagram of a violation should show. */
  public Law shows(String... fields) {
    shownFields.addAll(List.of(fields));
    return this;
  }

  /** Declares that a violation means a missing quorum, so its diagram also shows silent servers. */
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

  private Law replaceRule(Severity severity, String source, String question) {
    rule = RuleEntry.ofLab(severity, rule.id(), rule.sentence(), source, question);
    return this;
  }

  /** Adds a check for when a node sends a request of this type. */
  public <Q extends Request<?>> Law sends(Class<Q> type, OfRequest<? super Q> check) {
    return addClause(Send.class, type, check);
  }

  /**
   * As {@link #sends}, but skips a request that equals the node's previous one to the same
   * receiver, unless the node has restarted since. Most heartbeats and retries do, so this is much
   * faster for an invariant that learns nothing from them.
   */
  public <Q extends Request<?>> Law sendsNew(Class<Q> type, OfRequest<? super Q> check) {
    clauses.add(new RequestClause(Send.class, type, /* skipsRepeats= */ true, check));
    return this;
  }

  /** Adds a check for when a node receives a request of this type, before it replies. */
  public <Q extends Request<?>> Law receives(Class<Q> type, OfRequest<? super Q> check) {
    return addClause(Deliver.class, type, check);
  }

  /**
   * Adds a check for when a node replies to a request of this type. An equal reply to a duplicate
   * of the request isn't checked again, because the node may have cached it.
   */
  public <A extends Record, Q extends Request<A>> Law answers(
      Class<Q> type, OfAnswer<? super Q, ? super A> check) {
    return addClause(Reply.class, type, check);
  }

  /** Adds a check for when a node receives the reply to its own request of this type. */
  public <A extends Record, Q extends Request<A>> Law receivesAnswer(
      Class<Q> type, OfAnswer<? super Q, ? super A> check) {
    return addClause(DeliverReply.class, type, check);
  }

  /**
   * Adds a check for when a node writes a record of this type to its disk, alone or nested in
   * another. A record that it writes again under the same name is checked only once.
   */
  public <R extends Record> Law writes(Class<R> type, OfRequest<? super R> check) {
    return addClause(Disk.class, type, check);
  }

  /**
   * Applies the checks added so far for one type of request to another type, too. For example,
   * Raft's invariants treat a snapshot as a heartbeat.
   *
   * @param convertRequest converts a request of the other type to the first type
   * @param convertReply converts its reply
   */
  public <A extends Record, Q extends Request<A>, B extends Record, R extends Request<B>> Law alike(
      Class<Q> type,
      Class<R> otherType,
      Function<? super R, Q> convertRequest,
      BiFunction<? super R, ? super B, A> convertReply) {
    for (Clause clause : List.copyOf(clauses)) {
      if (clause.recordType() != type) {
        continue;
      }
      switch (clause) {
        case RequestClause _ -> {
          OfRequest<R> adapted =
              (now, request) -> clause.check(now, convertRequest.apply(request), /* reply= */ null);
          clauses.add(
              new RequestClause(clause.eventType(), otherType, clause.skipsRepeats(), adapted));
        }
        case ReplyClause _ -> {
          OfAnswer<R, B> adapted =
              (now, request, reply) ->
                  clause.check(
                      now, convertRequest.apply(request), convertReply.apply(request, reply));
          clauses.add(new ReplyClause(clause.eventType(), otherType, adapted));
        }
      }
    }
    return this;
  }

  /**
   * Names the later lab that teaches this invariant, as {@code snapshots} does for some of Raft's.
   * Only that lab lists the invariant for its students.
   */
  public Law taughtIn(String lab) {
    taughtIn = lab.isEmpty() ? null : lab;
    return this;
  }

  boolean isTaughtIn(String lab) {
    return taughtIn == null || taughtIn.equals(lab);
  }

  /** Adds a check for when a server restarts from its disk after a crash. */
  public Law restarts(Consumer<Moment> check) {
    restartChecks.add(check);
    return this;
  }

  /**
   * Adds a check for a run that failed without violating an invariant: an operation didn't
   * complete, or an expectation of the test failed. The check gets the run's last moment, and may
   * report what a node has left undone. The first invariant that {@linkplain Moment#breaks reports
   * a violation} here replaces the symptom, even if it is otherwise {@linkplain #asAdvice a
   * warning}.
   *
   * <p>The check can't make a passing run fail. Its violation has the severity {@link
   * Severity#BOUND}, like a missed time limit. Unlike a failed expectation, that severity allows
   * partial credit.
   */
  public Law stalls(Consumer<Moment> check) {
    stallChecks.add(check);
    return this;
  }

  /**
   * Adds sentences to the report of an operation that servers keep rejecting or ignoring, if no
   * invariant explains that. The function gets the client's name when the run is over. It changes
   * neither the violated rule nor the points.
   */
  public Law describesRejections(Function<String, Optional<RejectionContext>> context) {
    rejectionDescribers.add(context);
    return this;
  }

  private Law addClause(Class<? extends TraceEvent> when, Class<?> type, OfRequest<?> check) {
    clauses.add(new RequestClause(when, type, /* skipsRepeats= */ false, check));
    return this;
  }

  private Law addClause(Class<? extends TraceEvent> when, Class<?> type, OfAnswer<?, ?> check) {
    clauses.add(new ReplyClause(when, type, check));
    return this;
  }

  /** Returns the rule with this question for the student, or unchanged if the question is null. */
  RuleEntry ruleWithQuestion(@Nullable String question) {
    return question == null ? rule : new Law(rule).asks(question).rule;
  }

  RuleEntry rule() {
    return rule;
  }
}
