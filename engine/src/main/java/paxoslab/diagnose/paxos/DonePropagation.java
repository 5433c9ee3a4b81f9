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
import paxoslab.api.ChooseArgs;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.TraceIndex;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Explains why {@code min()} doesn't rise at a Paxos peer.
 *
 * <p>An application calls {@code done(seq)} when it no longer needs the instances up to {@code
 * seq}. Peers send each other that <i>done number</i> in {@link SeqArgs} messages, and a peer's
 * {@code min()} should be one more than the lowest done number of all peers. This class follows the
 * numbers through the trace and reports the step that failed: done was never called, or the number
 * was never sent, was lost, was overwritten by an older one, or was received but not used.
 */
public final class DonePropagation {
  /**
   * A sender that hasn't retried for this long is reported as silent. A shorter pause can't explain
   * a missed deadline.
   */
  private static final long MIN_SILENCE_MICROS = 2_000_000;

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

  /** The names of the peers, by index. */
  private final List<String> names;

  /** The virtual time at which the run stopped. */
  private final long nowMicros;

  private final RunIndex run;

  public DonePropagation(List<TraceEvent> events, List<String> names, long nowMicros) {
    this.nowMicros = nowMicros;
    this.events = events;
    this.names = List.copyOf(names);
    this.run = new RunIndex(events);
  }

  /** Explains why a peer's {@code min()} has not risen above the instance {@code seq}. */
  public Diagnosis diagnose(int peer, int seq) {
    List<Deliver> arrivals = new ArrayList<>();
    for (int other = 0; other < names.size(); other++) {
      if (other != peer) {
        int sender = other;
        Optional<ReceivedDone> first =
            receivedBy(peer).filter(received -> received.message.covers(sender, seq)).findFirst();
        if (first.isEmpty()) {
          return diagnoseNotReceived(peer, other, seq);
        }
        arrivals.add(first.get().event);
      }
    }
    Done ownDone = firstDoneCovering(peer, seq).orElse(null);
    if (ownDone == null) {
      return diagnoseDoneNotCalled(peer, seq);
    }
    int fullyInformedAt = arrivals.stream().mapToInt(Deliver::id).reduce(ownDone.id(), Math::max);
    return diagnoseOverwritten(peer, seq, fullyInformedAt)
        .orElseGet(() -> diagnoseUnused(peer, seq, arrivals, ownDone));
  }

  private Stream<ReceivedDone> receivedBy(int peer) {
    return TraceIndex.eventsOfType(events, Deliver.class)
        .filter(arrival -> arrival.to() == peer)
        .flatMap(arrival ->
            run.request(arrival).stream()
                .flatMap(DoneMessage::of)
                .map(message -> new ReceivedDone(arrival, message)));
  }

  /**
   * Blames a peer that had all the done numbers it needs: the other peers' arrivals, and its own
   * call.
   */
  private Diagnosis diagnoseUnused(int peer, int seq, List<Deliver> arrivals, Done ownDone) {
    String name = names.get(peer);
    if (arrivals.isEmpty()) {
      String text = name + " has no other peer to wait for";
      return Diagnosis.of(Cause.DONE_UNUSED, text, peer, null, Stream.of());
    }
    Deliver last = arrivals.stream().max(Comparator.comparingInt(Deliver::id)).orElseThrow();
    boolean allEqualSeq =
        arrivals.stream()
            .flatMap(arrival -> run.request(arrival).stream())
            .allMatch(send -> Messages.seq(send.msg()) == seq);
    String text =
        "By event %d, %s had received a done number of %s%d from every other peer"
            .formatted(last.id(), name, allEqualSeq ? "" : "at least ", seq);
    if (ownDone.id() < last.id()) {
      return Diagnosis.of(Cause.DONE_UNUSED, text, peer, handlerLine(last), arrivals.stream());
    }
    // Until its own done, a peer is right not to raise min().
    text += ". Its own done(%d) followed at event %d".formatted(ownDone.seq(), ownDone.id());
    return Diagnosis.of(
        Cause.DONE_UNUSED,
        text,
        peer,
        ownDone.at(),
        Stream.concat(arrivals.stream(), Stream.of(ownDone)));
  }

