package paxoslab.visualizer.branch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.sim.Choices;
import paxoslab.sim.DroppableMessages;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.WhatIfChange.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Outcome;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;

/**
 * Finds the messages that are in flight at a point of a run, and the <em>fates</em> that the user
 * can give each in a what-if: deliver, drop, delay, duplicate, or deliver sooner.
 *
 * <p>The simulator replays a run from its {@link Choices}, a map from keys to numbers in which zero
 * means the default. So a fate is a set of edits to that map. Each message has three keys, which
 * {@link DroppableMessages.Loss} names: the time after which it is lost, its latency, and whether
 * it is duplicated.
 *
 * <p>In a recorded run, each message already has a fate, which is offered without edits. In a
 * manual run, every message waits until the user decides. All times are virtual microseconds.
 *
 * <p>A message is an {@link Arrow} from the index of its send event ({@code start}) to that of its
 * arrival or loss ({@code end}, or -1 if the run ends first). It is <em>heard</em> if it is
 * delivered, and <em>unheard</em> if it reaches a crashed node or a caller that no longer waits.
 */
final class MessageChoices {
  /** The time that a server gets to reply to a late message, including a wait for its disk. */
  private static final long REPLY_GRACE_MICROS = 20_000;

  /** The extra latency that moves a message behind the one that the user delivers next. */
  private static final long POSTPONEMENT_MICROS = 2;

  private static final Map<String, Long> NO_EDITS = Map.of();

  private enum RunKind {
    RECORDED,
    MANUAL
  }

  private final Timeline timeline;

  /** The choice keys of each message, by the id of its send event. */
  private final Map<Integer, DroppableMessages.Loss> keysBySendId = new HashMap<>();

  /** The choices that produced this run. */
  private final Map<String, Long> choices;

  MessageChoices(Timeline timeline) {
    this.timeline = timeline;
    this.choices = timeline.trace().choiceValues();
    DroppableMessages.list(timeline.trace().events())
        .forEach(keys -> keysBySendId.put(keys.event(), keys));
  }

  /**
   * The user's options in a recorded run, after the step that contains an event. There are none
   * after the last step.
   */
  WhatIfOptions optionsAt(int index) {
    int lastEvent = timeline.lastOfStep(index);
    if (lastEvent >= timeline.size() - 1) {
      return WhatIfOptions.NOTHING;
    }
    return new DecisionPoint(lastEvent, timeline.time(lastEvent), RunKind.RECORDED).options();
  }

  /** The user's options at the end of a manual run, whose clock has reached {@code now}. */
  WhatIfOptions optionsAtManualEnd(long now) {
    if (timeline.size() == 0 || timeline.trace().failure().isPresent()) {
      return WhatIfOptions.NOTHING;
    }
    return new DecisionPoint(timeline.size() - 1, now, RunKind.MANUAL).options();
  }

  /** The network right after one event. */
  private final class DecisionPoint {
    private final int lastEvent;
    private final long now;
    private final boolean isManual;

    private final ActiveFaults faults;

    /** The messages whose fate can still change, in send order. */
    private final List<Arrow> openMessages;

    DecisionPoint(int lastEvent, long now, RunKind kind) {
      this.lastEvent = lastEvent;
      this.now = now;
      this.isManual = kind == RunKind.MANUAL;
      this.faults = timeline.faultsAfter(lastEvent);
      this.openMessages =
          timeline.arrows().stream()
              .filter(arrow ->
                  arrow.isUnderWay(lastEvent) || (!isManual && isSentAndLostInThisStep(arrow)))
              .filter(this::isChangeable)
              .toList();
    }

    WhatIfOptions options() {
      List<InFlightMessage> offered = new ArrayList<>();
      Set<String> obstacles = new LinkedHashSet<>();
      for (Arrow arrow : openMessages) {
        Optional<String> obstacle = obstacleToArrival(arrow);
        obstacle.ifPresent(obstacles::add);
        boolean canArriveNow = obstacle.isEmpty();
        if (canArriveNow || mayArriveAfterHeal(arrow)) {
          offered.add(offer(arrow, fates(arrow, canArriveNow)));
        }
      }
      return new WhatIfOptions(offered, List.copyOf(obstacles));
    }

