package paxoslab.visualizer.view.whatif;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.view.run.RunScreen;

/**
 * A what-if tree, and the branch that is on screen.
 *
 * @param two the cluster to compare with, if the peers lack a rule
 * @param shown the branch on screen
 * @param named the messages that the lecture's notes offer
 */
record WhatIfSession(
    WhatIf tree, @Nullable TwoClusters two, Branch shown, List<NamedMessage> named) {
  /**
   * The age, in virtual microseconds, beyond which a message is no longer relevant at a lecture's
   * stop.
   */
  private static final long RECENT_MICROS = 100_000;

  /** The number of steps searched for a message, because each takes time in a long run. */
  private static final int NEAR = 60;

  WhatIfSession showing(Branch run) {
    return new WhatIfSession(tree, two, run, named);
  }

  boolean isManual() {
    return shown.isManual();
  }

  /**
   * The run above the one that is shown; null for none.
   *
   * @param recorded the run that was opened, which may have notes
   */
  @Nullable RunScreen above(Timeline recorded) {
    if (two != null || isManual()) {
      return two == null ? null : RunScreen.of(two.right(shown));
    }
    Branch before = shown.parent().orElse(shown);
    boolean same = before.number() == 0 && before.timeline().size() == recorded.size();
    return RunScreen.of(same ? recorded : before.timeline());
  }

  /** Describes the next step of a prepared schedule; empty for none. */
  String upcoming() {
    return two == null ? "" : two.upcoming(shown).orElse("");
  }

  /**
   * The message that a note names or a prepared schedule decides next, or else the most instructive
   * one.
   */
  InFlight first(List<InFlight> waiting) {
    for (NamedMessage one : named) {
      if (waiting.contains(one.message())) {
        return one.message();
      }
    }
    Timeline run = shown.timeline();
    String next = upcoming();
    int proposed = run.where(TraceEvent.Call.class::isInstance).length();
    int last = shown.change() == null ? -1 : run.indexOf(shown.change().message());
    // In a manual run, continue the same ballot, or else the last proposal's oldest round: its
    // requests, then a reported value. Preferring neighbours keeps replies from crossing.
    ToIntFunction<InFlight> sent = message -> run.indexOf(message.message());
    Comparator<InFlight> order =
        isManual()
            ? Comparator.comparing(InFlight::isUrgent)
                .thenComparing(one -> last >= 0 && one.ballot() == run.matter().ballot(last))
                .thenComparing(one -> sent.applyAsInt(one) >= proposed)
                .thenComparing(one -> -run.column(run.matter().sentAt(sent.applyAsInt(one))))
                .thenComparing(one -> run.event(sent.applyAsInt(one)) instanceof TraceEvent.Send)
                .thenComparing(one -> run.bringsValue(sent.applyAsInt(one)))
                .thenComparing(one -> -Math.abs(one.from() - one.to()))
            : Comparator.<InFlight, Boolean>comparing(message -> matters(run, message))
                .thenComparing(InFlight::comesNext)
                .thenComparing(shown::needs)
                .thenComparingInt(one -> run.column(sent.applyAsInt(one)));
    Optional<InFlight> prepared = waiting.stream().filter(message -> message.has(next)).findFirst();
    return prepared.orElseGet(() -> Collections.max(waiting, order));
  }

  /**
   * True for a delivered message that is more than an acknowledgement. In a lab, it must have an
   * effect.
   */
  private static boolean matters(Timeline run, InFlight message) {
    int sent = run.indexOf(message.message());
    Predicate<Arrow> effect = a -> !a.rejected() && Selection.of(run).all().get(sent);
    IntPredicate changes =
        i -> Selection.of(run).all().get(i) || !ServerTable.of(run).actionLabel(i).isEmpty();
    Predicate<Arrow> asks = a -> a.kind() == Arrow.Kind.REQUEST && changes.test(a.end());
    Predicate<Arrow> relevant = asks.or(effect).or(any -> run.isPaxos());
    return !message.isIrrelevantReply()
        && run.arrows().leaving(sent).filter(Arrow::isHeard).anyMatch(relevant);
  }

  /**
   * The last event at which the user can choose a message's fate, before the violation and not
   * after {@code index}.
   *
   * @param stop true at a lecture's stop, where, as at a violation, the user hasn't picked a
   *     message
   */
  int lastChoice(int index, boolean stop) {
    if (shown.isPrerecorded() || (stop && named.stream().anyMatch(one -> one.note() == index))) {
      return NamedMessage.offeredAt(index, named).moment();
    }
    Timeline run = shown.timeline();
    // Where a request has just arrived, that is the one to ask about.
    TraceEvent here = index < run.size() ? run.event(index) : null;
    boolean arrives = here instanceof TraceEvent.Deliver got && got.from() != got.to();
    int found = run.trace().failure().map(run::indexOf).orElse(run.size());
    // Once two values are chosen, no choice matters, although the peers have yet to report them.
    found = Milestone.choosesTwice(run) ? Milestone.decisions(run, 0).get(1).index() : found;
    // Where a request is the cause, a later choice could not prevent it.
    int cause = run.trace().failure().map(new EventLines(run)::of).orElse(-1);
    boolean request = cause >= 0 && run.event(cause) instanceof TraceEvent.Deliver;
    found = request && !stop && !run.isPaxos() ? cause : found;
    int violationStep = found < run.size() ? run.firstOfStep(found) : found;
    int last = Math.max(0, Math.min(arrives ? index - 1 : index, violationStep - 1));
    Predicate<InFlight> inner = one -> stop && isAboutLogs(one);
    Optional<Integer> instructive =
        nearest(last, -1, inner).or(() -> nearest(last, -1, one -> true));
    int any = instructive.or(() -> choices(last, -1).findFirst()).orElse(index);
    long recent = run.time(Math.min(any, last)) - RECENT_MICROS;
    IntPredicate seen = sent -> index >= violationStep || (stop && run.time(sent) > recent);
    return nearest(last, -1, one -> seen.test(run.indexOf(one.message())) && shown.needs(one))
        .orElse(any);
  }

  /** The end of the next step, backwards if negative, that asks about another message. */
  Optional<Integer> other(int from, int by, int message) {
    if (shown.isPrerecorded()) {
      return named.stream()
          .map(NamedMessage::moment)
          .filter(moment -> (moment - from) * by > 0)
          .min(Comparator.comparingInt(moment -> moment * by));
    }
    Predicate<InFlight> other = one -> one.message() != message;
    return nearest(from, by, other.and(this::isAboutLogs)).or(() -> nearest(from, by, other));
  }

  /** True for a message between servers with logs, which teaches more than a reply to a client. */
  private boolean isAboutLogs(InFlight one) {
    Timeline run = shown.timeline();
    return !ServerTable.of(run).log().isEmpty()
        && !run.isClient(one.from())
        && !run.isClient(one.to());
  }

  /** The end of the next step, backwards if negative, that asks about a message that matters. */
  private Optional<Integer> nearest(int from, int by, Predicate<InFlight> wanted) {
    Predicate<InFlight> relevant = wanted.and(one -> matters(shown.timeline(), one));
    return choices(from, by).filter(i -> relevant.test(first(shown.at(i).waiting()))).findFirst();
  }

  private Stream<Integer> choices(int from, int by) {
    Timeline run = shown.timeline();
    return Stream.iterate(from, i -> i >= 0 && i < run.size(), i -> i + by)
        .map(run::lastOfStep)
        .distinct()
        .limit(NEAR)
        .filter(i -> !shown.at(i).waiting().isEmpty());
  }

  /** The event index at which the last choice was made. */
  int back() {
    Change change = shown.change();
    Branch before = shown.parent().orElseThrow();
    return change == null || isManual() ? before.lastStep() : change.after();
  }
}