  /**
   * Detects a lower done number that arrived after a higher one. A peer that keeps the latest
   * number loses the higher one.
   *
   * @param fullyInformedAt the id of the event from which the peer had every number that it needs
   */
  private Optional<Diagnosis> diagnoseOverwritten(int peer, int seq, int fullyInformedAt) {
    List<ReceivedDone> allReceived = receivedBy(peer).toList();
    Map<Integer, ReceivedDone> lastSufficientBySender = new HashMap<>();
    for (ReceivedDone received : allReceived) {
      if (received.number() >= seq) {
        lastSufficientBySender.put(received.message.args.sender(), received);
      }
    }
    for (ReceivedDone received : allReceived) {
      ReceivedDone higher = lastSufficientBySender.get(received.message.args.sender());
      if (higher != null
          && higher.event.id() < received.event.id()
          && explainsLowMin(received, seq, fullyInformedAt)) {
        return Optional.of(describeOverwrite(peer, higher, received));
      }
    }
    return Optional.empty();
  }

  private Diagnosis describeOverwrite(int peer, ReceivedDone higher, ReceivedDone lower) {
    String text =
        "%s received %s's done number %d at event %d, and then the lower number %d at event %d"
            .formatted(
                names.get(peer),
                names.get(lower.message.args.sender()),
                higher.number(),
                higher.event.id(),
                lower.number(),
                lower.event.id());
    return Diagnosis.of(
        Cause.DONE_OVERWRITTEN,
        text,
        peer,
        handlerLine(lower.event),
        Stream.of(higher.event, lower.event));
  }

  /**
   * True if the peer's {@code min()} was correct until the lower number arrived, and then behaved
   * as if the peer had kept that number.
   */
  private boolean explainsLowMin(ReceivedDone lower, int seq, int fullyInformedAt) {
    int minAtArrival = minBefore(lower.event.to(), lower.event.id());
    int finalMin = minBefore(lower.event.to(), Integer.MAX_VALUE);
    boolean wasCorrect = lower.event.id() < fullyInformedAt || minAtArrival > seq;
    boolean followsLowerNumber = finalMin == lower.number() + 1;
    boolean stoppedRising = finalMin == minAtArrival && finalMin > lower.number();
    return wasCorrect && (followsLowerNumber || stoppedRising);
  }

  /** The peer's last result of {@code min()} before an event, or 0 if there is none. */
  private int minBefore(int peer, int event) {
    return TraceIndex.eventsOfType(events, TraceEvent.MinIs.class)
        .filter(min -> min.peer() == peer && min.id() < event)
        .mapToInt(TraceEvent.MinIs::number)
        .reduce(0, (_, later) -> later);
  }

  /** Explains why a peer lacks another's done number: it was never sent, or never arrived. */
  private Diagnosis diagnoseNotReceived(int peer, int sender, int seq) {
    List<DoneMessage> sentToAnyone =
        TraceIndex.eventsOfType(events, Send.class)
            .flatMap(DoneMessage::of)
            .filter(message -> message.send().from() == sender && message.covers(sender, seq))
            .toList();
    List<DoneMessage> sentToPeer =
        sentToAnyone.stream().filter(message -> message.send().to() == peer).toList();
    if (!sentToPeer.isEmpty()) {
      return diagnoseLost(peer, sender, sentToPeer);
    }
    Done called = firstDoneCovering(sender, seq).orElse(null);
    if (called == null) {
      return diagnoseDoneNotCalled(sender, seq);
    }
    String receivers = sentToAnyone.isEmpty() ? "any other peer" : names.get(peer);
    String text =
        "%s never reported its done(%d) to %s"
            .formatted(names.get(sender), called.seq(), receivers);

    return Diagnosis.of(Cause.DONE_UNSENT, text, sender, null, Stream.of(called));
  }

