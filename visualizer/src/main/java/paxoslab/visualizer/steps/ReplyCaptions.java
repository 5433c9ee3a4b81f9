package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.wire.Messages;

/** Describes what became of a broadcast: its replies, their count, and the losses. */
record ReplyCaptions(Timeline run) {
  String of(Action action) {
    // By the clause for one node and for several, the nodes of which it is true.
    Map<List<String>, List<Integer>> clauses = new LinkedHashMap<>();
    List<String> parts = new ArrayList<>();
    for (Arrow arrow : action.layer().arrows()) {
      boolean vote = arrow.isHeard() && Messages.isYes(run.carries(arrow.start()));
      if (vote && parts.isEmpty()) {
        parts.add(votes(arrow, action.index()));
      }
      if (!vote) {
        clauses
            .computeIfAbsent(clause(arrow), any -> new ArrayList<>())
            .add(arrow.kind() == Arrow.Kind.REPLY ? arrow.from() : arrow.to());
      }
    }
    clauses.forEach(
        (forms, lanes) ->
            parts.add(StepCaptions.names(lanes, run) + forms.get(lanes.size() == 1 ? 0 : 1)));
    return String.join("; ", parts);
  }

  /** The text that follows the name of the node that was asked, in the singular and the plural. */
  private List<String> clause(Arrow arrow) {
    String message = quoted(arrow, run);
    if (arrow.kind() == Arrow.Kind.REQUEST) {
      return arrow.isLost()
          ? forms(" never gets ", " never get ", message)
          : forms(" is down and misses ", " are down and miss ", message);
    }
    String asker = run.laneName(arrow.to());
    boolean late = run.time(arrow.end()) - run.time(arrow.start()) >= MessageActions.LATE;
    String fate = late ? ", and the reply arrives only now" : "";
    if (run.event(arrow.end()) instanceof TraceEvent.Drop drop) {
      fate =
          switch (drop.why()) {
            case LOSS, PARTITION -> ", but the reply is lost";
            case LATE -> ", after " + asker + " has stopped waiting";
            case DEAD -> ", but " + asker + " has crashed";
          };
    }
    Arrow request = request(arrow);
    if (arrow.rejected() && arrow.phase() != Phase.STORE) {
      return forms(" rejects ", " reject ", asker + "'s " + quoted(request, run) + fate);
    }
    return forms(" replies ", " reply ", message + " to " + asker + fate);
  }

  private static List<String> forms(String singular, String plural, String rest) {
    return List.of(singular + rest, plural + rest);
  }

  private Arrow request(Arrow reply) {
    return run.arrows().leaving(run.matter().sentAt(reply.start())).findFirst().orElseThrow();
  }

  /** All promises or acceptances that a proposer has at an event, including its own. */
  private String votes(Arrow reply, int index) {
    Arrow request = request(reply);
    MessageLabel asked = MessageLabel.of(request, run);
    List<Arrow> votes =
        Round.yes((TraceEvent.Send) run.event(request.start()), index, run, List.of());
    int peers = run.group(reply.to()).map(Header.Group::nodes).orElse(run.peerLanes()).size();
    List<Integer> voters = votes.stream().map(Arrow::from).toList();
    int instance = run.matter().instance(index);
    // The table beside the lanes would contradict the present tense.
    boolean outdated =
        voters.stream()
            .anyMatch(lane -> Acceptors.of(run).at(index, instance, lane).np() > asked.ballot());
    boolean promise = reply.phase() == Phase.PREPARE;
    StringBuilder text = new StringBuilder(StepCaptions.names(voters, run));
    if (outdated) {
      text.insert(0, run.laneName(reply.to()) + " hears that ")
          .append(promise ? " promised" : " accepted");
    } else {
      text.append(promise ? " promise" : " accept").append(voters.size() == 1 ? "s" : "");
    }
    text.append(promise ? "" : " " + asked.value() + " at")
        .append(" ballot ")
        .append(asked.ballot());
    text.append(
        2 * votes.size() > peers ? ": a majority" : ": %d of %d".formatted(votes.size(), peers));
    Map<String, List<Integer>> reports = new LinkedHashMap<>();
    for (Arrow vote : votes) {
      if (run.bringsValue(vote.start())) {
        MessageLabel label = MessageLabel.of(vote, run);
        reports
            .computeIfAbsent(label.value() + " at " + label.ballot(), any -> new ArrayList<>())
            .add(vote.from());
      }
    }
    reports.forEach(
        (report, lanes) ->
            text.append("; %s had accepted %s".formatted(StepCaptions.names(lanes, run), report)));
    return text.toString();
  }

  /** A message's label. That of another lab may be any phrase, so it is set apart. */
  static String quoted(Arrow arrow, Timeline run) {
    MessageLabel label = MessageLabel.of(arrow, run);
    String text =
        label.kind() == MessageLabel.Kind.ACCEPT
            ? label.name() + " with " + label.value()
            : label.text();
    return arrow.phase() == Phase.STORE && label.kind() != MessageLabel.Kind.VALUE
        ? "‘" + text + "’"
        : text;
  }
}
