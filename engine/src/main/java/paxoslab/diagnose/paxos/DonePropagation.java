package paxoslab.diagnose.paxos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.TraceIndex;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * Explains why min() doesn't rise at a peer, by following the done numbers that peers exchange. A
 * peer needs a number from every other peer, and only {@code updateDoneSeqs} carries them.
 */
public final class DonePropagation {
  /** A peer that retries within this time can't have missed a deadline because of its pauses. */
  private static final long PAUSE_MICROS = 2_000_000;

  /** A message that carries its sender's done number. */
  private record DoneMessage(Send send, SeqArgs args) {
    static Stream<DoneMessage> of(Send send) {
      return send.msg() instanceof SeqArgs args
          ? Stream.of(new DoneMessage(send, args))
          : Stream.of();
    }

    boolean covers(int sender, int seq) {
      return args.sender() == sender && args.seq() >= seq;
    }
  }

  /** A done number that was delivered. */
  private record ReceivedDone(Deliver event, DoneMessage message) {
    int number() {
      return message.args.seq();
    }
  }

  private final List<TraceEvent> events;
  private final List<String> names;
  private final long now;

  private final RunIndex run;

  public DonePropagation(List<TraceEvent> events, List<String> names, long now) {
    this.now = now;
    this.events = events;
    this.names = List.copyOf(names);
    this.run = new RunIndex(events);
  }

  /** Explains why a peer may not know that all peers are done up to an instance. */
  public Diagnosis missingAt(int peer, int seq) {
    List<Deliver> heard = new ArrayList<>();
    for (int other = 0; other < names.size(); other++) {
      if (other != peer) {
        int sender = other;
        Optional<ReceivedDone> first =
            heard(peer).filter(one -> one.message.covers(sender, seq)).findFirst();
        if (first.isEmpty()) {
          return notReceived(peer, other, seq);
        }
        heard.add(first.get().event);
      }
    }
    Call own = doneCall(peer, seq).orElse(null);
    if (own == null) {
      return uncalled(peer, seq);
    }
    int complete = heard.stream().mapToInt(Deliver::id).reduce(own.id(), Math::max);
    return olderAfter(peer, seq, complete).orElseGet(() -> unused(peer, seq, heard, own));
  }

  private Stream<ReceivedDone> heard(int peer) {
    return TraceIndex.all(events, Deliver.class)
        .filter(arrival -> arrival.to() == peer)
        .flatMap(
            arrival ->
                run.request(arrival).stream()
                    .flatMap(DoneMessage::of)
                    .map(message -> new ReceivedDone(arrival, message)));
  }

  private Diagnosis unused(int peer, int seq, List<Deliver> heard, Call own) {
    String name = names.get(peer);
    if (heard.isEmpty()) {
      String text = name + " has no other peer to wait for";
      return Diagnosis.of(Cause.DONE_UNUSED, text, peer, null, Stream.of());
    }
    Deliver last = heard.stream().max(Comparator.comparingInt(Deliver::id)).orElseThrow();
    boolean exactly =
        heard.stream()
            .flatMap(one -> run.request(one).stream())
            .allMatch(send -> Messages.seq(send.msg()) == seq);
    String text =
        "by event %d, %s had received a done number of %s%d from every other peer"
            .formatted(last.id(), name, exactly ? "" : "at least ", seq);
    if (own.id() < last.id()) {
      return Diagnosis.of(Cause.DONE_UNUSED, text, peer, handledAt(last), heard.stream());
    }
    // Until its own done, a peer is right not to raise min().
    text += ", and its own done(%d) followed at event %d".formatted(own.seq(), own.id());
    return Diagnosis.of(
        Cause.DONE_UNUSED, text, peer, own.at(), Stream.concat(heard.stream(), Stream.of(own)));
  }

  /**
   * Detects a lower done number that arrived after a higher one. A peer that keeps the latest
   * number loses the higher one.
   *
   * @param complete the event from which the peer had every number that it needs
   */
  private Optional<Diagnosis> olderAfter(int peer, int seq, int complete) {
    List<ReceivedDone> all = heard(peer).toList();
    Map<Integer, ReceivedDone> newer = new HashMap<>();
    all.stream()
        .filter(one -> one.number() >= seq)
        .forEach(one -> newer.put(one.message.args.sender(), one));
    for (ReceivedDone one : all) {
      ReceivedDone before = newer.get(one.message.args.sender());
      if (before != null && before.event.id() < one.event.id() && mayHoldBack(one, seq, complete)) {
        String text =
            "%1$s received %3$s's done number %4$d at event %2$d, and then the lower number %5$d at"
                + " event %6$d";
        text =
            text.formatted(
                names.get(peer),
                before.event.id(),
                names.get(one.message.args.sender()),
                before.number(),
                one.number(),
                one.event.id());
        return Optional.of(
            Diagnosis.of(
                Cause.DONE_OVERWRITTEN,
                text,
                peer,
                handledAt(one.event),
                Stream.of(before.event, one.event)));
      }
    }
    return Optional.empty();
  }