    private boolean isSentAndLostInThisStep(Arrow arrow) {
      boolean isLostByNow = arrow.isLost() && arrow.end() >= 0 && arrow.end() <= lastEvent;
      boolean isSentInThisStep = timeline.column(arrow.start()) == timeline.column(lastEvent);
      return isLostByNow && isSentInThisStep;
    }

    /** False for a message to oneself, a duplicate, and a reply that nobody is waiting for. */
    private boolean isChangeable(Arrow arrow) {
      TraceEvent send = timeline.event(arrow.start());
      boolean isObsoleteReply = send instanceof TraceEvent.Reply reply && hasCallEnded(reply);
      return !arrow.loopback()
          && !arrow.copy()
          && !isObsoleteReply
          && keysBySendId.containsKey(send.id());
    }

    /** True if the caller has received a reply, or has timed out. */
    private boolean hasCallEnded(TraceEvent.Reply reply) {
      return timeline.run().request(reply).stream()
          .flatMap(send -> timeline.run().eventsOfRequest(send, TraceEvent.class))
          .filter(e -> e instanceof TraceEvent.Timeout || e instanceof TraceEvent.DeliverReply)
          .anyMatch(end -> end.id() <= lastEvent);
    }

    /** A sentence on why a message can't arrive now; empty if it can. */
    private Optional<String> obstacleToArrival(Arrow arrow) {
      if (faults.isDown(arrow.to())) {
        return Optional.of(timeline.laneName(arrow.to()) + " has stopped.");
      }
      if (faults.drops(arrow.from(), arrow.to(), arrow.kind() == Arrow.Kind.REQUEST)) {
        return Optional.of(
            MessagePhrases.describe(arrow, timeline) + " can't arrive now: the link is cut.");
      }
      return Optional.empty();
    }

    /** In a recorded run, a partition may heal before a delayed message arrives. */
    private boolean mayArriveAfterHeal(Arrow arrow) {
      return !isManual && !isSentAndLostInThisStep(arrow) && !faults.isDown(arrow.to());
    }

    /**
     * The possible fates of a message, each with its edits, in the order in which they are offered.
     */
    private Map<Kind, Map<String, Long>> fates(Arrow arrow, boolean canArriveNow) {
      Map<Kind, Map<String, Long>> fates = new LinkedHashMap<>();
      Map<String, Long> deliverNext = editsToDeliverNext(arrow);
      boolean survivesInRecording = !isManual && !arrow.isLost();
      if (survivesInRecording) {
        fates.put(Kind.DELIVER, NO_EDITS);
      } else if (canArriveNow) {
        fates.put(Kind.DELIVER, deliverNext);
      }
      fates.put(Kind.DROP, arrow.isLost() ? NO_EDITS : editsToDrop(arrow));
      fates.put(Kind.DELAY, editsToDelay(arrow));
      if (arrow.kind() == Arrow.Kind.REQUEST && canArriveNow && !isSentAndLostInThisStep(arrow)) {
        Map<String, Long> deliverTwice = new LinkedHashMap<>(deliverNext);
        deliverTwice.put(keys(arrow).duplicateKey(), 1L); // Any value but zero adds a duplicate.
        fates.put(Kind.TWICE, deliverTwice);
      }
      if (survivesInRecording && canArriveNow && wouldDifferIfSooner(arrow)) {
        fates.put(Kind.SOONER, deliverNext);
      }
      return fates;
    }

    /**
     * True if delivering a message next would save noticeable time, or overtake a message between
     * two nodes.
     */
    private boolean wouldDifferIfSooner(Arrow arrow) {
      if (!arrow.isHeard()) {
        return true;
      } else if (arrow.end() == lastEvent + 1) {
        return false;
      }
      boolean savesTime = timeline.time(arrow.end()) - now >= Milestone.SIMULTANEOUS_MICROS;
      Predicate<Arrow> isOvertaken =
          other -> !other.loopback() && other.end() > lastEvent && other.end() < arrow.end();
      return savesTime || timeline.arrows().stream().anyMatch(isOvertaken);
    }

