package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.drawing.layout.WhatIfLayout.Fate;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Selects the events that a what-if diagram draws.
 *
 * @param message the send index of the message whose fate is or was chosen
 * @param divergence the index of the first event that the other run doesn't share
 * @param summary the summary whose steps are listed below the diagram
 */
public record WhatIfEvents(Timeline run, int message, int divergence, RunSummary summary) {
  /** The number of shared steps drawn before the divergence. */
  private static final int SHARED = 2;

  /** The number of steps drawn before a question. */
  private static final int ASKED = 7;

  /** The maximum product of steps and lanes that stays legible. */
  private static final int ROOM = 120;

  /** The indexes of the events that have a number. */
  List<Integer> numberedEvents() {
    return summary.events().stream().filter(index -> index < run.size()).toList();
  }

  /** The drawing hints for the steps. Those of a hidden bug get the original run's labels. */
  WhatIfLayout.Steps steps(Timeline original, Kind choice) {
    Map<Integer, String> words = new HashMap<>();
    boolean hidden = run.trace().failure().isEmpty() && original.trace().failure().isPresent();
    Stream<Integer> shared = numberedEvents().stream().filter(step -> hidden && step < divergence);
    shared.forEach(step -> words.put(step, EventLabels.inShort(original.event(step), original)));
    words.values().removeIf(String::isEmpty);
    Map<Integer, String> turns =
        new HashMap<>(ManualRunCaptions.turningPoints(run).tailMap(divergence));
    run.arrows().stream().filter(this::commits).forEach(ack -> turns.put(ack.end(), "commits"));
    Fate late = summary.steps().size() > summary.events().size() ? Fate.LAST : Fate.LATE;
    var fates = Map.of(Kind.DROP, Fate.LOST, Kind.DELAY, late, Kind.TWICE, Fate.TWICE);
    Fate fate = fates.getOrDefault(choice, Fate.ARRIVES);
    return new WhatIfLayout.Steps(summary.wrong(), words, turns, summary.outcome(), fate);
  }

  /** True for the reply that commits the entries in the chosen message and its broadcast. */
  private boolean commits(Arrow ack) {
    int asked = ServerTable.of(run).isAck(ack.start()) ? run.matter().sentAt(ack.start()) : -1;
    boolean beside =
        isBeside(asked)
            || numberedEvents().contains(asked)
            || (asked >= 0 && ack.start() == message);
    IntUnaryOperator committed = index -> ServerTable.of(run).log().committed(index, ack.to());
    int got = beside && ack.isHeard() ? ack.end() : 0;
    return got > 0
        && !summary.hasViolation()
        && committed.applyAsInt(run.lastOfStep(got)) > committed.applyAsInt(got - 1);
  }

  /** True if clients need lanes. Where logs show their writes, only a captioned step needs one. */
  boolean needsClients() {
    Predicate<Arrow> relevant =
        a ->
            a.start() == message
                || (summary.hasViolation() && numberedEvents().contains(a.start()));
    return ServerTable.of(run).log().isEmpty()
        || message < 0
        || numberedEvents().stream().anyMatch(index -> run.isClient(run.lane(index)))
        || run.arrows().stream().filter(a -> a.isOfClient(run)).anyMatch(relevant);
  }

  /** The relevant events up to an event. */
  private BitSet until(int now) {
    BitSet kept = Selection.of(run).all();
    kept.clear(Math.min(now + 1, run.size()), run.size());
    for (Arrow arrow : run.arrows()) {
      boolean underway = arrow.isUnderWay(now);
      if (arrow.start() == message || (isBeside(arrow.start()) && !underway && !arrow.loopback())) {
        arrow.addTo(kept);
      } else if (underway && timeout(arrow) >= 0 && !isBeside(arrow.start())) {
        kept.set(arrow.start(), run.killedAt(arrow.to()) > now); // Keep a rival candidate.
      } else if (underway) {
        kept.clear(arrow.start()); // Other in-flight messages would distract from the choice.
      }
    }
    addReplies(kept, 0);
    return kept;
  }