  private Diagnosis diagnoseLost(int peer, int sender, List<DoneMessage> sentToPeer) {
    DoneMessage last = sentToPeer.getLast();
    List<DoneMessage> sent =
        sentToPeer.stream().filter(message -> message.args().equals(last.args())).toList();
    long silenceMicros = nowMicros - last.send().t();
    boolean once = sent.size() == 1;
    String text =
        "%s never heard of %s's done(%d). %s sent it %s event %d%s"
            .formatted(
                names.get(peer),
                names.get(sender),
                last.args().seq(),
                names.get(sender),
                once ? "only once, at" : sent.size() + " times, most recently at",
                last.send().id(),
                silenceMicros < MIN_SILENCE_MICROS
                    ? ""
                    : ", and not again for " + VirtualTime.format(silenceMicros));
    return Diagnosis.of(
        once && silenceMicros >= MIN_SILENCE_MICROS ? Cause.DONE_TOLD_ONCE : Cause.DONE_LOST,
        text,
        sender,
        last.send().at(),
        Stream.of(last.send()));
  }

  /**
   * Explains a missing done call. This happens only in the key-value store, whose servers call done
   * themselves. In a test of Paxos alone, the test calls it at each peer.
   */
  private Diagnosis diagnoseDoneNotCalled(int server, int seq) {
    Optional<Done> last = doneCalls(server).max(Comparator.comparingInt(Done::seq));
    if (last.isEmpty() && !hasClientRequests(server)) {
      // The student's servers may call done only when they handle a client's request. A server
      // that got requests and still never called done shows the bug more clearly.
      OptionalInt serverWithRequests =
          IntStream.range(0, names.size())
              .filter(other -> hasClientRequests(other) && doneCalls(other).findAny().isEmpty())
              .findFirst();
      if (serverWithRequests.isPresent()) {
        return diagnoseDoneNotCalled(serverWithRequests.getAsInt(), seq);
      }
    }
    String text =
        last.map(call -> "has called done only up to %d, not up to %d".formatted(call.seq(), seq))
            .orElse(
                hasClientRequests(server)
                    ? "never called done, although it received client requests"
                    : "never called done. No client's request reached it, but a server must"
                        + " still learn and apply every decision");
    return Diagnosis.of(
        Cause.DONE_UNCALLED,
        names.get(server) + " " + text,
        server,
        last.map(Done::at).orElse(null),
        Stream.concat(last.stream(), firstChoose(server, seq).stream()));
  }

  private Optional<Deliver> firstChoose(int server, int seq) {
    return TraceIndex.eventsOfType(events, Deliver.class)
        .filter(arrival -> arrival.to() == server)
        .filter(arrival ->
            run.request(arrival)
                .filter(send -> send.msg() instanceof ChooseArgs choose && choose.seq() == seq)
                .isPresent())
        .findFirst();
  }

  /** True if a client's request has reached this server. */
  private boolean hasClientRequests(int server) {
    return TraceIndex.eventsOfType(events, Deliver.class)
        .filter(arrival -> arrival.to() == server)
        .flatMap(arrival -> run.request(arrival).stream())
        .anyMatch(send -> Messages.isOfStore(send.msg()));
  }

  /** A peer's first done call that covers this instance. */
  private Optional<Done> firstDoneCovering(int peer, int seq) {
    return doneCalls(peer).filter(call -> call.seq() >= seq).findFirst();
  }

  private Stream<Done> doneCalls(int peer) {
    return TraceIndex.eventsOfType(events, Done.class).filter(call -> call.peer() == peer);
  }

  /** The line at which this message's handler replied, or began to wait for its disk. */
  private @Nullable Location handlerLine(Deliver arrival) {
    return events.stream()
        .filter(event -> event instanceof TraceEvent.Reply || event instanceof TraceEvent.Disk)
        .filter(event -> event.cause() == arrival.id() && event.t() == arrival.t())
        .reduce((_, later) -> later)
        .map(TraceEvent::at)
        .orElse(null);
  }
}
