package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.List;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;

/**
 * What groups say that their objects hold: in answers to reads, and in the parts they hand over.
 *
 * @param present the index of the last event that counts
 */
public record ReportedValues(Timeline run, ShardHistory parts, int present) {

  /** True if a group reports another value for an object between the events at two indexes. */
  public boolean contradict(int group, String object, String value, int from, int until) {
    boolean handsOver =
        parts.moves(parts.part(object)).stream()
            .filter(move -> move.from() == group && move.leaves() > from && move.leaves() <= until)
            .filter(move -> move.leaves() <= present)
            .anyMatch(move -> !move.values().getOrDefault(object, value).equals(value));
    return handsOver
        || run.cached(ReportedValues.class, this::answers).stream()
            .filter(answer -> answer.group() == group && answer.read().key().equals(object))
            // A read that began earlier may rightly return an earlier value.
            .filter(answer -> answer.read().call() > from && answer.index() < until)
            .filter(answer -> answer.index() <= present)
            .anyMatch(answer -> !answer.value().equals(value));
  }

  /**
   * True if the value that an object gets at an event depends on the order of overlapping writes.
   * Values follow the order of the replies, but the writes may have run in another one.
   */
  public boolean isGuessed(String object, String value, int index) {
    boolean computed =
        parts.effects().stream().anyMatch(effect -> effect.index() == index)
            && run.matter().asked(index) instanceof LabRequest request
            && !Records.texts(request.body()).contains(value);
    // Swaps may bring the value of any other object here.
    List<ClientOperation> writes =
        Operations.of(run).all().stream()
            .filter(one -> !one.isRead() && one.call() < index)
            .filter(one -> one.objects().contains(object) || one.objects().size() > 1)
            .toList();
    return computed
        && writes.stream()
            .anyMatch(one -> writes.stream().anyMatch(other -> beginsDuring(other, one)));
  }

  private static boolean beginsDuring(ClientOperation one, ClientOperation other) {
    return other.call() < one.call() && (other.isPending() || one.call() < other.result());
  }

  private record Answer(ClientOperation read, int group, int index, String value) {}

  private List<Answer> answers() {
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.answersClient(i)
          && run.event(i) instanceof TraceEvent.Reply reply
          && reply.msg() instanceof LabReply said
          && Replies.isOk(said)) {
        ClientOperation asked = Operations.of(run).at(i).orElse(null);
        List<String> texts = Records.texts(said.body());
        if (asked != null && asked.isRead() && texts.size() == 1) {
          answers.add(new Answer(asked, parts.groupOf(reply.from()), i, texts.get(0)));
        }
      }
    }
    return answers;
  }
}