  /**
   * True where a lab's client gets the result of an operation that it called before the divergence.
   */
  private boolean isClientResult(int index) {
    Stream<ClientOperation> asked = Operations.of(run).at(index).stream();
    return !run.isPaxos()
        && asked.anyMatch(one -> one.result() == index && one.call() < divergence);
  }

  private boolean isBeside(int sent) {
    return message >= 0 && sent >= 0 && run.column(sent) == run.column(message);
  }

  /**
   * Adds the replies behind each result, so that no client seems to get it before its entry is
   * replicated.
   */
  private void addReplies(BitSet kept, int first) {
    List<Integer> answers = kept.stream().filter(this::isClientResult).boxed().toList();
    answers.forEach(i -> Operations.of(run).at(i).ifPresent(one -> kept.set(one.call())));
    Selection.of(run).withReplies(answers).stream().filter(i -> i >= first).forEach(kept::set);
  }

  /** The last steps before the divergence, and the causes of the captioned events. */
  BitSet around(boolean withClients) {
    BitSet proof = run.trace().failure().flatMap(any -> Selection.of(run).steps()).orElse(null);
    if (proof != null && LectureStops.of(run).notes().isEmpty()) {
      proof.or(
          Selection.of(run).around(numberedEvents().stream().filter(i -> !proof.get(i)).toList()));
      proof.andNot(run.arrows().events(Arrow::loopback));
      proof.or(run.arrows().events(a -> a.start() == message));
      numberedEvents().forEach(proof::set);
      addRequest(proof, message);
      // The other votes show how a candidate wins without the chosen one.
      Predicate<Arrow> votes =
          a -> ServerTable.of(run).isVote(a.start()) && a.isHeard() && !a.loopback();
      proof.or(run.arrows().events(votes.and(a -> isOfRound(a) && a.end() < proof.length())));
      return withClients ? proof : Selection.of(run).withoutClients(proof, numberedEvents());
    }
    int first = first(until(divergence - 1).get(0, divergence), SHARED);
    BitSet kept = origins(numberedEvents());
    // The terms and logs beside the diagram summarize what preceded the message and its request.
    kept.clear(0, Math.min(first, begin()));
    kept.or(Selection.of(run).needed(numberedEvents()));
    if (summary.hasViolation()) {
      // A violation may be detected long after the last step that proves it.
      int last = numberedEvents().stream().map(run::lastOfStep).reduce(divergence, Math::max);
      kept.clear(last + 1, run.size() + 1);
    }
    // Show the commit in both runs, or the choice would seem to cause it.
    kept.or(run.arrows().events(this::commits));
    BitSet all = Selection.of(run).all();
    int end = Math.max(divergence, kept.length());
    // Outside Paxos, draw all relevant events, or a term or log would change without a cause.
    long steps = all.get(divergence, end).stream().map(run::column).distinct().count();
    boolean whole = steps * run.laneNames().size() <= ROOM && !run.isPaxos();
    IntStream inSight = all.stream().filter(i -> i >= first && i < end);
    inSight.filter(i -> i < divergence || whole || explains(i)).forEach(kept::set);
    numberedEvents().forEach(step -> addRequest(kept, step));
    IntStream crashes = run.where(Origins::isCrash).stream().filter(i -> i < end);
    crashes.filter(i -> numberedEvents().stream().anyMatch(step -> step < i)).forEach(kept::set);
    Predicate<Arrow> heard = a -> a.isHeard() && a.end() < end;
    addBallots(kept, end - 1);
    Predicate<Arrow> rival =
        a -> kept.get(timeout(a)) || (a.end() > message && a.end() < divergence);
    kept.or(run.arrows().events(heard.and(a -> timeout(a) >= 0).and(rival)));
    kept.or(run.arrows().events(heard.and(this::isInChosenRound)));
    addReplies(kept, withClients ? first : run.size());
    List<Integer> columns =
        numberedEvents().stream().filter(i -> i < message).map(run::column).toList();
    Predicate<Arrow> twin = a -> !run.isPaxos() && columns.contains(run.column(a.start()));
    Predicate<Arrow> asks =
        twin.or(a -> numberedEvents().contains(a.start())).and(a -> a.kind() == Arrow.Kind.REQUEST);
    Predicate<Arrow> beside = a -> isBeside(a.start());
    kept.or(run.arrows().events(heard.and(asks.or(beside.and(a -> kept.get(a.end()))))));
    Predicate<Arrow> missed = asks.and(a -> a.isLost() && a.start() < message);
    Predicate<Arrow> chosen = a -> a.start() == message;
    kept.or(run.arrows().events(missed.or(beside.and(Arrow::isLost)).or(chosen)));
    Predicate<Arrow> own = chosen.or(a -> numberedEvents().contains(a.end()));
    Predicate<Arrow> candidacy = a -> kept.get(a.start()) && timeout(a) >= 0;
    Stream<Arrow> arrived = run.arrows().stream().filter(own.or(candidacy).and(heard));
    arrived.forEach(a -> a.refusal(run).ifPresent(no -> no.addTo(kept)));
    // A late message that ends after all steps is drawn as in flight.
    Stream<Arrow> late = run.arrows().leaving(message).filter(a -> a.isDelayed(run));
    late.map(Arrow::end).filter(i -> i >= end).forEach(kept::clear);
    List<Integer> numbered = numberedEvents().stream().map(run::firstOfStep).toList();
    // A server's messages to itself, and its losses elsewhere, would hide what matters.
    for (Arrow a : run.arrows()) {
      boolean alive =
          run.killedAt(a.to()) > a.start() && run.isPaxos() && summary.wrong().isEmpty();
      boolean relevant = chosen.or(missed).test(a) || (beside.test(a) && alive);
      boolean hides = a.loopback() ? !numbered.contains(a.end()) : !a.isHeard() && !relevant;
      // An ack would crowd a step of a proof, and one that commits nothing would cross others.
      boolean idle = run.matter().sentAt(a.start()) == message && !commits(a);
      boolean spare =
          summary.hasViolation() ? summary.wrong().contains(a.start()) && !relevant : idle;
      hides |= spare && ServerTable.of(run).isAck(a.start()) && !numberedEvents().contains(a.end());
      if (a.end() >= 0 && hides) {
        kept.clear(a.end());
      }
    }
    run.arrows().stream()
        .filter(a -> a.end() >= 0 && kept.get(a.start()) && kept.get(a.end()) && !a.loopback())
        .forEach(arrow -> addRequest(kept, arrow.start()));
    // Omit a new leader's search of a follower's log, which would be a distraction.
    int leads = Roles.of(run).begins(run).filter(i -> i > message + 1).findFirst().orElse(end);
    Predicate<Arrow> fails = a -> a.rejected() || a.refusal(run).isPresent();
    Predicate<Arrow> after = a -> a.start() >= leads && a.start() < end;
    kept.andNot(run.arrows().events(after.and(fails)));
    numberedEvents().forEach(kept::set);
    addTimeouts(kept);
    addReceiversCrash(kept);
    return withClients ? kept : Selection.of(run).withoutClients(kept, numberedEvents());
  }

