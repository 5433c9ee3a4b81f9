package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.diagnose.Names;
import paxoslab.explore.LiveStep;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.state.Acceptors;

/** The text above a manual run: the result of its last step, and the current question. */
public record ManualRunCaptions(String heading, String detail) {
  /**
   * The captions at the end of a run. {@code question} asks about a message in flight, or is empty.
   */
  public static ManualRunCaptions of(Branch run, String question) {
    if (run.number() == 0) {
      String how = "Let a peer propose, then decide what happens to each message.";
      return new ManualRunCaptions(
          "You are the network: can you get two different values chosen?", how);
    }
    Optional<String> chosen = Milestone.chosen(run.timeline()).map(v -> learned(run.timeline(), v));
    String idle = chosen.orElse("Nothing is chosen, and no message is due");
    Stream<InFlight> older = run.parent().orElseThrow().at(0).waiting().stream();
    boolean waits = proposes(run) && older.anyMatch(InFlight::isUrgent);
    String first = waits ? " The older messages wait, until you let their proposer continue." : "";
    String last = turningPoint(run).orElseGet(() -> "Last step: " + lastStep(run) + first);
    boolean over = isOver(run.timeline()) && !isOver(run.parent().orElseThrow().timeline());
    return new ManualRunCaptions(
        question.isEmpty() ? idle : question, over ? conclusion(run.timeline()) : last);
  }

  /**
   * Explains why one of several proposers didn't get its value chosen, or suggests what to try
   * next.
   */
  private static String conclusion(Timeline run) {
    Stream<String> adoptions = turningPoints(run).keySet().stream().map(i -> adopts(run, i));
    Stream<Ballot> all = run.peerLanes().stream().flatMap(peer -> Ballot.last(run, peer).stream());
    Stream<String> losers = all.filter(Ballot::isOutbid).map(one -> run.laneName(one.proposer()));
    Stream<String> losses = losers.map("a majority promised a higher ballot than %s's."::formatted);
    var why = Stream.concat(adoptions, losses).findFirst().map("No second value: "::concat);
    return why.orElse("Next, let a second peer propose before the first one has finished.");
  }

  /** Describes the last step, if a value is chosen or adopted in it. */
  public static Optional<String> turningPoint(Branch run) {
    Timeline timeline = run.timeline();
    int first = run.parent().map(before -> before.timeline().size()).orElse(0);
    Stream<Milestone> all = Milestone.decisions(timeline, 0).stream();
    Stream<String> chosen = all.filter(one -> one.index() >= first).map(one -> one.step() + ".");
    Stream<String> adopted =
        IntStream.range(first, timeline.size()).mapToObj(i -> adopts(timeline, i));
    return Stream.concat(chosen, adopted).filter(words -> !words.isEmpty()).findFirst();
  }

  /** True once all peers have learned a value. */
  public static boolean isOver(Timeline run) {
    return learners(run).size() == run.peerLanes().size();
  }

  /** The lanes of the peers that have learned a value. */
  private static List<Integer> learners(Timeline run) {
    BitSet learns = run.where(e -> e instanceof Result one && one.isChosen() && one.seq() == 0);
    return learns.stream().map(run::lane).distinct().sorted().boxed().toList();
  }

  private static String learned(Timeline run, String chosen) {
    List<String> peers = learners(run).stream().map(run::laneName).toList();
    String who = peers.isEmpty() ? "but no peer" : "and " + Names.listed(peers);
    who = isOver(run) ? "and all peers" : who;
    return chosen + ", " + who + (peers.size() > 1 ? " know it" : " knows it");
  }

  /** The result of the last step, in a sentence or two; the run must have a step. */
  public static String lastStepResult(Branch run) {
    return turningPoint(run).orElseGet(() -> lastStep(run));
  }

