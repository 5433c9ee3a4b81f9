package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * What a report's row says about its message besides the outcome: how the network duplicated or
 * delayed it, and the fields on which the violation depends.
 */
record MessageRemarks(Finding finding, TraceIndex index) {
  /** The remarks for an event's row, in a list that the caller may extend. */
  List<String> of(TraceEvent event, Step row) {
    List<String> remarks = new ArrayList<>();
    Send request = index.request(event).orElse(null);
    if (request == null) {
      return remarks;
    }
    if (event instanceof Send || event instanceof Reply) {
      remarks.addAll(relevantFields(request, event, row.what() + " " + row.outcome()));
    }
    if (isSecondCopy(event)) {
      remarks.add("duplicate request");
    } else if (!(event instanceof DeliverReply) && isDuplicated(request)) {
      remarks.add("request duplicated");
    }
    if (event instanceof DeliverReply) {
      index.reply(event).ifPresent(reply -> addDelay("", reply, event, remarks));
    } else if (event instanceof Send) {
      index
          .eventsOfRequest(request, Deliver.class)
          .findFirst()
          .ifPresent(arrival -> addDelay("", request, arrival, remarks));
    } else if (handledDelivery(event) instanceof Deliver arrival) {
      addDelay("request ", request, arrival, remarks);
    }
    return remarks;
  }

  /** The remark on a reply whose arrival has no row of its own, if it was delayed. */
  List<String> ofArrival(Reply reply, DeliverReply arrival) {
    List<String> remarks = new ArrayList<>();
    addDelay("reply ", reply, arrival, remarks);
    return remarks;
  }

  /** True if the event is the arrival of a request's later copy, or the reply to that. */
  boolean isSecondCopy(TraceEvent event) {
    return handledDelivery(event) instanceof Deliver arrival
        && index.request(arrival).stream()
            .flatMap(request -> index.eventsOfRequest(request, TraceEvent.class))
            .filter(other -> other instanceof Deliver || other instanceof Drop)
            .anyMatch(other -> other.send() == arrival.send() && other.id() < arrival.id());
  }

  /** The arrival that a reply answers; any other event stands for itself. */
  private TraceEvent handledDelivery(TraceEvent event) {
    return event instanceof Reply ? index.event(event.cause()).orElse(event) : event;
  }

  private boolean isDuplicated(Send request) {
    return index.eventsOfRequest(request, TraceEvent.Duplicate.class).findAny().isPresent();
  }

  private void addDelay(String subject, TraceEvent send, TraceEvent arrival, List<String> remarks) {
    long micros = arrival.t() - send.t();
    if (index.faults().wasHeldBack(send, arrival)) {
      remarks.add("%sheld back %s by a clog".formatted(subject, VirtualTime.format(micros)));
    } else if (micros >= Header.RPC_TIMEOUT_MICROS) {
      remarks.add("%sdelayed %s".formatted(subject, VirtualTime.format(micros)));
    }
  }

  /** The violating request needs none, because the report prints all its numbers. */
  private List<String> relevantFields(Send request, TraceEvent event, String rowText) {
    boolean isEarlierEvidence =
        finding.evidence().contains(event.id())
            && index.event(finding.at()).flatMap(index::request).orElse(null) != request;
    if (!isEarlierEvidence || !(request.msg() instanceof LabRequest lab)) {
      return List.of();
    }
    return lab.body().fields().stream()
        .filter(field -> field.value() instanceof Value.Scalar)
        .filter(field -> finding.facts().fields().contains(field.name()))
        .map(field -> field.name() + " " + field.value())
        .filter(text -> !rowText.contains(text))
        .toList();
  }
}
