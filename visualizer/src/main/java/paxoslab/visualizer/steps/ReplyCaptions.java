package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.wire.Messages;

/** Describes what became of a broadcast: its replies, their count, and the losses. */
record ReplyCaptions(Timeline run) {
  /** The text around the names of the nodes that were asked. */
  private record Clause(String before, String after) {}

  /** Describes arrivals and losses, and not the sending: the sender may have crashed since. */
  String of(Action action) {
    Map<Clause, List<Integer>> clauses = new LinkedHashMap<>();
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
        (clause, lanes) ->
            parts.add(clause.before + StepCaptions.names(lanes, run) + clause.after));
    return String.join("; ", parts);
  }

  private Clause clause(Arrow arrow) {
    String message = quoted(arrow, run);
    if (arrow.kind() == Arrow.Kind.REQUEST) {
      String request = run.laneName(arrow.from()) + "'s " + message;
      return arrow.isLost()
          ? new Clause(request + " to ", " is lost")
          : new Clause(request + " finds ", " down");
    }
    String asker = run.laneName(arrow.to());
    if (run.event(arrow.end()) instanceof TraceEvent.Drop drop) {
      String fate =
          switch (drop.why()) {
            case LOSS, PARTITION -> " to " + asker + " is lost";
            case LATE -> " arrives after " + asker + " has stopped waiting";
            case DEAD -> " arrives after " + asker + " has crashed";
          };
      return new Clause("the reply ‘" + MessageLabel.of(arrow, run).text() + "’ from ", fate);
    }
    if (arrow.rejected() && arrow.phase() != Phase.STORE) {
      return new Clause(
          asker + " hears that ", " rejected its " + quoted(request(arrow), run) + delay(arrow));
    }
    return new Clause(asker + " gets " + message + " from ", delay(arrow));
  }

  /** A remark on a message that arrives late; nothing for others. */
  String delay(Arrow arrow) {
    long micros = run.time(arrow.end()) - run.time(arrow.start());
    String message = arrow.kind() == Arrow.Kind.REPLY ? "reply" : "request";
    return micros < MessageActions.LATE
        ? ""
        : " (the %s took %s)".formatted(message, VirtualTime.precise(micros / 1_000 * 1_000));
  }

  /** What a node does when it sends a reply, without its name. */
  String departure(Action action) {
    Arrow reply = action.arrow();
    String asker = reply.loopback() ? "its own" : run.laneName(reply.to()) + "'s";
    String loss = reply.isLost() && reply.end() <= action.index() ? ", but the reply is lost" : "";
    return "replies ‘%s’ to %s %s%s"
        .formatted(MessageLabel.of(reply, run).text(), asker, quoted(request(reply), run), loss);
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
    // Once there is a majority, only the further votes are news.
    boolean surplus = 2 * votes.stream().filter(vote -> vote.end() < reply.end()).count() > peers;
    String tally =
        2 * votes.size() > peers ? ": a majority" : ": %d of %d".formatted(votes.size(), peers);
    if (surplus) {
      votes = votes.stream().filter(vote -> vote.end() >= reply.end()).toList();
      tally = " too";
    }
    List<Integer> voters = votes.stream().map(Arrow::from).toList();
    boolean promise = reply.phase() == Phase.PREPARE;
    StringBuilder text =
        new StringBuilder(
            run.laneName(reply.to()) + " hears that " + StepCaptions.names(voters, run));
    text.append(promise ? " promised" : " accepted " + asked.value() + " at")
        .append(" ballot ")
        .append(asked.ballot());
    text.append(tally);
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