  /** Adds the crash that explains why the chosen message comes too late, or why nothing follows. */
  private void addReceiversCrash(BitSet kept) {
    boolean stalls = summary.steps().isEmpty() && summary.ending() == RunSummary.Ending.CORRECT;
    for (Arrow chosen : run.arrows().leaving(message).toList()) {
      int crash = run.killedAt(chosen.to());
      int until = stalls ? run.size() : chosen.end();
      if (crash > message && crash < until && !summary.hasViolation()) {
        kept.set(crash);
      }
    }
  }

  /**
   * In Paxos, adds events so that neither the table nor a rejection names a ballot that isn't
   * drawn.
   */
  private void addBallots(BitSet kept, int now) {
    Stream<Arrow> since =
        run.arrows().stream().filter(a -> a.end() >= divergence && a.end() <= now);
    // Where two values are chosen, a third proposal would crowd them.
    boolean twice = Milestone.choosesTwice(run);
    since = since.filter(a -> !twice || a.phase() == Phase.PREPARE);
    List<Integer> held = since.filter(a -> isHeld(a, a.to(), now)).map(Arrow::end).toList();
    Origins.of(run, held).stream().filter(i -> i >= divergence).forEach(kept::set);
    held.forEach(i -> kept.set(run.sent(i)));
    Arrow no = run.arrows().leaving(message).findFirst().flatMap(a -> a.refusal(run)).orElse(null);
    if (no != null) {
      Predicate<Arrow> promised = a -> a.phase() == Phase.PREPARE && a.to() != no.to();
      kept.or(run.arrows().events(promised.and(a -> isHeld(a, no.from(), no.start()))));
    }
  }

