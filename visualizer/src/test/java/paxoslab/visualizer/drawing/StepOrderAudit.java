package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.steps.Step;
import paxoslab.wire.Messages;

/** Compares the order and the captions of steps with happened-before, computed from the trace. */
final class StepOrderAudit {
  private static final Pattern SUBJECT =
      Pattern.compile("^(?:[^:]*: )?(\\w+) (?!is |has crashed|and |can't )");

  private final Trace trace;
  private final TraceIndex lookUp;
  private final List<Step> steps;

  private final List<String> problems = new ArrayList<>();

  /** By an event's id, the number of the first step that describes it. */
  private final Map<Integer, Integer> stepOf = new HashMap<>();

  StepOrderAudit(Trace trace, List<Step> steps) {
    this.trace = trace;
    this.lookUp = new TraceIndex(trace);
    this.steps = steps;
    for (int number = 0; number < steps.size(); number++) {
      Step step = steps.get(number);
      for (int index : step.text().violation() == null ? step.events() : List.<Integer>of()) {
        TraceEvent event = trace.events().get(index);
        // A step at the end of a message also has its beginning, without describing that.
        // So does the step of a store's instance, which has its proposals.
        boolean isBeginning =
            event instanceof TraceEvent.Reply
                || event instanceof TraceEvent.Deliver
                || event instanceof TraceEvent.PeerCall;
        if (!isBeginning || index == step.index()) {
          stepOf.putIfAbsent(event.id(), number);
        }
      }
    }
  }

  List<String> problems() {
    checkOrder();
    checkPromises();
    steps.stream()
        .skip(1)
        .filter(step -> step.text().violation() == null)
        .forEach(this::checkSubjectIsUp);
    return problems;
  }

  /** Carries the highest step number along each node and message, like a Lamport clock. */
  private void checkOrder() {
    Map<Integer, Integer> clockOfEvent = new HashMap<>();
    Map<Integer, Integer> clockOfNode = new HashMap<>();
    for (TraceEvent event : trace.events()) {
      Integer own = stepOf.get(event.id());

      int past =
          Math.max(
              clockOfEvent.getOrDefault(event.send(), 0),
              event.peer() < 0 ? 0 : clockOfNode.getOrDefault(event.peer(), 0));
      int clock = past;
      if (own != null) {
        // A node may interleave the requests of two broadcasts, and neither causes the other.
        boolean interleaved =
            event instanceof TraceEvent.Send
                && trace.events().get(steps.get(past).index()) instanceof TraceEvent.Send other
                && other.t() == event.t()
                && other.from() == event.peer();
        if (own < past && !interleaved) {
          problems.add(
              "order: '%s' at event %d precedes '%s'"
                  .formatted(caption(own), event.id(), caption(past)));
        }
        clock = Math.max(clock, own);
      }
      clockOfNode.put(event.peer(), clock);
      clockOfEvent.put(event.id(), clock);
    }
  }

  /** The Paxos instance of an event, or -1. */
  static int instanceOf(TraceEvent event, TraceIndex lookUp) {
    if (event instanceof TraceEvent.Start start) {
      return start.seq();
    } else if (event instanceof TraceEvent.StatusIs status) {
      return status.seq();
    }
    return lookUp
        .request(event)
        .map(TraceEvent.Send::msg)
        .filter(request -> !(request instanceof SeqArgs))
        .map(Messages::seq)
        .orElse(-1);
  }

  /** An accept follows its promises from other peers; in a failing run, if it is numbered. */
  private void checkPromises() {
    Map<List<Object>, Map<Integer, Boolean>> shownByVoter = new HashMap<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.DeliverReply arrival
          && arrival.from() != arrival.to()
          && lookUp.reply(event).orElseThrow().msg() instanceof PrepareReply promise
          && promise.ok()) {
        shownByVoter
            .computeIfAbsent(
                List.of(event.peer(), lookUp.request(event).orElseThrow().msg()),
                _ -> new HashMap<>())
            .merge(arrival.from(), stepOf.containsKey(event.id()), Boolean::logicalOr);
      } else if (event instanceof TraceEvent.Send send
          && send.msg() instanceof AcceptArgs accept
          && stepOf.containsKey(send.id())) {
        Map<Integer, Boolean> voters =
            shownByVoter.remove(
                List.<Object>of(send.from(), new PrepareArgs(accept.seq(), accept.n())));
        boolean matters =
            trace.findings().isEmpty() || steps.getLast().events().contains(send.id());
        if (matters && voters != null && voters.containsValue(false)) {
          problems.add("majority: promises are missing before " + caption(stepOf.get(send.id())));
        }
      }
    }
  }

  private void checkSubjectIsUp(Step step) {
    Matcher subject = SUBJECT.matcher(step.text().sentence());
    if (!subject.find()) {
      return;
    }
    for (int index = step.index(); index >= 0; index--) {
      TraceEvent event = trace.events().get(index);
      if ((event instanceof TraceEvent.Kill || event instanceof TraceEvent.Restart)
          && lookUp.name(event.peer()).equals(subject.group(1))) {
        if (event instanceof TraceEvent.Kill && !step.events().contains(index)) {
          problems.add("crashed: " + step.text().sentence());
        }
        return;
      }
    }
  }

  private String caption(int number) {
    return steps.get(number).text().sentence();
  }
}