  /**
   * True if min() wasn't too low already when an older number arrived, and ends as if the peer had
   * kept that number: just above it, or unchanged if it was higher than that.
   */
  private boolean mayHoldBack(ReceivedDone older, int seq, int complete) {
    int before = minBefore(older.event.to(), older.event.id());
    int last = minBefore(older.event.to(), Integer.MAX_VALUE);
    boolean wasRight = older.event.id() < complete || before > seq;
    return wasRight && (last == older.number() + 1 || (last == before && last > older.number()));
  }

  private int minBefore(int peer, int event) {
    return TraceIndex.all(events, TraceEvent.Result.class)
        .filter(min -> min.peer() == peer && min.op().equals("min") && min.id() < event)
        .mapToInt(TraceEvent.Result::number)
        .reduce(0, (earlier, later) -> later);
  }

  /** Explains why a peer lacks another's done number: it was never sent, or never arrived. */
  private Diagnosis notReceived(int peer, int other, int seq) {
    List<DoneMessage> all =
        TraceIndex.all(events, Send.class)
            .flatMap(DoneMessage::of)
            .filter(one -> one.send().from() == other && one.covers(other, seq))
            .toList();
    List<DoneMessage> sent = all.stream().filter(one -> one.send().to() == peer).toList();
    if (!sent.isEmpty()) {
      return lost(peer, other, sent);
    }
    Call called = doneCall(other, seq).orElse(null);
    if (called == null) {
      return uncalled(other, seq);
    }
    String whom = all.isEmpty() ? "any other peer" : names.get(peer);
    String text =
        "%s never reported its done(%d) to %s".formatted(names.get(other), called.seq(), whom);

    return Diagnosis.of(Cause.DONE_UNSENT, text, other, null, Stream.of(called));
  }

  private Diagnosis lost(int peer, int other, List<DoneMessage> all) {
    DoneMessage last = all.get(all.size() - 1);
    List<DoneMessage> sent = all.stream().filter(one -> one.args().equals(last.args())).toList();
    long silent = now - last.send().t();
    boolean once = sent.size() == 1;
    String text =
        "%s never heard of %s's done(%d), which %s sent to it %s event %d%s"
            .formatted(
                names.get(peer),
                names.get(other),
                last.args().seq(),
                names.get(other),
                once ? "only once, at" : sent.size() + " times, most recently at",
                last.send().id(),
                silent < PAUSE_MICROS ? "" : ", and not again for " + VirtualTime.of(silent));
    return Diagnosis.of(
        once && silent >= PAUSE_MICROS ? Cause.DONE_TOLD_ONCE : Cause.DONE_LOST,
        text,
        other,
        last.send().at(),
        Stream.of(last.send()));
  }

  /**
   * Explains a missing done call. Only a store's server can omit it, because a Paxos test calls
   * done at each peer before it waits.
   */
  private Diagnosis uncalled(int server, int seq) {
    Optional<Call> last = dones(server).max(Comparator.comparingInt(Call::seq));
    if (last.isEmpty() && !isAsked(server)) {
      // This server may call done only on a client's request, so prefer one that got requests.
      OptionalInt asked =
          IntStream.range(0, names.size())
              .filter(other -> isAsked(other) && dones(other).findAny().isEmpty())
              .findFirst();
      if (asked.isPresent()) {
        return uncalled(asked.getAsInt(), seq);
      }
    }
    String text =
        last.map(call -> "has called done only up to %d, not up to %d".formatted(call.seq(), seq))
            .orElse(
                isAsked(server)
                    ? "never called done, although it received client requests"
                    : "never called done: no client's request reached it, but a server must"
                        + " still learn and apply every decision");
    return Diagnosis.of(
        Cause.DONE_UNCALLED,
        names.get(server) + " " + text,
        server,
        last.map(Call::at).orElse(null),
        last.stream());
  }

  /** True if a client's request has reached this server. */
  private boolean isAsked(int server) {
    return TraceIndex.all(events, Deliver.class)
        .filter(arrival -> arrival.to() == server)
        .flatMap(arrival -> run.request(arrival).stream())
        .anyMatch(send -> Messages.isOfStore(send.msg()));
  }

  /** A peer's first done call that covers this instance. */
  private Optional<Call> doneCall(int peer, int seq) {
    return dones(peer).filter(call -> call.seq() >= seq).findFirst();
  }

  private Stream<Call> dones(int peer) {
    return TraceIndex.all(events, Call.class)
        .filter(call -> call.peer() == peer && call.op().equals("done"));
  }

  /** The line at which this message's handler replied, or began to wait for its disk. */
  private @Nullable String handledAt(Deliver arrival) {
    return events.stream()
        .filter(event -> event instanceof TraceEvent.Reply || event instanceof TraceEvent.Disk)
        .filter(event -> event.cause() == arrival.id() && event.t() == arrival.t())
        .reduce((earlier, later) -> later)
        .map(TraceEvent::at)
        .orElse(null);
  }
}
