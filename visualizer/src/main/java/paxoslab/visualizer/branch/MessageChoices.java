package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.sim.Choices;
import paxoslab.sim.Losses;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Outcome;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;
import paxoslab.wire.Words;

/** Finds the messages in flight at each step of a run, and their alternative fates. */
final class MessageChoices {
  /** Virtual microseconds that a server gets to reply to a late message, including a disk wait. */
  private static final long REPLY_GRACE_MICROS = 20_000;

  private final Timeline timeline;
  private final Map<Integer, Losses.Loss> losses = new HashMap<>();
  private final Map<String, Long> choices;

  MessageChoices(Timeline timeline) {
    this.timeline = timeline;
    this.choices = timeline.trace().choiceValues();
    Losses.of(timeline.trace().events()).forEach(loss -> losses.put(loss.event(), loss));
  }

  /** The choices after an event's step; none after the last step. */
  Moment at(int index) {
    int last = timeline.lastOfStep(index);
    boolean ends = last >= timeline.size() - 1;
    return ends ? Moment.NOTHING : new Step(last, timeline.time(last), false).moment();
  }

  /** The choices at the end of a manual run, at a virtual time in microseconds. */
  Moment atManualEnd(long now) {
    boolean continues = timeline.size() > 0 && timeline.trace().failure().isEmpty();
    return continues ? new Step(timeline.size() - 1, now, true).moment() : Moment.NOTHING;
  }

  /** A message as the object of a sentence, such as {@code accept 4 "a"}. */
  static String label(Arrow arrow, Timeline run) {
    int sent = arrow.start();
    Record message = Objects.requireNonNull(run.carries(sent));
    MessageLabel label = MessageLabel.of(message, run);
    if (ServerTable.of(run).isAck(sent) && run.matter().asked(sent) instanceof Record asked) {
      return "the ack of " + MessageLabel.of(asked, run).brief();
    }
    String text = label.text();
    String quoted = text.contains("\"") ? text : '"' + text + '"';
    return switch (label.kind()) {
      case PREPARE, PROMISE, ACCEPT, DONE, OPERATION -> text;
      case DECISION -> "the decision " + label.value();
      case HEARTBEAT -> "the heartbeat";
      case ACCEPTED, ACK, REJECTION, RETRY, VALUE, REPLY -> "the reply " + quoted;
      // A lab's label may have punctuation that would end the sentence: "vote in term 1?".
      case REQUEST ->
          wrapped(arrow, message, run).orElse(text.matches("[^(]*[?:].*") ? quoted : text);
    };
  }

  /**
   * The operation in a client request whose type doesn't name it, because one record type carries
   * all operations.
   */
  private static Optional<String> wrapped(Arrow arrow, Record message, Timeline run) {
    if (!run.isClient(arrow.from())
        || !(message instanceof LabRequest request)
        || Words.of(request.body()).isPresent()) {
      return Optional.empty();
    }
    String type = Value.shortType(request.body().type()).toLowerCase(Locale.ROOT);
    return Operations.of(run)
        .at(arrow.start())
        .filter(one -> !type.contains(one.op().toLowerCase(Locale.ROOT)))
        .map(one -> one.text(Wording.LABEL_VALUE));
  }

  private String describe(Arrow arrow) {
    return withRoute(label(arrow, timeline), arrow);
  }

  /** Describes a message as a lecturer would say it. */
  private String spoken(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    return timeline.bringsValue(arrow.start())
        ? withRoute(label.name() + " (which reports " + label.value() + ")", arrow)
        : describe(arrow);
  }

  private String withRoute(String message, Arrow arrow) {
    int seq = Acceptors.of(timeline).instance(arrow.start());
    boolean named = seq > 0 && Acceptors.of(timeline).manyInstances(Selection.of(timeline).all());
    String what = message + (named ? " of instance " + seq : "");
    String from = timeline.laneName(arrow.from());
    return what + " from " + from + " to " + timeline.laneName(arrow.to());
  }

  private final class Step {
    private final int last;
    private final long now;
    private final boolean byHand;
    private final List<Cut> cuts;
    private final List<Arrow> free;

    Step(int last, long now, boolean byHand) {
      this.last = last;
      this.now = now;
      this.byHand = byHand;
      this.cuts = Cut.after(last, timeline);
      Predicate<Arrow> present = a -> a.isUnderWay(last) || (!byHand && isLostHere(a));
      this.free = timeline.arrows().stream().filter(present).filter(this::isOpen).toList();
    }

    /** True for a message that is sent and lost in this step. */
    private boolean isLostHere(Arrow arrow) {
      boolean lost = arrow.isLost() && arrow.end() >= 0 && arrow.end() <= last;
      return lost && timeline.column(arrow.start()) == timeline.column(last);
    }

    /** False for a message to oneself, a duplicate, and a reply that nobody is waiting for. */
    private boolean isOpen(Arrow arrow) {
      TraceEvent sent = timeline.event(arrow.start());
      boolean late = sent instanceof TraceEvent.Reply reply && isClosed(reply);
      return !(arrow.loopback() || arrow.copy() || late) && losses.containsKey(sent.id());
    }

    /** True if the caller has got a reply, or has stopped waiting. */
    private boolean isClosed(TraceEvent.Reply reply) {
      return timeline.run().request(reply).stream()
          .flatMap(send -> timeline.run().about(send, TraceEvent.class))
          .filter(e -> e instanceof TraceEvent.Timeout || e instanceof TraceEvent.DeliverReply)
          .anyMatch(end -> end.id() <= timeline.event(last).id());
    }

