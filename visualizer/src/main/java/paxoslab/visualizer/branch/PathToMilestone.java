package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.Roles;

/**
 * How one of two runs gets from the place where they part to a milestone.
 *
 * @param parting the index of the first event that differs
 * @param chosen the message about which somebody has decided; null for none
 * @param choice what they have decided; null for the run without their choice
 * @param instance the one of Paxos that the message is about
 * @param ahead its milestones from the parting on
 * @param goal the one that it is about; null if the run doesn't get there
 */
record PathToMilestone(
    Timeline run,
    int parting,
    @Nullable Arrow chosen,
    @Nullable Kind choice,
    int instance,
    List<Milestone> ahead,
    @Nullable Milestone goal) {
  private static final long MILLI = 1_000;

  /** Without a goal yet; the chosen message leaves at the index {@code sent}, -1 for none. */
  static PathToMilestone of(
      Timeline run, int parting, int sent, @Nullable Kind choice, int instance) {
    Arrow chosen = run.arrows().leaving(sent).filter(a -> !a.copy()).findFirst().orElse(null);
    // Runs part only at a copy, but are told by what its original brings about.
    int from = chosen == null || chosen.end() < 0 ? parting : Math.min(parting, chosen.end());
    List<Milestone> all = Protocol.of(run).milestones(instance);
    // Where nothing follows, what was achieved while the message was under way tells the run.
    int since = chosen != null && all.stream().allMatch(one -> one.index() < from) ? sent : from;
    List<Milestone> ahead = all.stream().filter(one -> one.index() >= since).toList();
    return new PathToMilestone(run, parting, chosen, choice, instance, ahead, null);
  }

  /** The same to the milestone that answers a question. */
  PathToMilestone to(Milestone.Question question) {
    Stream<Milestone> answers = ahead.stream().filter(one -> one.question().equals(question));
    return new PathToMilestone(
        run, parting, chosen, choice, instance, ahead, answers.findFirst().orElse(null));
  }

  /** True if it gets to the same answer as another way, and as soon. */
  boolean endsLike(PathToMilestone other) {
    return goal != null && goal.isSameAs(other.goal) && delay(other) == 0;
  }

  /** So many microseconds later than on another way it gets to the milestone; 0 if hardly. */
  long delay(PathToMilestone other) {
    if (goal == null || other.goal == null) {
      return 0;
    }
    long later = took(goal.index()) - other.took(other.goal.index());
    return Math.abs(later) < Milestone.AT_ONCE ? 0 : later;
  }

  /** Such as {@code 96 ms later}, if it gets to the same milestone at another time; else "". */
  String when(PathToMilestone other) {
    long later = goal != null && goal.isSameAs(other.goal) ? delay(other) : 0;
    return later == 0 ? "" : VirtualTime.of(Math.abs(later)) + (later > 0 ? " later" : " sooner");
  }

  /** Both runs count from the last event that they share, and in whole milliseconds. */
  long took(int index) {
    long micros = run.time(index) - run.time(Math.max(0, parting - 1));
    return MILLI * Math.max(1, Math.round((double) micros / MILLI));
  }

  /** The messages that lead to the milestone. */
  private List<Arrow> messages() {
    BitSet led = Selection.of(run).withReplies(goal == null ? List.of() : List.of(goal.index()));
    Stream<Arrow> heard = run.arrows().stream().filter(a -> a.isHeard() && !a.loopback());
    return heard.filter(a -> led.get(a.end())).toList();
  }

  boolean needsChosen() {
    return chosen != null && messages().contains(chosen);
  }

  /** The message with which it goes on after a wait, if it is slower than another way. */
  Optional<Arrow> retry(PathToMilestone other) {
    return afterWait().filter(any -> delay(other) > 0);
  }

  /** The same, however long the other way takes. */
  Optional<Arrow> afterWait() {
    int asker = chosen == null || needsChosen() ? -1 : asker(chosen);
    Stream<Arrow> tries = messages().stream().filter(one -> asker >= 0 && followsWait(one));
    return tries.reduce((earlier, later) -> earlier.from() == asker ? earlier : later);
  }

  /** Where the chosen message is lost or late: its request, as the asker sends it once more. */
  Optional<Arrow> repeat() {
    if (chosen == null || (choice != Kind.DROP && choice != Kind.DELAY)) {
      return Optional.empty();
    }
    String asked = label(request(chosen));
    int answerer = chosen.from() + chosen.to() - asker(chosen);
    return run.arrows().stream()
        .filter(one -> one.from() == asker(chosen) && one.isHeard() && followsWait(one))
        .filter(one -> one.to() == answerer || run.isClient(one.from()))
        .filter(one -> label(one.start()).equals(asked))
        .findFirst();
  }

  private String label(int sent) {
    return Optional.ofNullable(run.carries(sent))
        .map(one -> MessageLabel.of(one, run).text())
        .orElse("");
  }

  /** The same request to another server, or that server's answer, if it does the job here. */
  Optional<Arrow> sibling(PathToMilestone other) {
    boolean replaced = choice == null ? other.needsChosen() : choice != Kind.TWICE;
    if (chosen == null || needsChosen() || !replaced) {
      return Optional.empty();
    }
    return messages().stream()
        .filter(one -> one.kind() == chosen.kind())
        .filter(one -> run.column(request(one)) == run.column(request(chosen)))
        .filter(one -> one.from() != chosen.from() || one.to() != chosen.to())
        .findFirst();
  }

  /** The index of the event at which a request leaves, or the one that a reply answers. */
  private int request(Arrow message) {
    boolean asks = message.kind() == Arrow.Kind.REQUEST;
    return asks ? message.start() : Math.max(0, run.sent(Math.max(0, run.cause(message.start()))));
  }

  static int asker(Arrow message) {
    return message.kind() == Arrow.Kind.REQUEST ? message.from() : message.to();
  }

  /** True for a request that a timer or a timeout brings about, after the runs have parted. */
  private boolean followsWait(Arrow message) {
    int cause = Origins.trigger(run, message.start());
    return cause >= parting && Origins.endsWait(run.event(cause));
  }

  /** True if the server that asks with the chosen message stops before the milestone. */
  boolean askerStops() {
    int stops = chosen == null ? -1 : run.killedAt(asker(chosen));
    return goal != null && stops >= parting && stops < goal.index();
  }

  /** The last server that takes charge on the way. */
  Optional<Milestone> successor() {
    return ahead.stream()
        .filter(one -> goal != null && one.index() < goal.index())
        .filter(one -> Roles.of(run).begins(run).anyMatch(i -> i == one.index()))
        .reduce((earlier, later) -> later);
  }

  /** In Paxos, the last proposal on the way. */
  Optional<Proposal> proposal() {
    Stream<Arrow> all = run.isPaxosAlone() ? messages().stream() : Stream.empty();
    return all.flatMap(one -> Proposal.at(one.start(), run).stream()).reduce((first, last) -> last);
  }

  /** The first one of a peer after the runs have parted. */
  Optional<Proposal> proposalOf(int peer) {
    return run.arrows().stream()
        .filter(one -> one.start() >= parting && one.from() == peer)
        .flatMap(one -> Proposal.at(one.start(), run).stream())
        .filter(one -> one.accept().seq() == instance)
        .findFirst();
  }

  /** The reply that refuses a request. */
  Optional<Arrow> refusal(Arrow request) {
    // It may be the other run's, where it ends at another event.
    Stream<Arrow> own =
        run.arrows().leaving(request.start()).filter(a -> a.copy() == request.copy());
    return own.findFirst().flatMap(a -> a.refusal(run)).filter(a -> a.phase() != Phase.DECIDE);
  }
}