    private InFlightMessage offer(Arrow arrow, Map<Kind, Map<String, Long>> fates) {
      String text = MessagePhrases.describe(arrow, timeline);
      String spoken = MessagePhrases.describeAloud(arrow, timeline);
      int sendId = keys(arrow).event();
      List<WhatIfChange> changes = new ArrayList<>();
      fates.forEach((kind, edits) ->
          changes.add(new WhatIfChange(kind, text, spoken, sendId, lastEvent, edits)));
      int ballot = timeline.matter().ballot(arrow.start());
      boolean isIrrelevantReply =
          MessageLabel.of(arrow, timeline).kind() == MessageLabel.Kind.ACK
              || (isManual && ReplyCounts.isSurplusReply(timeline, arrow));
      return new InFlightMessage(
          text,
          spoken,
          sendId,
          ballot,
          arrow.from(),
          arrow.to(),
          isIrrelevantReply,
          delayedUntil(arrow),
          changes);
    }

    /** The arrival time of a message that the user has delayed in a manual run; otherwise 0. */
    private long delayedUntil(Arrow arrow) {
      long latency = isManual ? choices.getOrDefault(keys(arrow).latencyKey(), 0L) : 0;
      return latency < Arrow.DELAY ? 0 : timeline.time(arrow.start()) + latency;
    }

    /**
     * Delivers a message in the next microsecond, and postpones the others that are due by then.
     */
    private Map<String, Long> editsToDeliverNext(Arrow arrow) {
      Map<String, Long> edits = editsToArriveAt(arrow, now + 1);
      if (isManual) {
        return edits;
      }
      for (Arrow other : openMessages) {
        boolean reachesReceiver = other.isHeard() || other.outcome() == Outcome.UNHEARD;
        boolean competes = other != arrow && reachesReceiver && other.end() > lastEvent;
        if (competes && timeline.time(other.end()) <= now + 1) {
          edits.putAll(editsToArriveAt(other, timeline.time(other.end()) + POSTPONEMENT_MICROS));
        }
      }
      return edits;
    }

    private Map<String, Long> editsToDelay(Arrow arrow) {
      long usualArrival = arrow.isHeard() && !isManual ? timeline.time(arrow.end()) : now;
      long lateArrival = usualArrival + Arrow.DELAY;
      Map<String, Long> edits = editsToArriveAt(arrow, lateArrival);
      if (!isManual) {
        // Extend the run past the arrival, unless an earlier delay has extended it further.
        long runEnd = choices.getOrDefault(Choices.LASTS, 0L);
        edits.put(Choices.LASTS, Math.max(lateArrival + REPLY_GRACE_MICROS, runEnd));
      }
      return edits;
    }

    /** Sets a message's latency, and cancels its loss and its duplicate. */
    private Map<String, Long> editsToArriveAt(Arrow arrow, long time) {
      Map<String, Long> edits = new LinkedHashMap<>();
      edits.put(lossKey(arrow), 0L);
      edits.put(keys(arrow).latencyKey(), time - timeline.time(arrow.start()));
      edits.put(keys(arrow).duplicateKey(), 0L);
      return edits;
    }

    /** Drops a message in the next microsecond rather than at its send, which may be long ago. */
    private Map<String, Long> editsToDrop(Arrow arrow) {
      long timeInFlight = now + 1 - timeline.time(arrow.start());
      Map<String, Long> edits = new LinkedHashMap<>();
      edits.put(keys(arrow).latencyKey(), 0L);
      edits.put(lossKey(arrow), timeInFlight + 1); // Plus one, because zero means not lost.
      return edits;
    }

    private String lossKey(Arrow arrow) {
      return keys(arrow).key();
    }

    private DroppableMessages.Loss keys(Arrow arrow) {
      return Objects.requireNonNull(keysBySendId.get(arrow.start()));
    }
  }
}
