package paxoslab.lab;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * A moment of a run that a {@link Law} judges: a node sends, receives or answers a message, writes
 * to its disk, or comes back from a crash. A law may keep it, as evidence for what breaks the law
 * later.
 *
 * <p>In sentences {@code {p}} is the node. In those of {@link #mustStay} and {@link #mustNotFall},
 * {@code {new}} is what it says now, and {@code {old}} what was said before.
 */
public final class Moment {
  /**
   * What the moments of all laws share at one event.
   *
   * @param other the node at the message's other end
   * @param since the arrival of the request that is answered, or the event itself
   */
  record At(
      LawChecks checks, TraceEvent event, int id, long micros, int node, int other, int since) {}

  /** Most moments never prove anything, so their words are put together only if one does. */
  private record Text(String format, Object... values) {}

  private final Law law;
  private final At at;
  private @Nullable Text step;
  private @Nullable Text label;
  private boolean blamed;
  private Finding.Clue clue = Finding.Clue.NONE;

  /** Replaces the question of the law, if this moment breaks it. */
  @Nullable String question;

  /** Replaces the law's id as the key for grouping, if this moment is part of a proof. */
  @Nullable String bug;

  /** Added to the fields that the law shows, if this moment violates it. */
  List<String> shown = List.of();

  Moment(Law law, At at) {
    this.law = law;
    this.at = at;
  }

  TraceEvent event() {
    return at.event;
  }

  /** The name of the node that sends, receives, answers or restarts, such as {@code s1}. */
  public String node() {
    return at.checks.name(at.node);
  }

  /** The name of the node at the message's other end. */
  public String other() {
    return at.checks.name(at.other);
  }

  /** The moment at which the request was sent that this one is about. */
  public Moment sent() {
    TraceEvent.Send send = at.checks.request(at.event);
    return new Moment(law, at.checks.at(send, send.to(), send.id()));
  }

  /**
   * This moment as a step of a proof. If it breaks the law, or helps to prove that, pictures give
   * it a number and a box with these words: {@code earlier.step("{p} votes for %s", candidate)}.
   *
   * @param words a format without a full stop; {@code {p}} is this moment's node, and {@code
   *     {other}} is the node at the message's other end
   */
  public Moment step(String words, Object... values) {
    return told(false, words, values);
  }

  /**
   * The same for the step at which the mistake is made, if a later one only shows it. Reports then
   * name this step's line; for an answer that arrives, that is the line of its call.
   *
   * <p>A request may have several answers as possible causes. If their {@linkplain #at clue} names
   * its wrong field, as {@code .leaderCommit()} does, a replay keeps the first answer after which
   * the node sends that value.
   */
  public Moment cause(String words, Object... values) {
    return told(true, words, values);
  }

  /** This step with two to five words for its sign in a picture, in the same format. */
  public Moment label(String words, Object... values) {
    Moment labelled = copy();
    labelled.label = new Text(words, values);
    return labelled;
  }

  /**
   * This step with a clue to its line. If the step is the cause, reports name the first line that
   * the node runs in it and that has one of these names.
   *
   * @param names {@code new Entry} for a constructor, or {@code .term()} for a method of an API or
   *     the JDK. Also parts of the student's own names, in any letter case, and {@code term=} for a
   *     variable that is set; but students choose other names. {@code " & "} joins several
   */
  public Moment at(String... names) {
    return clued(new Finding.Clue(List.of(names), false));
  }

  /**
   * The same for a wrong decision. Only conditions count on which it depends whether an answer is a
   * refusal, or what another step writes to the disk. If none has such a name, the last one is
   * named.
   */
  public Moment decidedAt(String... names) {
    return clued(new Finding.Clue(List.of(names), true));
  }

  private Moment clued(Finding.Clue closer) {
    Moment clued = copy();
    clued.clue = closer;
    return clued;
  }

  /** This moment with a question that fits its mistake better than the law's general one. */
  public Moment asks(String closer) {
    Moment asking = copy();
    asking.question = closer;
    return asking;
  }

  /**
   * This moment with a name for the bug that it shows. A report has one entry for all violations of
   * a law; those whose proofs name the same bug get their own entry, whichever laws they violate.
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

  private Moment copy() {
    Moment same = new Moment(law, at);
    same.step = step;
    same.label = label;
    same.blamed = blamed;
    same.clue = clue;
    same.question = question;
    same.bug = bug;
    same.shown = shown;
    return same;
  }

  private Moment told(boolean blamed, String words, Object... values) {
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

  /** That request in the lab's {@linkplain Lab#words own words}, as reports have it. */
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
   * True if the other moment was before this one; if this is an answer, before its request arrived.
   * News that a server learns while it handles a request need not change its answer.
   */
  public boolean follows(Moment earlier) {
    return earlier.at.id < at.since;
  }

  /** True if the node's disk has this record, alone or in another one, such as in its log. */
  public boolean hasOnDisk(Record record) {
    return at.checks.isOnDisk(at.node, record);
  }

  /** All records of a type of the lab's that the node's disk has, alone or in other ones. */
  public <R extends Record> List<R> onDisk(Class<R> type) {
    return at.checks.onDisk(at.node, type);
  }

  /**
   * The write that last changed those records; empty if there is none, or if a crash has undone any
   * of the node's writes since.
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

  /** True if the lesson plays the node: what it does says nothing of the student's code. */
  public boolean isPlayed() {
    return at.checks.isPlayed(at.node);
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
   * Remembers a value that no later message may change, whoever crashes. The law is broken if it
   * was another one.
   *
   * @param what whose value it is, such as {@code s1's vote in term 3}: any text, number or record
   */
  public void mustStay(Object what, Object value, String sentence) {
    at.checks.memory(law).mustStay(this, what, value, sentence);
  }

  /**
   * Remembers a number that may only rise. The law is broken if a higher one was known {@linkplain
   * #follows before}.
   *
   * @param what whose number it is, such as {@code s1's term}
   */
  public void mustNotFall(Object what, long number, String sentence) {
    at.checks.memory(law).mustNotFall(this, what, number, sentence);
  }

  /** Remembers a number for {@link #mustNotFall}, without judging it. */
  public void learns(Object what, long number) {
    at.checks.memory(law).learns(this, what, number);
  }

  /**
   * This moment breaks the law, because of earlier ones. If only a later one proves that, such as
   * what a server says when it has lost something, call this on the moment at which it did so.
   *
   * @param sentence for the student, with names and numbers: who did what, although what
   */
  public void breaks(String sentence, Moment other, Moment... more) {
    breaks(sentence, Stream.concat(Stream.of(other), Stream.of(more)).toList());
  }

  /** The same with any number of other moments. */
  public void breaks(String sentence, Collection<Moment> others) {
    at.checks.broken(law, this, sentence, List.copyOf(others));
  }

  /** This message breaks the law, whatever came before: nothing else proves it. */
  public void breaksByItself(String sentence) {
    at.checks.broken(law, this, sentence, List.of());
  }

  /**
   * This moment breaks the law if an answer that a client got later proves wrong: if no order of
   * the operations allows it, or if it is a refusal and the operation is never complete. For a deed
   * that some solutions may make good. It also explains an exception about an index that escapes
   * from a server at {@code answer}, or before it next sends something to this moment's other node.
   *
   * @param answer the moment at which a server gives that answer
   * @param more other moments that the sentence speaks of
   */
  public void explains(Moment answer, String sentence, Moment... more) {
    at.checks.explains(answer.law, this, at.other, answer, sentence, List.of(more));
  }
}