  /** True for a request that has arrived, and whose ballot a peer holds after an event. */
  private boolean isHeld(Arrow one, int peer, int now) {
    int instance = Acceptors.of(run).instance(Math.max(0, message));
    AcceptorState held = Acceptors.of(run).at(now, instance, peer);
    int ballot = one.phase() == Phase.PREPARE ? held.np() : held.na();
    boolean asks = one.kind() == Arrow.Kind.REQUEST && one.isHeard() && !one.loopback();
    boolean same = run.isPaxosAlone() && Acceptors.of(run).instance(one.start()) == instance;
    return asks && same && ballot >= 0 && run.matter().ballot(one.start()) == ballot;
  }

  /** The index of the timeout after which a server asks for a vote; -1 for other messages. */
  private int timeout(Arrow one) {
    int cause = Origins.trigger(run, one.start());
    return cause >= 0 && ServerTable.of(run).beginsElection(cause) ? cause : -1;
  }

  /**
   * True for a message in the round of a chosen reply, because another server may complete the
   * majority.
   */
  private boolean isInChosenRound(Arrow one) {
    boolean votes = run.isPaxosAlone() && !summary.hasViolation() && one.phase() != Phase.DECIDE;
    return isOfRound(one) && (votes || ServerTable.of(run).isAck(message));
  }

  private boolean isOfRound(Arrow one) {
    boolean replies = message >= 0 && run.event(message) instanceof TraceEvent.Reply;
    return replies && Objects.equals(run.matter().asked(message), run.matter().asked(one.start()));
  }

  /** The index of the first event of the message's step; for a reply, of its request's step. */
  private int begin() {
    int asked = message < 0 ? -1 : run.matter().sentAt(message);
    if (asked < 0) {
      return run.size();
    }
    int cause = Origins.trigger(run, asked);
    boolean elects = cause >= 0 && ServerTable.of(run).beginsElection(cause);
    return run.firstOfStep(elects ? cause : asked);
  }

  /**
   * True for a crash, a heal and an election timeout, without which lanes would change for no
   * reason.
   */
  private boolean explains(int index) {
    TraceEvent event = run.event(index);
    return event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Heal
        || ServerTable.of(run).beginsElection(index);
  }

  /** Adds the timeout that starts each drawn election. */
  private void addTimeouts(BitSet kept) {
    Stream<Arrow> drawn = run.arrows().stream().filter(a -> kept.get(a.start()));
    drawn.map(this::timeout).filter(i -> i >= 0).toList().forEach(kept::set);
  }

