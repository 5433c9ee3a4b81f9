package paxoslab.diagnose.resources;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.paxos.DonePropagation;
import paxoslab.host.Effect;
import paxoslab.host.WaitingTask;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Explains a value that a node should have released: the message that brought it, the event after
 * which nobody needed it, and the field or task that still holds it.
 */
public final class ValueLeak {
  private static final int MAX_QUOTE_LENGTH = 24;

  private final Header header;
  private final List<TraceEvent> events;
  private final Finding violation;
  private final Effect.Holds held;
  private final NodeHistory node;
  private final Account account = new Account();

  /** The instance for which the node's Paxos peer holds the value, or NONE. */
  private final int seq;

  /** Prepares to explain a violation of the node that holds the value. */
  public ValueLeak(Header header, List<TraceEvent> events, Finding violation, Effect.Holds held) {
    this.header = header;
    this.events = events;
    this.violation = violation;
    this.held = held;
    this.node = new NodeHistory(header, events, violation.peer());
    boolean inPeerOfStore = held.seq() < 0 && held.holder() != null && held.holder().inPeer();
    this.seq = inPeerOfStore ? lastInstanceWithText() : Math.max(held.seq(), TraceEvent.NONE);
  }

  /** Returns the explained violation, given the node's tasks and the virtual time. */
  public Finding explain(List<WaitingTask> tasks, long now) {
    if (seq != TraceEvent.NONE && node.forgetting(seq).isEmpty()) {
      return blameLowMin(now);
    }
    Effect.Holder holder = held.holder();
    String value = seq == TraceEvent.NONE ? quotedText() : "the value of instance " + seq;
    String headline = node.name + " still holds " + value;
    account.say("%s%s", headline, inHolder());
    if (holder == null) {
      account.say("A search of its fields didn't find it; tasks and callbacks can't be searched");
    }
    TraceEvent late = node.input(held.lateInput()).orElse(null);
    showArrival();
    showRead();
    showEndOfPurpose();
    if (late != null && held.lateInput() != held.input()) {
      String text =
          "%s stored the value after %s came late".formatted(node.name, node.describe(late));
      account.say("%s", text);
      account.show(late, text, "came late", null);
    }
    Location line = holder == null ? showTask(tasks) : holder.line();
    if (held.others() > 0) {
      account.say("%s holds %s like it", node.name, Phrases.count(held.others(), "more value"));
    }
    Finding leak =
        account
            .applyTo(violation, violation.peer(), line)
            .because(late == null ? null : Cause.STORED_LATE)
            .headed(headline);
    return holder == null ? leak : withField(leak, holder);
  }

  private String quotedText() {
    return '"' + Brief.fit(Brief.escaped(held.text()), MAX_QUOTE_LENGTH) + '"';
  }

  /** Such as {@code " in Peer.log"}; empty if the holder is unknown. */
  private String inHolder() {
    Effect.Holder holder = held.holder();
    if (holder == null) {
      return "";
    }
    return " in " + (holder.field().isEmpty() ? "the replicated log" : holder.field());
  }

  /** Adds the line that changes the field. It is known from the code, so it has no event. */
  private Finding withField(Finding leak, Effect.Holder holder) {
    String action = holder.removes() ? "can remove from " : "can store into ";
    String timing = holder.removes() && cameLate() ? "; the value came after min() rose" : "";
    Finding noted = leak.withNote(holder.line(), action + holder.field() + timing);
    return holder.path().equals(holder.field())
        ? noted
        : noted.followedByAside("The references are " + holder.path());
  }

  /** True if the value arrived when the peer had already forgotten its instance. */
  private boolean cameLate() {
    return held.lateInput() == held.input()
        || (seq != TraceEvent.NONE
            && node.input(held.input())
                .flatMap(arrival -> node.forgetting(seq).filter(min -> min.id() < arrival.id()))
                .isPresent());
  }

  private void showArrival() {
    TraceEvent arrival = node.input(held.input()).orElse(null);
    if (arrival != null) {
      String late = cameLate() ? " late," : "";
      account.say("The value came%s with %s", late, node.describe(arrival));
      String text = "%s brings the value to %s".formatted(node.describe(arrival), node.name);
      text += late.isEmpty() ? "" : ", which keeps it" + inHolder();
      account.show(arrival, text, "brought the value", null);
    }
  }

