package paxoslab.visualizer.playback.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.diagnose.TraceIndex;
import paxoslab.rules.HostRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/**
 * Supplies evidence for a task leak in an old trace, which names only the run's last event. A
 * warning in the same trace may name a request that a peer keeps sending.
 */
final class UnprovenLeaks {
  private UnprovenLeaks() {}

  static Trace withEvidence(Trace trace) {
    Finding leak =
        trace
            .failure()
            .filter(
                failure ->
                    failure.rule().equals(HostRules.TASK_LEAK.id()) && failure.evidence().isEmpty())
            .orElse(null);
    Finding warning =
        trace.findings().stream()
            .filter(finding -> finding.rule().equals(Rules.QUIET_WHEN_DONE.id()))
            .findFirst()
            .orElse(null);
    if (leak == null || warning == null) {
      return trace;
    }
    TraceIndex index = new TraceIndex(trace);
    if (!(index.event(warning.at()).orElse(null) instanceof TraceEvent.Send stray)
        || Messages.ballot(stray.msg()) < 0) {
      return trace;
    }
    List<Finding.Step> steps = stepsOf(stray, index.name(stray.from()), trace);
    List<Integer> events = steps.stream().map(Finding.Step::event).toList();
    List<Finding> findings = new ArrayList<>(trace.findings());
    findings.set(
        findings.indexOf(leak),
        leak.at(Collections.max(events), stray.from())
            .shownBy(events, leak.where())
            .marking(events)
            .saying(leak.text(), steps));
    return new Trace(trace.header(), trace.choices(), trace.events(), findings);
  }

  /** The start of a request's instance at its sender, its end there, and the last like request. */
  private static List<Finding.Step> stepsOf(TraceEvent.Send stray, String peer, Trace trace) {
    int instance = Messages.seq(stray.msg());
    Map<String, Integer> eventByCaption = new LinkedHashMap<>();
    for (TraceEvent event : trace.events()) {
      if (event.peer() != stray.from()) {
        continue;
      }
      if (event instanceof TraceEvent.Call call
          && call.op().equals("start")
          && call.seq() == instance) {
        eventByCaption.putIfAbsent(peer + " starts instance " + instance, event.id());
      } else if (event instanceof TraceEvent.Result result
          && result.op().equals("min")
          && result.number() > instance) {
        eventByCaption.putIfAbsent(peer + "'s min() passes instance " + instance, event.id());
      } else if (event instanceof TraceEvent.Send send
          && send.msg().getClass() == stray.msg().getClass()
          && Messages.seq(send.msg()) == instance) {
        eventByCaption.put(peer + " still proposes in instance " + instance, event.id());
      }
    }
    return eventByCaption.entrySet().stream()
        .map(step -> new Finding.Step(step.getValue(), step.getKey()))
        .toList();
  }
}
