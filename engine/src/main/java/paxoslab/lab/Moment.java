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
 * An event of a run, as a {@link Law} sees it: a node sends a request, receives a message, replies,
 * writes to its disk, or restarts after a crash. An invariant may keep a moment as evidence for a
 * later violation.
 *
 * <p>In message templates, {@code {p}} is the node. In the templates of {@link #mustStay} and
 * {@link #mustNotFall}, {@code {new}} is the current value, and {@code {old}} the earlier one.
 */
public final class Moment {
  /**
   * The data that all invariants' moments share at one event.
   *
   * @param other the node at the message's other end
   * @param since the arrival of the request that is answered, or the event itself
   */
  record At(
      LawChecks checks, TraceEvent event, int id, long micros, int node, int other, int since) {}

  /** A lazily formatted text, because most moments never become evidence. */
  private record Text(String format, Object... values) {}

  private final Law law;
  private final At at;
  private @Nullable Text step;
  private @Nullable Text label;
  private boolean blamed;
  private Finding.Clue clue = Finding.Clue.NONE;

  /** Replaces the invariant's question, if this moment violates it. */
  @Nullable String question;

  /** Replaces the invariant's id as the key for grouping, if this moment is part of a proof. */
  @Nullable String bug;

  // The facts that this moment adds to a violation, if it is part of the proof.
  List<String> shown = List.of();
  List<String> commands = List.of();
  int entry;
  List<String> named = List.of();

  Moment(Law law, At at) {
    this.law = law;
    this.at = at;
  }

  TraceEvent event() {
    return at.event;
  }

  /** The name of the node that sends, receives, replies or restarts, such as {@code s1}. */
  public String node() {
    return at.checks.name(at.node);
  }

  /** The name of the node at the message's other end. */
  public String other() {
    return at.checks.name(at.other);
  }

  /** The moment at which this moment's request was sent. */
  public Moment sent() {
    TraceEvent.Send send = at.checks.request(at.event);
    return new Moment(law, at.checks.at(send, send.to(), send.id()));
  }

  /**
   * Returns this moment as a step of a proof. If it violates the invariant, or is evidence for a
   * violation, diagrams give it a number and a box with this text: {@code earlier.step("{p} votes
   * for %s", candidate)}.
   *
   * @param words a format without a full stop; {@code {p}} is this moment's node, and {@code
   *     {other}} is the node at the message's other end
   */
  public Moment step(String words, Object... values) {
    return withStep(false, words, values);
  }

  /**
   * As {@link #step}, for the step that contains the bug, if a later one only exposes it. Reports
   * then name this step's line; for an arriving reply, that is the line of its call.
   *
   * <p>A request may have several replies as possible causes. If their {@linkplain #at clue} names
   * its wrong field, as {@code .leaderCommit()} does, a replay keeps the first reply after which
   * the node sends that value.
   */
  public Moment cause(String words, Object... values) {
    return withStep(true, words, values);
  }

  /**
   * Returns this step with a diagram label of two to five words, in the format of {@link #step}.
   */
  public Moment label(String words, Object... values) {
    Moment labelled = copy();
    labelled.label = new Text(words, values);
    return labelled;
  }

  /**
   * Returns this step with a clue to its source line. If the step is the cause, reports name the
   * first line that the node executes in it and that contains one of these names.
   *
   * @param names {@code new Entry} for a constructor, or {@code .term()} for a method of an API or
   *     the JDK. Also parts of the student's own names, in any letter case, and {@code term=} for a
   *     variable that is set; but students choose other names. {@code " & "} joins several
   */
  public Moment at(String... names) {
    return clued(new Finding.Clue(List.of(names), false));
  }

  /**
   * As {@link #at}, for a wrong decision. It considers only the conditions that decide whether a
   * reply is a rejection, or what another step writes to the disk. If none contains such a name,
   * reports name the last one.
   */
  public Moment decidedAt(String... names) {
    return clued(new Finding.Clue(List.of(names), true));
  }

  private Moment clued(Finding.Clue closer) {
    Moment clued = copy();
    clued.clue = closer;
    return clued;
  }

  /** Returns this moment with a question that fits its bug better than the invariant's own. */
  public Moment asks(String closer) {
    Moment asking = copy();
    asking.question = closer;
    return asking;
  }

  /**
   * Returns this moment with a name for the bug that it shows. A report normally has one entry per
   * invariant. Violations whose proofs name the same bug share a separate entry, whichever
   * invariants they violate.
   */
  public Moment bug(String id) {
    Moment named = copy();
    named.bug = id;
    return named;
  }

  /** This moment with further fields for the diagram, as in {@link Law#shows}. */
  public Moment shows(String... fields) {
    Moment showing = copy();
    showing.shown = List.of(fields);
    return showing;
  }

  /** Returns this moment with the log index that the diagram of its proof highlights. */
  public Moment entry(int index) {
    Moment marking = copy();
    marking.entry = index;
    return marking;
  }

  /**
   * Returns this moment with the commands that its proof is about, the wrong one first. The diagram
   * shows where servers add them to their logs.
   */
  public Moment commands(String... texts) {
    Moment naming = copy();
    naming.commands = Arrays.asList(texts);
    return naming;
  }

  /** Returns this moment with nodes that the diagram must keep, although no step involves them. */
  public Moment involves(String... nodes) {
    Moment naming = copy();
    naming.named = Arrays.asList(nodes);
    return naming;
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
    Moment same = new Moment(law, at);
    same.step = step;
    same.label = label;
    same.blamed = blamed;
    same.clue = clue;
    same.question = question;
    same.bug = bug;
    same.shown = shown;
    same.commands = commands;
    same.entry = entry;
    same.named = named;
    return same;
  }

  private Moment withStep(boolean blamed, String words, Object... values) {
    Moment told = copy();
    told.step = new Text(words, values);
    told.blamed = blamed;
    return told;
  }

  private String filled(@Nullable Text text) {
    return text == null
        ? ""
        : text.format.replace("{p}", node()).replace("{other}", other()).formatted(text.values);
  }

  Optional<Finding.Step> asStep() {
    return Optional.ofNullable(step)
        .map(words -> new Finding.Step(at.id, filled(words), filled(label), blamed, clue, null));
  }

  /** This moment's request as reports show it, with the lab's {@linkplain Lab#words labels}. */
  public String words() {
    return at.checks.words(at.event);
  }

  /**
   * The client's operation for which the request was sent, such as {@code get("a")}; "" for a
   * message between servers.
   */
  public String operation() {
    return at.checks.suspicions.words(at.event);
  }

  /** The name of that operation, such as {@code get}; "" for a message between servers. */
  public String operationName() {
    return at.checks.suspicions.operation(at.event).map(TraceEvent.Call::op).orElse("");
  }

  /** True if this message belongs to a client's operation, and that has not returned yet. */
  public boolean isPending() {
    return at.checks.suspicions.isPending(at.event);
  }

  /**
   * True if the node acts on a message of the consensus protocol below, as it does when {@code
   * submit} or {@code catchUp} returns; false after a timer or a message of this lab.
   */
  public boolean reactsToBase() {
    return at.checks.messages.reactsToBase(at.event);
  }

  /**
   * Virtual time since the run began. After a pause or a slow sync, a violation is ignored if the
   * law has called this or {@link #millisSince} for the same event.
   */
  public Duration time() {
    at.checks.readsClock(law);
    return Duration.ofSeconds(at.micros / 1_000_000, at.micros % 1_000_000 * 1_000);
  }

  /** The number of servers, dead ones too. */
  public int servers() {
    return at.checks.servers;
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
    return earlier.at.id < at.since;
  }

  /** Whether the node's disk has this record, alone or nested in another, such as its log. */
  public boolean hasOnDisk(Record record) {
    return at.checks.isOnDisk(at.node, record);
  }

  /** All records of one of the lab's types on the node's disk, including those nested in others. */
  public <R extends Record> List<R> onDisk(Class<R> type) {
    return at.checks.onDisk(at.node, type);
  }

  /**
   * The write that last changed the records of this type; empty if there is none, or if a crash has
   * undone any of the node's writes since.
   */
  public Optional<Moment> lastChange(Class<? extends Record> type) {
    return at.checks.lastChange(law, at.node, type);
  }

  /** True if the node has crashed since an earlier moment. */
  public boolean crashedSince(Moment earlier) {
    return at.checks.crashed(at.node, earlier.at.id, at.id);
  }

  /** True if the node is down at the end of the run so far. */
  public boolean isDown() {
    return at.checks.isDown(at.node);
  }

  /** Whether the node is scripted, so that its actions say nothing about the student's code. */
  public boolean isPlayed() {
    return at.checks.isScripted(at.node);
  }

  /** The milliseconds from an earlier moment to this one. */
  public long millisSince(Moment earlier) {
    at.checks.readsClock(law);
    return (at.micros - earlier.at.micros) / 1_000;
  }

  /**
   * The first instance for which the node has learned by now that its Paxos chose this record,
   * alone or in another one; empty if there is none.
   */
  public OptionalInt chosenAt(Record record) {
    return at.checks.chosenAt(at.node, record);
  }

  /**
   * Remembers a value that must never change, even across crashes. It is a violation if another
   * value was remembered before.
   *
   * @param what the value's key, such as {@code s1's vote in term 3}: any string, number or record
   */
  public void mustStay(Object what, Object value, String sentence) {
    at.checks.memory(law).mustStay(this, what, value, sentence);
  }

  /**
   * Remembers a number that must never decrease. It is a violation if a higher one was known
   * {@linkplain #follows before}.
   *
   * @param what the number's key, such as {@code s1's term}
   */
  public void mustNotFall(Object what, long number, String sentence) {
    at.checks.memory(law).mustNotFall(this, what, number, sentence);
  }

  /** Remembers a number for {@link #mustNotFall}, without checking it. */
  public void learns(Object what, long number) {
    at.checks.memory(law).learns(this, what, number);
  }

  /**
   * Reports that this moment violates the invariant, with other moments as evidence. If only a
   * later moment proves the violation, as when a server's message shows that it has lost data, call
   * this on the earlier moment at which it went wrong.
   *
   * @param sentence for the student, with names and numbers: who did what, and why that is wrong
   */
  public void breaks(String sentence, Moment other, Moment... more) {
    breaks(sentence, Stream.concat(Stream.of(other), Stream.of(more)).toList());
  }

  /** As {@link #breaks(String, Moment, Moment...)}, with any number of other moments. */
  public void breaks(String sentence, Collection<Moment> others) {
    at.checks.broken(law, this, sentence, List.copyOf(others));
  }

  /** Reports that this message violates the invariant on its own, without other evidence. */
  public void breaksByItself(String sentence) {
    at.checks.broken(law, this, sentence, List.of());
  }

  /**
   * Reports this moment as a violation only if a later reply to a client proves wrong: either no
   * order of the operations allows that reply, or it is a rejection and the operation never
   * completes. Use this for an action that some correct solutions compensate for.
   *
   * <p>It also explains an index exception that escapes from a server at {@code answer}, or before
   * the server next sends something to this moment's other node.
   *
   * @param answer the moment at which a server sends that reply
   * @param more other moments that the sentence mentions
   */
  public void explains(Moment answer, String sentence, Moment... more) {
    at.checks.explains(answer.law, this, at.other, answer, sentence, List.of(more));
  }
}