  private static String lastStep(Branch run) {
    Timeline timeline = run.timeline();
    int first = run.parent().orElseThrow().timeline().size();
    boolean silent = timeline.where(e -> e instanceof Send).length() <= first;
    // With several deliveries, describing only the first would mislead.
    Change change = Objects.requireNonNull(run.change());
    long arrived =
        IntStream.range(first, timeline.size())
            .filter(i -> timeline.arrows().ending(i).anyMatch(a -> !a.loopback()))
            .count();
    if (change.kind() == Change.Kind.DELIVER && arrived > 1 && silent) {
      return arrived + " messages have arrived.";
    }

    if (silent && proposes(run) && learners(timeline).contains(timeline.lane(first))) {
      return change.spoken() + ", but knows the decision, and sends nothing.";
    }

    boolean spare =
        timeline
            .arrows()
            .ending(first)
            .anyMatch(a -> a.isHeard() && Round.isSurplusReply(timeline, a));
    String fate = change.fate() + (spare ? ", but a majority has replied already" : "");
    fate += change.kind() == Change.Kind.DELAY ? ", and waits. Tab asks about it again" : "";
    String why = run.trace().findings().isEmpty() ? " has a majority of promises, so it" : "";
    return IntStream.range(first, timeline.size())
        .filter(i -> timeline.carries(i) != null && !(timeline.event(first) instanceof Call))
        .mapToObj(i -> step(timeline, i, why) + ".")
        .findFirst()
        .orElse(Wording.asHeadline(change.spoken() + " " + fate).strip() + ".");
  }

  /** True if the last step is a call of start for the first instance. */
  private static boolean proposes(Branch run) {
    int first = run.parent().orElseThrow().timeline().size();
    Timeline timeline = run.timeline();
    return first < timeline.size()
        && timeline.event(first) instanceof Call call
        && call.value() != null
        && call.seq() == 0;
  }

  /**
   * Describes a Paxos event for a class, without a full stop. A request is a broadcast, so it names
   * no receiver.
   *
   * @param why the reason why a proposer may send accept; "" for none
   */
  static String step(Timeline run, int index, String why) {
    String who = run.laneName(run.lane(index));
    TraceEvent event = run.event(index);
    if (run.carries(index) != null && run.matter().asked(index) instanceof Record request) {
      MessageLabel label = MessageLabel.of(request, run);
      int seq = Acceptors.of(run).instance(index);
      String in = seq > 0 ? " in instance " + seq : "";
      if (label.kind() == MessageLabel.Kind.DECISION) {
        String how =
            event instanceof TraceEvent.Reply reply
                ? " hears from " + run.laneName(reply.to())
                : " announces";
        return who + how + " that " + label.value() + " is chosen" + in;
      } else if (event instanceof Send) {
        return who
            + (label.kind() == MessageLabel.Kind.ACCEPT ? why : "")
            + " sends "
            + label.text()
            + in;
      }
    }
    return new Captions(run).clause(index);
  }

  /** The sentence for a proposer that adopts another value at an event; else "". */
  static String adopts(Timeline run, int index) {
    Optional<Proposal> adoption = Proposal.at(index, run).filter(Proposal::adopts);
    return adoption.map(one -> one.describe() + ".").orElse("");
  }

  /** Labels such as {@code adopts "x"}, by event index. */
  public static NavigableMap<Integer, String> turningPoints(Timeline run) {
    NavigableMap<Integer, String> turns = new TreeMap<>();
    for (int i = 0; i < run.size(); i++) {
      Proposal.at(i, run)
          .filter(one -> one.adopts() && turns.ceilingKey(run.firstOfStep(one.index())) == null)
          .ifPresent(one -> turns.put(one.index(), "adopts " + one.value()));
    }
    return turns;
  }

  /** Describes a step as a lecturer would, rather than as a method call. */
  static String spoken(LiveStep step) {
    return step.equals(LiveStep.start(step.peer(), 0, step.value()))
        ? "p%d proposes \"%s\"".formatted(step.peer(), step.value())
        : step.text();
  }

  /** True if the last step of a run has chosen a value. */
  public static boolean chooses(Branch run) {
    int first = run.parent().map(before -> before.timeline().size()).orElse(0);
    return Milestone.decisions(run.timeline(), 0).stream().anyMatch(one -> one.index() >= first);
  }
}