  /** Adds the request that a reply answers. */
  private void addRequest(BitSet kept, int sent) {
    boolean replies = sent >= 0 && run.event(sent) instanceof TraceEvent.Reply;
    int got = replies ? Origins.trigger(run, sent) : -1;
    if (got >= 0) {
      kept.set(got);
      kept.set(run.sent(got) < 0 ? got : run.sent(got));
    }
  }

  /** The index of the last event of a diagram of the given events. */
  public int last(BitSet kept) {
    int broken = run.trace().failure().map(run::indexOf).orElse(0);
    int last = run.lastOfStep(Math.max(broken, kept.length() - 1));
    // A proposer's own vote belongs to the step in which it sends its requests.
    Predicate<Arrow> own = a -> a.loopback() && a.kind() == Arrow.Kind.REQUEST;
    BitSet votes = run.arrows().events(own.and(a -> run.column(a.start()) == run.column(last)));
    return run.lastOfStep(Math.max(last, votes.length() - 1));
  }

  /** The last steps up to an event; only the numbered ones if there are any. */
  BitSet before(int now, List<Integer> numbered) {
    BitSet kept = numbered.isEmpty() ? until(now) : Selection.of(run).alone(numbered);
    if (!numbered.isEmpty()) {
      kept.or(run.arrows().events(a -> a.start() == message));
      if (!run.isPaxos()) {
        BitSet causes = Selection.of(run).only(Evidence.of(run).numbers().keySet());
        kept.or(Selection.of(run).steps().orElse(causes));
      }
    } else if (message >= 0) {
      // A short run is drawn whole, as in its lecture.
      int steps = first(kept, 2 * ASKED) == 0 ? 2 * ASKED : ASKED;
      kept.clear(0, Math.min(first(kept, steps), begin()));
    }
    // Earlier losses, and what a server sends itself, would compete with the question.
    kept.andNot(run.arrows().events(Arrow::loopback));
    boolean votes = numbered.isEmpty() && run.isPaxos();
    Predicate<Arrow> stays = a -> votes ? isBeside(a.start()) : a.start() == message;
    Stream<Arrow> lost = run.arrows().stream().filter(a -> a.isLost() && !stays.test(a));
    lost.map(Arrow::end).filter(i -> i >= 0).forEach(kept::clear);
    addRequest(kept, message);
    kept.or(run.arrows().events(a -> a.isHeard() && a.end() <= now && isInChosenRound(a)));
    addTimeouts(kept);
    if (message >= 0 && !run.isPaxos()) {
      // A reply to a client needs the majority that preceded it.
      BitSet causes = Selection.of(run).withReplies(List.of(message));
      causes.stream().filter(i -> i >= begin()).forEach(kept::set);
    }
    // A rejection whose request isn't visible would explain nothing.
    Stream<Integer> rejections = run.arrows().stream().filter(Arrow::rejected).map(Arrow::start);
    rejections
        .filter(no -> no < begin() && !kept.get(Math.max(0, run.matter().sentAt(no))))
        .forEach(no -> kept.clear(run.firstOfStep(no), no + 1));
    addReplies(kept, run.size());
    numbered.forEach(kept::set);

    boolean clients = needsClients() || numbered.stream().anyMatch(i -> run.isClient(run.lane(i)));
    return clients ? kept : Selection.of(run).withoutClients(kept, numbered);
  }

  /** The index of the first event of the last {@code steps} steps among the events. */
  private int first(BitSet events, int steps) {
    int[] all = events.stream().map(run::firstOfStep).distinct().toArray();
    return all.length > steps ? all[all.length - steps] : 0;
  }

  /** The causes of the given captioned events. */
  private BitSet origins(List<Integer> events) {
    BitSet few = events.isEmpty() ? new BitSet() : Selection.of(run).only(events);
    BitSet way = run.trace().failure().isEmpty() ? Selection.of(run).withReplies(events) : few;
    // A Paxos peer's messages to itself need no arrows, and neither does a store's consensus.
    way.and(run.isPaxos() ? few : way);
    return way;
  }
}