  /** A server may have kept the value as a reply, so a read of it is part of its life. */
  private void showRead() {
    RunIndex.eventsOfType(events, Return.class)
        .filter(result -> seq == TraceEvent.NONE && hasText(result.value()))
        .findFirst()
        .ifPresent(read ->
            account.show(
                read,
                "%s's %s returns the value".formatted(node.index.name(read.peer()), read.op()),
                "read the value",
                null));
  }

  private void showEndOfPurpose() {
    if (seq != TraceEvent.NONE) {
      node.forgetting(seq).ifPresent(min -> showEnd(min, "min() rose to " + min.number()));
    } else if (header.lab().isEmpty()) {
      endOfText().ifPresent(put -> showEnd(put, "later put replaced it"));
    } else {
      endOfText().ifPresent(result -> showEnd(result, result.op() + " completed"));
    }
  }

  private void showEnd(Result end, String label) {
    String clause = node.index.name(end.peer()) + "'s " + label;
    account.say("%s at event %d", clause, end.id());
    if (!header.lab().isEmpty()) {
      long later =
          RunIndex.eventsOfType(events, Return.class)
              .filter(result -> result.id() > end.id())
              .count();
      account.say("%s completed after that", Phrases.count(later, "more operation"));
    }
    // A value that comes or returns late isn't there yet.
    String remains =
        held.lateInput() >= 0 || cameLate() ? "" : ", but the value stays" + inHolder();
    account.show(end, clause + remains, label, null);
  }

  /**
   * In part B, the result of the put that overwrote the text. The simulator doesn't know what
   * another lab's operations mean, so there it is the result of the operation with the text.
   */
  private Optional<Return> endOfText() {
    List<Invoke> operations = RunIndex.eventsOfType(events, Invoke.class).toList();
    Invoke write =
        operations.stream()
            .filter(call -> call.arguments().stream().anyMatch(this::hasText))
            .findFirst()
            .orElse(null);
    Return written = write == null ? null : node.completion(write).orElse(null);
    if (write == null || written == null || !header.lab().isEmpty()) {
      return Optional.ofNullable(written);
    }
    return operations.stream()
        .filter(call -> call.id() > written.id() && call.op().equals("put"))
        .filter(call -> call.key().equals(write.key()))
        .findFirst()
        .flatMap(node::completion);
  }

  private boolean hasText(@Nullable Value value) {
    return value != null && value.contains(new Value.Text(held.text()));
  }

  private int lastInstanceWithText() {
    return RunIndex.eventsOfType(events, Start.class)
        .filter(start -> hasText(start.value()))
        .mapToInt(Start::seq)
        .max()
        .orElse(TraceEvent.NONE);
  }

  /**
   * Shows a task that began with the value's message or works on its instance; returns its line.
   */
  private @Nullable Location showTask(List<WaitingTask> tasks) {
    for (WaitingTask task : tasks) {
      boolean beganWithValue = task.life().startInput() == held.input();
      if (task.at() != null
          && (beganWithValue || (seq != TraceEvent.NONE && node.instanceOf(task) == seq))) {
        String text =
            "A task %s still waits"
                .formatted(beganWithValue ? "that began when the value came" : "for that instance");
        account.say("%s", text);
        node.input(task.life().waitInput())
            .ifPresent(input -> account.show(input, text, "still waits", task.at()));
        return task.at();
      }
    }
    List<Location> lines =
        tasks.stream().map(WaitingTask::at).filter(Objects::nonNull).distinct().toList();
    if (!lines.isEmpty()) {
      account.say(
          "Tasks of %s wait at %s",
          node.name, Phrases.joinWithAnd(lines.stream().map(Location::toString).toList()));
    }
    return null;
  }

  /**
   * A peer must keep an instance until min() passes it, so the bug is whatever holds min() down.
   */
  private Finding blameLowMin(long now) {
    List<String> names = IntStream.range(0, header.peers()).mapToObj(node.index::name).toList();
    Diagnosis diagnosis = new DonePropagation(events, names, now).diagnose(violation.peer(), seq);
    account.say("%s", diagnosis.text());
    account.say(
        "%s's min() has not passed instance %d, so its Paxos peer still holds %s",
        node.name, seq, quotedText());
    showArrival();
    endOfText()
        .ifPresent(put ->
            account.show(
                put,
                "A later put replaces the value, but min() never passes its instance",
                "replaced the value",
                null));
    Finding leak =
        account.applyTo(violation, violation.peer(), null).at(violation.at(), violation.peer());
    return Account.withCause(leak, diagnosis)
        .headed(node.name + " keeps old values, because min() doesn't rise");
  }
}
