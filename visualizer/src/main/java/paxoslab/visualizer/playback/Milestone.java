package paxoslab.visualizer.playback;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.diagnose.Names;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Something that a run achieves: a value is chosen or learned, a server takes charge or gets an
 * entry, a client gets its answer. Two runs are compared by these.
 *
 * @param question the same in each run that answers it, such as what is chosen in an instance
 * @param words its answer, such as {@code "a" is chosen}
 * @param step the same with how it came about
 * @param never what is true at the end of a run that doesn't answer the question
 * @param index that of its event
 */
public record Milestone(String question, String words, String step, String never, int index) {
  private static final int VALUE = 20;

  /** The question of what is chosen in an instance begins with these words. */
  public static final String CHOSEN = " is chosen";

  private Milestone(String question, String words, String never, int index) {
    this(question, words, words, never, index);
  }

  /**
   * Those of a run, in the order of time.
   *
   * @param usual the instance that needs no name
   */
  public static List<Milestone> of(Timeline run, int usual) {
    List<Milestone> all = new ArrayList<>();
    if (run.isPaxosAlone()) {
      all.addAll(decisions(run, usual));
      all.addAll(learned(run, usual));
    }
    List<Integer> leads = run.roles().begins(run).boxed().toList();
    for (int i = 0; i < leads.size(); i++) {
      int lane = run.lane(leads.get(i));
      String role = run.roles().at(leads.get(i), lane).words();
      String words = run.laneName(lane) + (role.startsWith("leads") ? " " : " is ") + role;
      all.add(new Milestone("leader " + i, words, "no new server is in charge", leads.get(i)));
    }
    all.addAll(entries(run));
    run.operations().all().stream()
        .filter(operation -> !operation.isPending())
        .forEach(operation -> all.add(answer(operation, run)));
    all.sort(Comparator.comparing(Milestone::index));
    return all;
  }

  /** Where a server has an entry in its log for the first time. */
  private static List<Milestone> entries(Timeline run) {
    Map<String, Milestone> first = new LinkedHashMap<>();
    for (int i = 0; i < run.size() && !run.table().log().isEmpty(); i++) {
      String told = run.table().told(i);
      if (told.startsWith("adds ") && !told.endsWith("\"\"")) {
        String entry = told.substring("adds ".length());
        String server = run.laneName(run.lane(i));
        String words = server + " gets " + entry + " into its log";
        first.putIfAbsent(words, new Milestone(words, words, server + " lacks " + entry, i));
      }
    }
    return List.copyOf(first.values());
  }

  public boolean isSameAs(@Nullable Milestone other) {
    return other != null && words.equals(other.words);
  }

  private static Milestone answer(ClientOperation operation, Timeline run) {
    String client = run.laneName(operation.client());
    Value value = ((Result) run.event(operation.result())).value();
    return new Milestone(
        client + "/" + operation.number(),
        client
            + " gets "
            + (value == null ? "its answer" : "the answer " + run.words(value, VALUE)),
        client + " has no answer",
        operation.result());
  }

  /** What was chosen last in a run, such as {@code "a" is chosen}. */
  public static Optional<String> chosen(Timeline run) {
    return decisions(run, 0).stream().reduce((earlier, later) -> later).map(Milestone::words);
  }

  /** Where a majority has accepted a value for the first time, or else a peer reports it. */
  public static List<Milestone> decisions(Timeline run, int usual) {
    Map<AcceptArgs, Set<String>> voters = new HashMap<>();
    Map<String, Milestone> chosen = new LinkedHashMap<>();
    for (int i = 0; i < run.size(); i++) {
      Milestone found = null;
      if (run.event(i) instanceof Result result && result.isChosen() && result.value() != null) {
        found =
            decision(
                run.words(result.value(), VALUE),
                instance(result.seq(), usual),
                ", says " + run.laneName(result.peer()),
                i);
      } else if (run.event(i) instanceof TraceEvent.Reply reply
          && Messages.isYes(reply.msg())
          && run.requestOf(reply).orElse(null) instanceof AcceptArgs accept
          && accept.v() instanceof Value value) {
        Set<String> yes = voters.computeIfAbsent(accept, any -> new TreeSet<>());
        if (yes.add(run.laneName(reply.from())) && 2 * yes.size() > run.peerLanes().size()) {
          String how =
              ": %s accepted it at ballot %d".formatted(Names.listed(List.copyOf(yes)), accept.n());
          found = decision(run.words(value, VALUE), instance(accept.seq(), usual), how, i);
        }
      }
      if (found != null) {
        chosen.putIfAbsent(found.words, found);
      }
    }
    return List.copyOf(chosen.values());
  }

  private static Milestone decision(String value, String where, String how, int index) {
    String words = value + CHOSEN + where;
    return new Milestone(CHOSEN + where, words, words + how, "nothing" + CHOSEN + where, index);
  }

  private static List<Milestone> learned(Timeline run, int usual) {
    Map<String, Milestone> first = new LinkedHashMap<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof Result result && result.isChosen()) {
        String peer = run.laneName(result.peer());
        String where = instance(result.seq(), usual);
        String words = peer + " learns " + run.words(result.value(), VALUE) + where;
        String question = peer + "#" + result.seq();
        first.putIfAbsent(
            question, new Milestone(question, words, peer + " has learned nothing" + where, i));
      }
    }
    return List.copyOf(first.values());
  }

  private static String instance(int seq, int usual) {
    return seq == usual ? "" : " in instance " + seq;
  }
}
