package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Collects the values of keys (objects) that the servers of a sharded store reveal, in replies to
 * reads and in shard handovers. Only these values are certain, because a buggy server may
 * acknowledge a write that it doesn't store.
 */
public final class ReportedValues {
  private record Report(int index, int lane, String object, String value) {}

  private final List<Report> reports = new ArrayList<>();

  public static ReportedValues of(Timeline run, ShardHistory history) {
    return run.cached(ReportedValues.class, () -> new ReportedValues(run, history));
  }

  private ReportedValues(Timeline run, ShardHistory history) {
    ViolationObjects topic = ViolationObjects.of(run);
    for (int i = 0; i < run.size(); i++) {
      TraceEvent event = run.event(i);
      boolean reportsValues =
          event instanceof TraceEvent.Reply reply
              ? Replies.isOk(reply.msg())
              : event instanceof TraceEvent.Send;
      Value.Struct body = reportsValues ? Records.body(run.carries(i)) : null;
      if (body != null && run.matter().requestMessage(i) instanceof LabRequest request) {
        // A read names an object and nothing else, and its reply has one value.
        List<String> requestStrings = Records.stringFields(request.body());
        List<String> replyStrings = Records.stringFields(body);
        Map<String, String> values = Map.of();
        if (Handover.of(request, history.declaration(), _ -> 0).isPresent()) {
          values = topic.valuesIn(body, history::shardOf);
        } else if (event instanceof TraceEvent.Reply
            && requestStrings.size() == 1
            && replyStrings.size() == 1) {
          values = Map.of(requestStrings.getFirst(), replyStrings.getFirst());
        }
        int index = i;
        values.forEach(
            (object, value) -> reports.add(new Report(index, run.lane(index), object, value)));
      }
    }
  }

  /**
   * True if the matching servers report this value for an object, and no other value.
   *
   * @param from the first event index, inclusive
   * @param until the last event index, exclusive
   */
  public boolean confirm(String object, String value, IntPredicate lanes, int from, int until) {
    return reports.stream()
        .filter(report -> report.index() >= from && report.index() < until)
        .filter(report -> report.object().equals(object) && lanes.test(report.lane()))
        .map(Report::value)
        .distinct()
        .toList()
        .equals(List.of(value));
  }
}
