package paxoslab.visualizer.playback.state;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.diagnose.StoreText;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.wire.LabReply;

/**
 * Writes the short labels that say what a server does at an event, such as {@code voted for s2},
 * {@code adds "a"} or {@code replies 5}. They describe the changes in a {@link ServerTable}. An
 * {@code index} is an event's position in the timeline, and a {@code lane} is a node's number.
 */
record ServerActionLabels(Timeline timeline, ServerTable table) {

  /** The most specific label for an event; empty if nothing notable happens. */
  Optional<String> at(int index) {
    return columnLabel(index)
        .or(() -> logLabel(index))
        .or(() -> replyLabel(index))
        .or(() -> Operations.of(timeline).alreadyChosenLabel(index));
  }

  /** Describes the first column for which the event's message has a new value. */
  private Optional<String> columnLabel(int index) {
    for (int column = 0; column < table.headings().size(); column++) {
      Optional<String> value = table.newValue(index, column);
      if (value.isPresent()) {
        return Optional.of(describeNewValue(index, table.headings().get(column), value.get()));
      }
    }
    return Optional.empty();
  }

  private String describeNewValue(int index, String heading, String value) {
    String ownName = timeline.laneName(timeline.lane(index));
    if (!value.equals(ownName)) {
      return heading + " " + value;
    }
    return table.asksForVote(index) ? "starts an election" : heading + " itself";
  }

  /** Describes a change to the server's log, without claiming more than the trace shows. */
  private Optional<String> logLabel(int index) {
    int lane = timeline.lane(index);
    LogHistory log = table.log();
    LogHistory.Update update = log.updateAt(index, lane);
    boolean sends = timeline.event(index) instanceof TraceEvent.Send;
    boolean adds = update.action() == LogHistory.Action.ADDS;
    String quotedEntry = '"' + update.entry() + '"';
    if ((adds || update.action() == LogHistory.Action.REPLACES) && table.isLogInferred(lane)) {
      // A message doesn't show whether or when the server stored the entry.
      return Optional.of((sends ? "sends " : "acknowledges ") + quotedEntry);
    }
    return update.action() == LogHistory.Action.NONE
        ? Optional.empty()
        : Optional.of(update.label());
  }

  /** Describes a server's reply to a client. */
  private Optional<String> replyLabel(int index) {
    if (!timeline.answersClient(index) || !(timeline.carries(index) instanceof LabReply reply)) {
      return Optional.empty();
    }
    // A diagram of shards draws a whole group as one lane, and already shows the stored values.
    boolean showsShards = ShardHistory.of(timeline).isPresent();
    if (StoreText.isRejection(reply)) {
      return Optional.of(
          showsShards ? timeline.laneName(timeline.lane(index)) + " rejects" : "rejects");
    }
    return showsShards ? Optional.empty() : Optional.of("replies " + StoreText.outcome(reply));
  }

  /** Lists the votes that a new leader has received; empty if it held no election for this term. */
  Optional<String> votes(int index, int lane) {
    return currentVoteRequest(index, lane)
        .map(request -> describeVotes(ReplyCounts.positiveReplies(request, index, timeline)));
  }

  /** The server's last request for votes, unless that is of another term or it has led since. */
  private Optional<TraceEvent.Send> currentVoteRequest(int index, int lane) {
    Predicate<TraceEvent> requestsVote =
        event -> event instanceof TraceEvent.Send && table.asksForVote(event.id());
    if (!(timeline.last(index, lane, requestsVote).orElse(null)
        instanceof TraceEvent.Send request)) {
      return Optional.empty();
    }
    Roles roles = Roles.of(timeline);
    int sent = request.id();
    boolean isCurrent =
        roles.epochOfMessage(sent, timeline) == roles.at(index, lane).epoch()
            && IntStream.range(sent, index).noneMatch(i -> roles.at(i, lane).leads());
    return isCurrent ? Optional.of(request) : Optional.empty();
  }

  private String describeVotes(List<Arrow> votes) {
    if (votes.isEmpty()) {
      return "no vote from others";
    }
    List<String> names =
        votes.stream().map(vote -> timeline.laneName(vote.from())).sorted().toList();
    return (names.size() == 1 ? "a vote from " : "votes from ") + String.join(", ", names);
  }
}
