package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptReply;
import paxoslab.diagnose.Names;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.visualizer.playback.Captions;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Messages;

/** The words above a run by hand: a step that gives it a turn says so in large letters. */
public record HandWords(String heading, String detail) {
  /** Those at its end, with the question about a message under way; that is empty for none. */
  public static HandWords of(Branch run, String question) {
    if (run.number() == 0) {
      String heading = "Propose a value: then you decide what becomes of each message";
      return new HandWords(
          heading, "Each peer has ballots of its own. What it sends to itself arrives at once.");
    }
    Timeline timeline = run.timeline();
    int first = run.parent().orElseThrow().timeline().size();
    Optional<Milestone> chosen =
        Milestone.decisions(timeline, 0).stream().reduce((earlier, later) -> later);
    String last = lastStep(run);
    if (question.isEmpty()) {
      String idle = chosen.map(one -> learned(timeline, one)).orElse("No message is due now");
      return new HandWords(idle, last);
    } else if (chosen.isPresent() && chosen.get().index() >= first) {
      String how = chosen.get().step().replaceFirst(".*: ", "") + ".";
      return new HandWords(chosen.get().words() + "! " + question, how);
    }
    for (Map.Entry<Integer, String> turn : turns(timeline).tailMap(first).entrySet()) {
      String who = timeline.laneName(timeline.lane(turn.getKey()));
      String why = adopts(timeline, turn.getKey()).strip();
      return new HandWords(who + " " + turn.getValue() + "! " + question, why);
    }
    // Below a question, the line could be taken for its explanation.
    String now = "Just now: " + Character.toLowerCase(last.charAt(0)) + last.substring(1);
    return new HandWords(question, now);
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

  private static String learned(Timeline run, Milestone chosen) {
    List<String> peers = learners(run).stream().map(run::laneName).toList();
    String who = peers.isEmpty() ? "but no peer" : "and " + Names.listed(peers);
    who = isOver(run) ? "and all peers" : who;
    return chosen.words() + ", " + who + (peers.size() > 1 ? " know it" : " knows it");
  }

  /** The result of the last step, in a sentence or two; the run must have a step. */
  public static String lastStep(Branch run) {
    Timeline timeline = run.timeline();
    int first = run.parent().orElseThrow().timeline().size();
    Stream<String> adoptions =
        IntStream.range(first, timeline.size()).mapToObj(i -> adopts(timeline, i));
    String adopted = adoptions.distinct().collect(Collectors.joining());
    // The first of many messages doesn't tell what came of all.
    Change change = Objects.requireNonNull(run.change());
    if (change.words().startsWith("all ")) {
      return change.words().substring("all ".length()) + " have arrived." + adopted;
    }
    boolean silent = timeline.where(e -> e instanceof Send).length() <= first;
    if (silent
        && change.words().contains(" start(0")
        && learners(timeline).contains(timeline.lane(first))) {
      return plain(change.words()) + ", but knows the decision, and sends nothing.";
    }
    return IntStream.range(first, timeline.size())
        .filter(i -> timeline.carries(i) != null && !(timeline.event(first) instanceof Call))
        .mapToObj(i -> told(new Captions(timeline).at(i)) + count(timeline, i) + adopted)
        .findFirst()
        .orElse(Evidence.asHeadline(plain(change.words()) + " " + change.fate()).strip() + ".");
  }

  /** A caption without the first of several receivers, and without the verb "choose". */
  static String told(String caption) {
    return caption
        .replaceFirst("( sends .*) to \\w+\\.$", "$1.")
        .replaceFirst(" sends choose (.*)\\.$", " announces that $1 is chosen.")
        .replaceFirst(" acknowledges choose (.*) from (\\w+)", " hears from $2 that $1 is chosen");
  }

  /** How many have said yes, if a peer does so at an event. */
  private static String count(Timeline run, int index) {
    int yes = Messages.isYes(run.carries(index)) ? Round.agreed(index, run).size() : 0;
    int all = run.peerLanes().size();
    String deed = run.carries(index) instanceof AcceptReply ? "accepted" : "promised";
    String majority = 2 * yes > all && deed.equals("accepted") ? ": a majority" : "";
    String have = yes == 1 ? "has" : "have";
    return yes == 0 ? "" : " Now %d of %d %s %s%s.".formatted(yes, all, have, deed, majority);
  }

  /** That a peer gives up its own value, if it asks for another one at an event. */
  static String adopts(Timeline run, int index) {
    Optional<Proposal> adoption = Proposal.at(index, run).filter(Proposal::adopts);
    return adoption.map(one -> " " + one.words() + ".").orElse("");
  }

  /** By the indexes of their events, such words as {@code adopts "x"}. */
  public static NavigableMap<Integer, String> turns(Timeline run) {
    NavigableMap<Integer, String> turns = new TreeMap<>();
    for (int i = 0; i < run.size(); i++) {
      Proposal.at(i, run)
          .filter(one -> one.adopts() && turns.ceilingKey(run.firstOfStep(one.index())) == null)
          .ifPresent(one -> turns.put(one.index(), "adopts " + one.value()));
    }
    return turns;
  }

  /** A step in a lecturer's words, rather than as a call. */
  public static String plain(String step) {
    return step.replaceFirst(", had \\d+ (.*)( from \\w+ to)", " (which reports $1)$2")
        .replaceFirst(" start\\(0, (.*)\\)", " proposes $1")
        .replace(" for instance 0", "");
  }
}
