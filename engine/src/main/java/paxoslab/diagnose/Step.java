package paxoslab.diagnose;

import java.util.Optional;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqReply;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * One line of the story: an event in columns.
 *
 * @param id the event's id
 * @param who the peers: {@code p0 → p1} is a request's way, {@code p0 ← p1} that of its reply
 * @param what the request, call or question
 * @param outcome what came of it
 * @param line the student's line, such as {@code PaxosPeer.java:88}, or empty
 * @param proves true if it is evidence, among lines that are not
 */
public record Step(int id, String who, String what, String outcome, String line, boolean proves) {
  private static final String REPLY = "reply: ";

  private Step(int id, String who, String what, String outcome, String line) {
    this(id, who, what, outcome, line, false);
  }

  Step proving() {
    return new Step(id, who, what, outcome, line, true);
  }

  /** The same at another line of the student's. */
  Step at(String other) {
    return new Step(id, who, what, outcome, other, proves);
  }

  /** The same, with another outcome. */
  Step saying(String other) {
    return new Step(id, who, what, other, line, proves);
  }

  /** A reply whose request has an earlier row, so that the arrow points back. */
  Step replying(Reply reply, Send request, EventText words) {
    String way = words.index.name(request.from()) + " ← " + words.index.name(request.to());
    boolean marked = isBareValue(label(reply, words));
    return new Step(id, way, what, marked ? outcome : REPLY + outcome, line, proves);
  }

  /** A bare value wouldn't read as a reply, so every row marks it as one. */
  static boolean isBareValue(String label) {
    return !label.isEmpty() && !Character.isLetter(label.charAt(0));
  }

  /** The same without an arrow, because the row above has the arrow of its request. */
  Step continuedAt(String node) {
    return new Step(id, "at " + node, what, outcome, line, proves);
  }

  /** The event as a line of the story. */
  static Step of(TraceEvent event, EventText words) {
    TraceIndex index = words.index;
    Optional<Send> request = index.request(event);
    if (request.isPresent()) {
      Send send = request.get();
      boolean ofReply =
          event instanceof TraceEvent.DeliverReply
              || (event instanceof TraceEvent.Drop && index.reply(event).isPresent());
      String arrow = ofReply ? " ← " : " → ";
      String way = index.name(send.from()) + arrow + index.name(send.to());
      // The student's line answered or, before there is an answer, asked.
      Location line = index.reply(event).map(TraceEvent::at).orElse(send.at());
      // At an arrival, that line would pass for one that the receiver ran.
      boolean arrives =
          event instanceof TraceEvent.Deliver || event instanceof TraceEvent.DeliverReply;
      return new Step(
          event.id(),
          way,
          label(send, words),
          outcome(event, words),
          arrives || line == null || line == Location.Scripted.BY_TEST ? "" : line.toString());
    } else if (event instanceof TraceEvent.Call c) {
      return new Step(c.id(), index.name(c.peer()), words.call(c), "", "");
    } else if (event instanceof TraceEvent.Result r) {
      return new Step(r.id(), index.name(r.peer()), words.asked(r), words.answer(r), "");
    } else if (event instanceof TraceEvent.Log log && log.isClaim()) {
      // Two claims may come from different lines, so even a table of key events names them.
      String line = log.at() == null ? "" : "at " + log.at();
      return new Step(log.id(), index.name(log.peer()), Brief.oneLine(log.text()), line, "");
    }
    return new Step(event.id(), "", words.sentence(event), "", "");
  }

  static String label(Send send, EventText words) {
    if (!(send.msg() instanceof LabRequest lab)) {
      return words.request(send.msg(), " for instance ");
    }
    LabRequest shown = lab.withBody(words.index.commands().request(send, lab.body()));
    return RecordLabels.reportLabel(shown.body())
        .filter(label -> !lab.own())
        .orElseGet(() -> words.request(shown));
  }

  static String label(Reply reply, EventText words) {
    Send send = words.index.request(reply).orElse(null);
    if (send == null || StoreText.isRejection(reply.msg())) {
      return words.outcome(reply);
    }
    if (!(reply.msg() instanceof LabReply lab)) {
      return ofPaxos(reply, send).orElseGet(() -> words.outcome(reply));
    }
    LabReply shown = lab.withBody(words.index.commands().reply(send, lab.body()));
    return RecordLabels.reportLabel(shown.body())
        .filter(label -> !lab.own())
        .orElseGet(() -> StoreText.outcome(shown));
  }

  /** Says what a reply reports, because a faulty peer's state may differ from that. */
  private static Optional<String> ofPaxos(Reply reply, Send send) {
    Record msg = reply.msg();
    if (msg instanceof PrepareReply p && p.ok() && p.na() >= 0) {
      String value = p.va() == null ? "without a value" : "with " + Brief.of((Value) p.va());
      return Optional.of(
          "promised %d, reports ballot %d %s"
              .formatted(Messages.ballot(send.msg()), p.na(), value));
    } else if (msg instanceof SeqReply done) {
      return Optional.of(done.ok() ? "acknowledged" : "rejected");
    } else if (msg instanceof ChooseReply choose && choose.ok()) {
      return Optional.of("acknowledged");
    }
    int ballot = msg instanceof PrepareReply p ? p.n() : msg instanceof AcceptReply a ? a.n() : -1;
    return ballot < 0 || Messages.isYes(msg)
        ? Optional.empty()
        : Optional.of("rejected with n = " + ballot);
  }

  private static String outcome(TraceEvent event, EventText words) {
    if (event instanceof Send) {
      return "request sent";
    } else if (event instanceof TraceEvent.Deliver) {
      return "request arrives";
    } else if (event instanceof Reply reply) {
      String label = label(reply, words);
      return isBareValue(label) ? REPLY + label : label;
    } else if (event instanceof TraceEvent.DeliverReply) {
      return "reply arrives" + words.index.reply(event).map(r -> ": " + label(r, words)).orElse("");
    } else if (event instanceof TraceEvent.Drop drop) {
      return (words.index.reply(drop).isEmpty() ? "" : "reply ") + words.fate(drop);
    } else if (event instanceof TraceEvent.Timeout) {
      return "timed out";
    }
    return words.sentence(event);
  }
}
