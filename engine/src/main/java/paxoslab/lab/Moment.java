package paxoslab.lab;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * An event of a run, as an invariant ({@link Law}) sees it: a node sends a request, receives a
 * message, replies, writes to its disk, or restarts after a crash. Lab authors use a moment in
 * three ways:
 *
 * <ul>
 *   <li>To query the run, with methods such as {@link #node} and {@link #hasOnDisk}.
 *   <li>To report a violation, with {@link #breaks} or {@link #mustStay}. The violating moment and
 *       the other moments that the invariant passes as evidence form the violation's <i>proof</i>.
 *   <li>To describe its role in a proof for reports and diagrams, with methods such as {@link
 *       #step}. Each returns an annotated copy.
 * </ul>
 *
 * <pre>{@code
 * now.step("{p} votes again, for {other}")
 *     .breaks("{p} voted twice.", firstVote.step("{p} votes in term %d", term));
 * }</pre>
 *
 * <p>In these texts, {@code {p}} stands for the node. In those of {@link #mustStay} and {@link
 * #mustNotFall}, {@code {new}} is the current value, and {@code {old}} the earlier one.
 *
 * <p>Each method that reports a violation takes either a sentence, which is shown whole, or a
 * {@link ViolationMessage}, which has a separate headline.
 */
public final class Moment {
  /**
   * The data that all invariants' moments share at one event.
   *
   * @param id the event's id
   * @param micros the event's virtual time
   * @param node the index of the node at which the event happens
   * @param other the node at the message's other end
   * @param startId for a reply that is sent, the id of its request's arrival; otherwise the event's
   *     own id
   */
  record Context(
      LawChecks checks, TraceEvent event, int id, long micros, int node, int other, int startId) {}

  /** A lazily formatted text, because most moments never become evidence. */
  private record LazyText(String format, Object... values) {}

  private final Law law;
  private final Context context;

  // The annotations. They are set only on a fresh copy, and the methods that set them explain them.
  private @Nullable LazyText step;
  private @Nullable LazyText label;
  private @Nullable LazyText caption;
  private boolean isCause;
  private Finding.Clue clue = Finding.Clue.NONE;
  @Nullable String question;
  @Nullable String bug;
  List<String> shownFields = List.of();
  List<String> commands = List.of();
  int logIndex; // 0 if there is none
  List<String> involvedNodes = List.of();

  Moment(Law law, Context context) {
    this.law = law;
    this.context = context;
  }

  TraceEvent event() {
    return context.event;
  }

  /** The name of the node that sends, receives, replies or restarts, such as {@code s1}. */
  public String node() {
    return context.checks.nodes.name(context.node);
  }

  /** The name of the node at the message's other end. */
  public String other() {
    return context.checks.nodes.name(context.other);
  }

  /** The moment at which this moment's request was sent. */
  public Moment sent() {
    TraceEvent.Send send = context.checks.request(context.event);
    return new Moment(law, context.checks.contextOf(send, send.to(), send.id()));
  }

  /**
   * Returns this moment as a step of a proof. If it violates the invariant, or is evidence for a
   * violation, diagrams give it a number and a box with this text: {@code earlier.step("{p} votes
   * for %s", candidate)}.
   *
   * @param format a format without a full stop; {@code {p}} is this moment's node, and {@code
   *     {other}} is the node at the message's other end
   */
  public Moment step(String format, Object... values) {
    Moment copy = copy();
    copy.step = new LazyText(format, values);
    copy.isCause = false;
    return copy;
  }

  /**
   * As {@link #step}, for the step that contains the bug, if a later one only exposes it. Reports
   * then name this step's line; for an arriving reply, that is the line of its call.
   *
   * <p>If a node sends a wrong request, an invariant may mark several replies that the node
   * received as possible causes. If their {@linkplain #at clue} names the wrong field, such as
   * {@code .leaderCommit()}, the simulator replays the node, and keeps the first reply after which
   * it sends the wrong value.
   */
  public Moment cause(String format, Object... values) {
    Moment copy = step(format, values);
    copy.isCause = true;
    return copy;
  }

  /**
   * Returns this step with a diagram label of two to five words, in the format of {@link #step}.
   */
  public Moment label(String format, Object... values) {
    Moment copy = copy();
    copy.label = new LazyText(format, values);
    return copy;
  }

  /**
   * Returns this moment with a caption for the diagram, in the format of {@link #step}. Unlike a
   * step, a caption doesn't change which messages are drawn, and reports don't show it.
   */
  public Moment caption(String format, Object... values) {
    Moment copy = copy();
    copy.caption = new LazyText(format, values);
    return copy;
  }

  /**
   * Returns this step with a clue to its source line. If the step is the cause, reports name the
   * first line that the node executes in it and that contains one of these names.
   *
   * @param names each is a constructor ({@code new Entry}), a method of an API or the JDK ({@code
   *     .term()}), an assignment ({@code term=}), or a part of an identifier in any letter case.
   *     The last two are unreliable, because students choose their own names. {@code "log & clear"}
   *     requires both words on one line
   */
  public Moment at(String... names) {
    return withClue(new Finding.Clue(List.of(names), /* decides= */ false));
  }

  /**
   * As {@link #at}, for a step that takes a wrong branch. Only those conditions are searched that
   * decide whether the reply is a rejection or, if the step isn't a reply, what it writes to the
   * disk. If none contains one of the names, reports name the last of these conditions.
   */
  public Moment decidedAt(String... names) {
    return withClue(new Finding.Clue(List.of(names), /* decides= */ true));
  }

  private Moment withClue(Finding.Clue newClue) {
    Moment copy = copy();
    copy.clue = newClue;
    return copy;
  }

  /** Returns this moment with a question that fits its bug better than the invariant's own. */
  public Moment asks(String newQuestion) {
    Moment copy = copy();
    copy.question = newQuestion;
    return copy;
  }

  /**
   * Returns this moment with a name for the bug that it shows. A report normally has one entry per
   * invariant. Violations whose proofs name the same bug share a separate entry, whichever
   * invariants they violate.
   */
  public Moment bug(String id) {
    Moment copy = copy();
    copy.bug = id;
    return copy;
  }

  /** This moment with further fields for the diagram, as in {@link Law#shows}. */
  public Moment shows(String... fields) {
    Moment copy = copy();
    copy.shownFields = List.of(fields);
    return copy;
  }

  /** Returns this moment with the log index that the diagram of its proof highlights. */
  public Moment entry(int index) {
    Moment copy = copy();
    copy.logIndex = index;
    return copy;
  }

  /**
   * Returns this moment with the commands that its proof is about, the wrong one first. The diagram
   * shows where servers add them to their logs.
   */
  public Moment commands(String... texts) {
    Moment copy = copy();
    copy.commands = Arrays.asList(texts);
    return copy;
  }

  /** Returns this moment with nodes that the diagram must keep, although no step involves them. */
  public Moment involves(String... nodes) {
    Moment copy = copy();
    copy.involvedNodes = Arrays.asList(nodes);
    return copy;
  }

  /** Whether this moment's step has a node as its subject or as an argument. */
  boolean refersTo(String name) {
    if (step == null) {
      return false;
    }
    return name.equals(node())
        || (name.equals(other()) && step.format.contains("{other}"))
        || Arrays.asList(step.values).contains(name);
  }

  private Moment copy() {
    Moment copy = new Moment(law, context);
    copy.step = step;
    copy.label = label;
    copy.caption = caption;
    copy.isCause = isCause;
    copy.clue = clue;
    copy.question = question;
    copy.bug = bug;
    copy.shownFields = shownFields;
    copy.commands = commands;
    copy.logIndex = logIndex;
    copy.involvedNodes = involvedNodes;
    return copy;
  }

  private String render(@Nullable LazyText text) {
    return text == null ? "" : insertNames(text.format).formatted(text.values);
  }

  /** Replaces <code>{p}</code> and <code>{other}</code>. */
  String insertNames(String text) {
    return text.replace("{p}", node()).replace("{other}", other());
  }

  Optional<Finding.Step> asCaption() {
    return Optional.ofNullable(caption).map(text -> new Finding.Step(context.id, render(text)));
  }

  /** Returns this moment as a step of a violation; empty if it was given no step text. */
  Optional<Finding.Step> asStep() {
    return Optional.ofNullable(step)
        .map(text ->
            new Finding.Step(
                context.id, render(text), render(label), isCause, clue, /* line= */ null));
  }

  /** This moment's request as reports show it, with the lab's {@linkplain Lab#words labels}. */
  public String words() {
    return context.checks.requestLabel(context.event);
  }

  /**
   * The client's operation for which the request was sent, such as {@code get("a")}; "" for a
   * message between servers.
   */
  public String operation() {
    return context.checks.candidateCauses.describeOperation(context.event);
  }

  /** The method name of the {@link #operation}, such as {@code get}; "" between servers. */
  public String operationName() {
    return context
        .checks
        .candidateCauses
        .operation(context.event)
        .map(TraceEvent.Invoke::op)
        .orElse("");
  }

  /** True if this message belongs to a client's operation, and that has not returned yet. */
  public boolean isPending() {
    return context.checks.candidateCauses.isPending(context.event);
  }

  /**
   * True if the node was woken by a message of its base, the consensus protocol that replicates it.
   * That is so when {@code submit} or {@code catchUp} returns, but not after a timer or a message
   * of this lab.
   */
  public boolean reactsToBase() {
    return context.checks.messages.reactsToBase(context.event);
  }

  /**
   * Virtual time since the run began. Once a test has paused a node or slowed a disk, deadlines no
   * longer apply. A violation is then ignored if the invariant has called this method or {@link
   * #millisSince} for the same event.
   */
  public Duration time() {
    context.checks.reporter.recordClockRead(law);
    return Duration.ofSeconds(context.micros / 1_000_000, context.micros % 1_000_000 * 1_000);
  }

  /** The number of servers, dead ones too. */
  public int servers() {
    return context.checks.serverCount;
  }

  /** More than half of the servers. */
  public int majority() {
    return servers() / 2 + 1;
  }

  /**
   * Whether the other moment came before this one. For a reply, it must precede the request's
   * arrival, because what a server learns while it handles a request need not change its reply.
   */
  public boolean follows(Moment earlier) {
    return earlier.context.id < context.startId;
  }

  /** Whether the node's disk has this record, alone or nested in another, such as its log. */
  public boolean hasOnDisk(Record record) {
    return context.checks.nodes.isOnDisk(context.node, record);
  }

  /** All records of one of the lab's types on the node's disk, including those nested in others. */
  public <R extends Record> List<R> onDisk(Class<R> type) {
    return context.checks.nodes.recordsOnDisk(context.node, type);
  }

  /**
   * The write that last changed the records of this type; empty if there is none, or if a crash has
   * undone any of the node's writes since.
   */
  public Optional<Moment> lastChange(Class<? extends Record> type) {
    LawChecks checks = context.checks;
    return checks.nodes.lastChange(context.node, type).map(write -> checks.localMoment(law, write));
  }

  /** True if the node has crashed since an earlier moment. */
  public boolean crashedSince(Moment earlier) {
    return context.checks.nodes.restartedBetween(context.node, earlier.context.id, context.id);
  }

  /** True if the node is down at the end of the run so far. */
  public boolean isDown() {
    return context.checks.nodes.isDown(context.node);
  }

  /**
   * Whether the test controls the node, so that its actions say nothing about the student's code.
   */
  public boolean isPlayed() {
    return context.checks.nodes.isScripted(context.node);
  }

  /** The milliseconds from an earlier moment to this one. */
  public long millisSince(Moment earlier) {
    context.checks.reporter.recordClockRead(law);
    return (context.micros - earlier.context.micros) / 1_000;
  }

  /**
   * The first Paxos instance whose chosen value is or contains this record, among those that the
   * node has learned so far; empty if there is none.
   */
  public OptionalInt chosenAt(Record record) {
    return context.checks.nodes.chosenInstance(context.node, record);
  }

  /**
   * Remembers a value that must never change, even across crashes. It is a violation if another
   * value was remembered before.
   *
   * @param key any string, number or record that names the value, such as {@code s1's vote in term
   *     3}
   */
  public void mustStay(Object key, Object value, String sentence) {
    mustStay(key, value, ViolationMessage.whole(sentence));
  }

  /** As {@link #mustStay(Object, Object, String)}, with a separate headline. */
  public void mustStay(Object key, Object value, ViolationMessage message) {
    context.checks.memory(law).mustStay(this, key, value, message);
  }

  /**
   * Remembers a number that must never decrease. It is a violation if a higher one was known
   * {@linkplain #follows before}.
   *
   * @param key names the number, such as {@code s1's term}
   */
  public void mustNotFall(Object key, long number, String sentence) {
    mustNotFall(key, number, ViolationMessage.whole(sentence));
  }

  /** As {@link #mustNotFall(Object, long, String)}, with a separate headline. */
  public void mustNotFall(Object key, long number, ViolationMessage message) {
    context.checks.memory(law).mustNotFall(this, key, number, message);
  }

  /** Remembers a number for {@link #mustNotFall}, without checking it. */
  public void learns(Object key, long number) {
    context.checks.memory(law).learns(this, key, number);
  }

  /**
   * Reports that this moment violates the invariant, with other moments as evidence. If only a
   * later moment proves the violation, as when a server's message shows that it has lost data, call
   * this on the earlier moment at which it went wrong.
   *
   * @param sentence for the student, with names and numbers: who did what, and why that is wrong
   */
  public void breaks(String sentence, Moment other, Moment... more) {
    breaks(ViolationMessage.whole(sentence), other, more);
  }

  /** As {@link #breaks(String, Moment, Moment...)}, with a separate headline. */
  public void breaks(ViolationMessage message, Moment other, Moment... more) {
    breaks(message, Stream.concat(Stream.of(other), Stream.of(more)).toList());
  }

  /** As {@link #breaks(String, Moment, Moment...)}, with any number of other moments. */
  public void breaks(String sentence, Collection<Moment> others) {
    breaks(ViolationMessage.whole(sentence), others);
  }

  /** As {@link #breaks(String, Collection)}, with a separate headline. */
  public void breaks(ViolationMessage message, Collection<Moment> others) {
    context.checks.reporter.reportViolation(law, this, message, List.copyOf(others));
  }

  /** Reports that this message violates the invariant on its own, without other evidence. */
  public void breaksByItself(String sentence) {
    breaksByItself(ViolationMessage.whole(sentence));
  }

  /** As {@link #breaksByItself(String)}, with a separate headline. */
  public void breaksByItself(ViolationMessage message) {
    context.checks.reporter.reportViolation(law, this, message, List.of());
  }

  /**
   * Marks this moment as suspicious. It is reported as a violation only if a later reply to a
   * client proves harmful: either its result isn't linearizable, or it is a rejection and the
   * operation never completes. Use this for an action that some correct solutions compensate for.
   *
   * <p>If {@code reply} belongs to no client's operation, this moment is instead reported if the
   * node throws an index-out-of-bounds exception before it next sends a request to the {@link
   * #other} node.
   *
   * @param reply the moment at which a server sends that reply
   * @param more other moments that the sentence mentions
   */
  public void explains(Moment reply, String sentence, Moment... more) {
    explains(reply, ViolationMessage.whole(sentence), more);
  }

  /** As {@link #explains(Moment, String, Moment...)}, with a separate headline. */
  public void explains(Moment reply, ViolationMessage message, Moment... more) {
    context.checks.reporter.addCandidateCause(
        reply.law, this, context.other, reply, message, List.of(more));
  }

  /**
   * Marks a message whose fields can't be true, so that nothing may be inferred from them. If a
   * later violation of any law cites this moment, the report names this one instead. So it changes
   * no points.
   */
  public void isImpossible(String sentence) {
    isImpossible(ViolationMessage.whole(sentence));
  }

  /** As {@link #isImpossible(String)}, with a separate headline. */
  public void isImpossible(ViolationMessage message) {
    context.checks.reporter.addImpossibleMessage(law, this, message);
  }
}