    /** Why a message can't arrive now; empty if it can. */
    private String reason(Arrow arrow) {
      if (!isAlive(arrow.to())) {
        return timeline.laneName(arrow.to()) + " has stopped.";
      }
      boolean deaf = arrow.kind() == Arrow.Kind.REQUEST && isDeaf(arrow.to());
      boolean stopped = deaf || cuts.stream().anyMatch(cut -> cut.parts(arrow.from(), arrow.to()));
      return stopped ? describe(arrow) + " can't arrive now: the link is cut." : "";
    }

    private boolean isAlive(int peer) {
      return !(timeline.last(last, peer, Origins::isCrash).orElse(null) instanceof TraceEvent.Kill);
    }

    private boolean isDeaf(int peer) {
      Predicate<TraceEvent> changesDeafness =
          e -> e instanceof TraceEvent.Deaf || e instanceof TraceEvent.Restart;
      return timeline.last(last, peer, changesDeafness).orElse(null) instanceof TraceEvent.Deaf d
          && d.deaf();
    }

    Moment moment() {
      List<InFlight> waiting = new ArrayList<>();
      Set<String> fixed = new LinkedHashSet<>();
      for (Arrow arrow : free) {
        String why = reason(arrow);
        boolean now = why.isEmpty();
        // A partition may heal before a delayed message arrives.
        if (now || (!byHand && !isLostHere(arrow) && isAlive(arrow.to()))) {
          waiting.add(inFlight(arrow, now));
        }
        if (!now) {
          fixed.add(why);
        }
      }
      return new Moment(waiting, List.copyOf(fixed));
    }

    private InFlight inFlight(Arrow arrow, boolean arrives) {
      String words = describe(arrow);
      long sent = timeline.time(arrow.start());
      boolean heard = arrow.isHeard();
      Map<String, Long> next = timed(arrow, now + 1 - sent);
      if (!byHand) {
        makeRoom(arrow, next);
      }
      List<Change> ends = new ArrayList<>();
      boolean ran = !byHand && !arrow.isLost();
      if (arrives || ran) {
        ends.add(change(Kind.DELIVER, words, arrow, ran, next));
      }
      ends.add(change(Kind.DROP, words, arrow, arrow.isLost(), dropped(arrow, sent)));
      long due = heard && !byHand ? timeline.time(arrow.end()) : now;
      Map<String, Long> late = timed(arrow, due + Arrow.DELAY - sent);
      if (!byHand) {
        // An earlier delay may already have extended the run.
        long lasts = choices.getOrDefault(Choices.LASTS, 0L);
        late.put(Choices.LASTS, Math.max(due + Arrow.DELAY + REPLY_GRACE_MICROS, lasts));
      }
      ends.add(change(Kind.DELAY, words, arrow, false, late));
      if (arrow.kind() == Arrow.Kind.REQUEST && arrives && !isLostHere(arrow)) {
        Map<String, Long> twice = new LinkedHashMap<>(next);
        twice.put(loss(arrow).twiceKey(), 1L);
        ends.add(change(Kind.TWICE, words, arrow, false, twice));
      }
      // Overtaking only a peer's messages to itself doesn't give a different run.
      Predicate<Arrow> first = a -> !a.loopback() && a.end() > last && a.end() < arrow.end();
      boolean soon = heard && timeline.time(arrow.end()) - now < Milestone.SIMULTANEOUS_MICROS;
      boolean follows = heard && arrow.end() == last + 1;
      if (ran && arrives && !follows && (!soon || timeline.arrows().stream().anyMatch(first))) {
        ends.add(change(Kind.SOONER, words, arrow, false, next));
      }
      long takes = byHand ? choices.getOrDefault(loss(arrow).timeKey(), 0L) : 0;
      long comes = takes < Arrow.DELAY ? 0 : sent + takes;
      boolean irrelevant = MessageLabel.of(arrow, timeline).kind() == MessageLabel.Kind.ACK;
      irrelevant |= byHand && Round.isSurplusReply(timeline, arrow);
      int id = loss(arrow).event();
      int ballot = timeline.matter().ballot(arrow.start());
      return new InFlight(
          words, spoken(arrow), id, ballot, arrow.from(), arrow.to(), irrelevant, comes, ends);
    }

    /** One fate of a message. It has no edits if the run already went that way. */
    private Change change(
        Kind kind, String text, Arrow arrow, boolean ranSo, Map<String, Long> edits) {
      int message = loss(arrow).event();
      return new Change(kind, text, spoken(arrow), message, last, ranSo ? Map.of() : edits);
    }

    private Losses.Loss loss(Arrow arrow) {
      return Objects.requireNonNull(losses.get(timeline.event(arrow.start()).id()));
    }

    private Map<String, Long> timed(Arrow arrow, long takes) {
      Map<String, Long> edits = new LinkedHashMap<>();
      edits.put(loss(arrow).key(), 0L);
      edits.put(loss(arrow).timeKey(), takes);
      edits.put(loss(arrow).twiceKey(), 0L);
      return edits;
    }

    /** Drops the message right after this step rather than at its send, which may be long ago. */
    private Map<String, Long> dropped(Arrow arrow, long sent) {
      Map<String, Long> edits = new LinkedHashMap<>();
      edits.put(loss(arrow).timeKey(), 0L);
      edits.put(loss(arrow).key(), now + 1 - sent + 1);
      return edits;
    }

    /** Other messages that arrive at the same moment wait two microseconds longer. */
    private void makeRoom(Arrow first, Map<String, Long> edits) {
      for (Arrow other : free) {
        boolean arrives = other.isHeard() || other.outcome() == Outcome.UNHEARD;
        boolean ahead = other != first && arrives && other.end() > last;
        if (ahead && timeline.time(other.end()) <= now + 1) {
          edits.putAll(timed(other, timeline.time(other.end()) - timeline.time(other.start()) + 2));
        }
      }
    }
  }
}
