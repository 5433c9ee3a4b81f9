package paxoslab.diagnose;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.PeerAnswer;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;
import paxoslab.wire.ValueText;

/** One event in plain words, with the request that a reply answers. */
public final class EventText {
  final TraceIndex index;
  private final Function<@Nullable Value, String> values;

  /** False for the visualizer's captions, which name messages and records as the diagram does. */
  private final boolean inReport;

  /** Words for the events of this trace, as reports have them. */
  public EventText(TraceIndex index) {
    this(index, value -> index.commands().value(value), true);
  }

  /**
   * Words for captions.
   *
   * @param values tells a value, or that there is none
   */
  public EventText(TraceIndex index, Function<@Nullable Value, String> values) {
    this(index, values, false);
  }

  private EventText(TraceIndex index, Function<@Nullable Value, String> values, boolean inReport) {
    this.index = index;
    this.values = values;
    this.inReport = inReport;
  }

  /** The event as a sentence without a full stop: {@code p1 promises ballot 3 to p0; …}. */
  public String sentence(TraceEvent event) {
    String who = name(event.peer());
    return switch (event) {
      case Send send -> sent(send);
      case TraceEvent.Deliver d ->
          "%s gets %s from %s".formatted(who, requestOf(event), name(d.from()));
      case Reply reply -> who + replied(reply);
      case TraceEvent.DeliverReply d -> {
        String outcome = index.reply(event).map(this::label).orElse("unknown");
        yield "%s gets %s's reply to %s: %s"
            .formatted(who, name(d.from()), requestOf(event), outcome);
      }
      case TraceEvent.Drop drop -> dropped(drop);
      case TraceEvent.Duplicate _ -> "the network makes a duplicate of " + route(event);
      case TraceEvent.Timeout _ -> who + "'s call times out: " + route(event);
      case TraceEvent.Call c ->
          c.cause() == TraceEvent.NONE
              ? "the application calls %s at %s".formatted(call(c), who)
              : "%s calls %s of its peer".formatted(who, call(c));
      case Return result -> "%s's %s %s".formatted(who, result.op(), answer(result));
      case PeerAnswer result -> "%s returns %s = %s".formatted(who, asked(result), answer(result));
      case TraceEvent.Timer _ -> "a timer fires on " + who;
      case TraceEvent.Partition partition -> index.partition(partition.cut());
      case TraceEvent.Heal _ -> "the network is healed";
      case TraceEvent.Deaf d ->
          who + (d.deaf() ? " hears no requests from now on" : " hears requests again");
      case TraceEvent.Kill _ -> who + " crashes";
      case TraceEvent.Restart r ->
          who + (r.memory() ? " resumes with its state" : " restarts (volatile state lost)");
      case TraceEvent.Disk disk -> who + onDisk(disk);
      case TraceEvent.Log log ->
          who + (log.isClaim() ? " " : " logs: ") + Brief.oneLine(log.text());
      case TraceEvent.Note note ->
          (note.peer() == TraceEvent.NONE ? "" : who + " ") + Brief.oneLine(note.shown(this::name));
    };
  }

  private String sent(Send send) {
    String who = name(send.from());
    String request = inSentence(send, " #");
    String to = send.to() == send.from() ? "itself" : name(send.to());
    return request.endsWith("?")
        ? "%s asks %s: %s".formatted(who, to, request)
        : "%s sends %s to %s".formatted(who, request, name(send.to()));
  }

  /** The moment at which an event came to its peer: {@code when it handled prepare 3 from p0}. */
  public String when(TraceEvent event) {
    if (event instanceof TraceEvent.Deliver d) {
      // Of many instances, a reader of this clause alone has to be told which one.
      String request = requestOf(event, " for instance ");
      return d.from() == d.to()
          ? "when it handled its own " + request
          : "when it handled %s from %s".formatted(request, name(d.from()));
    } else if (event instanceof TraceEvent.DeliverReply d) {
      return "when %s's reply to %s arrived".formatted(name(d.from()), requestOf(event));
    } else if (event instanceof TraceEvent.Timeout) {
      return "when no reply came to " + route(event);
    } else if (event instanceof TraceEvent.Restart) {
      return "when it restarted";
    }
    return event instanceof TraceEvent.Call c
        ? "when %s was called".formatted(call(c))
        : "when it resumed after a wait";
  }

  private String onDisk(TraceEvent.Disk d) {
    return switch (d.op()) {
      case WRITE -> " writes to its disk: %s = %s".formatted(d.name(), kept(d));
      case DELETE -> " deletes %s from its disk".formatted(d.name());
      case SYNC -> " waits for its disk";
      case SYNCED -> "'s disk has synced";
      case LOST ->
          d.value() == null
              ? " loses its deletion of " + d.name()
              : " loses its write of %s = %s".formatted(d.name(), kept(d));
    };
  }

  String kept(TraceEvent.Disk write) {
    if (!(write.value() instanceof Value.Struct record)) {
      return values.apply(write.value());
    }
    return inReport ? WrittenValue.format(write, record, index) : Brief.parts(record);
  }

  private String inSentence(Send send, String instance) {
    if (!inReport) {
      return request(send.msg(), instance);
    }
    // A lab's label may be a clause, whose end a reader must see.
    String label = Step.label(send, this);
    return send.msg() instanceof LabRequest && !label.endsWith("?") ? "[" + label + "]" : label;
  }

  private String label(Reply reply) {
    return inReport ? Step.label(reply, this) : outcome(reply);
  }

  /** A request in a few words: {@code accept 3 "a"}, with its instance unless that is 0. */
  String request(Request<?> msg) {
    return request(msg, " #");
  }

  String request(Request<?> msg, String instance) {
    if (msg instanceof LabRequest lab) {
      String words = StoreText.request(ValueText.forDisplay(lab));
      return !RecordLabels.isSentence(lab.body()) || words.contains("\"")
          ? words
          : '"' + words + '"';
    } else if (Messages.isOfStore(msg)) {
      return StoreText.request(msg);
    }
    String of =
        msg instanceof SeqArgs || Messages.seq(msg) == 0 ? "" : instance + Messages.seq(msg);
    if (msg instanceof PrepareArgs p) {
      return "prepare %d%s".formatted(p.n(), of);
    } else if (msg instanceof AcceptArgs a) {
      return "accept " + Brief.proposal(a.n(), values.apply((Value) a.v())) + of;
    } else if (msg instanceof ChooseArgs c) {
      return "choose %s%s".formatted(values.apply((Value) c.v()), of);
    }
    return "done up to %d".formatted(((SeqArgs) msg).seq());
  }

  /** A reply in a few words: {@code promised 3}. */
  String outcome(Reply reply) {
    int n = index.request(reply).map(s -> Messages.ballot(s.msg())).orElse(-1);
    if (reply.msg() instanceof PrepareReply p) {
      String had = p.na() < 0 ? "" : " with %d %s".formatted(p.na(), values.apply((Value) p.va()));
      return p.ok() ? "promised " + n + had : refused(p.n());
    } else if (reply.msg() instanceof AcceptReply a) {
      return a.ok() ? "accepted" : refused(a.n());
    } else if (reply.msg() instanceof ChooseReply c) {
      return c.ok() ? "learned" : "rejected";
    } else if (reply.msg() instanceof SeqReply done) {
      return done.ok() ? "noted" : "rejected";
    }
    return StoreText.outcome(reply.msg());
  }

  private static String refused(int n) {
    return n < 0 ? "rejected" : "rejected, has promised " + n;
  }

  private String replied(Reply r) {
    String request = requestOf(r) + " from " + name(r.to());
    if (r.msg() instanceof PrepareReply p) {
      return p.ok() ? promised(r, p) : refuses(request, p.n());
    } else if (r.msg() instanceof AcceptReply a) {
      return a.ok() ? accepted(r) : refuses(request, a.n());
    } else if (StoreText.isReply(r.msg())) {
      return " answers %s: %s".formatted(request, label(r));
    }
    boolean rejects = r.msg().equals(new ChooseReply(false)) || r.msg().equals(new SeqReply(false));
    return (rejects ? " rejects " : " acknowledges ") + request;
  }

  private String accepted(Reply r) {
    if (!(index.request(r).map(Send::msg).orElse(null) instanceof AcceptArgs a)) {
      return " accepts";
    }
    String of = a.seq() == 0 ? "" : " for instance " + a.seq();
    return " accepts ballot %d with %s%s from %s"
        .formatted(a.n(), values.apply((Value) a.v()), of, name(r.to()));
  }

  private static String refuses(String request, int at) {
    return " rejects " + request + (at < 0 ? "" : ", and reports ballot " + at);
  }

  private String promised(Reply r, PrepareReply promise) {
    Optional<Request<?>> request = index.request(r).map(Send::msg);
    int n = request.map(Messages::ballot).orElse(promise.n());
    int seq = request.map(Messages::seq).orElse(0);
    String value = values.apply((Value) promise.va());
    String had =
        promise.na() >= 0
            ? "ballot %d with %s as accepted".formatted(promise.na(), value)
            : "nothing accepted" + (promise.va() == null ? "" : ", and yet the value " + value);
    return " promises ballot %d to %s%s and reports %s"
        .formatted(n, name(r.to()), seq == 0 ? "" : " for instance " + seq, had);
  }

  /** The fate of a message that nobody got. */
  String fate(TraceEvent.Drop d) {
    return switch (d.why()) {
      case LOSS -> "is lost";
      // The receiver may also be deaf.
      case PARTITION -> "is blocked by the network";
      // A caller that has restarted since its call gets no reply either.
      case DEAD -> "is lost to a crash";
      case LATE -> "arrives after the call ended";
    };
  }

  private String dropped(TraceEvent.Drop d) {
    String why = fate(d);
    return index
        .reply(d)
        .map(r -> "%s's reply to %s %s".formatted(name(r.from()), route(d), why))
        .orElseGet(() -> "%s %s".formatted(route(d), why));
  }

  /** A call of the application: {@code start(0, "a")}. */
  String call(TraceEvent.Call call) {
    return switch (call) {
      case Start start -> "start(%d, %s)".formatted(start.seq(), values.apply(start.value()));
      case Done done -> "done(%d)".formatted(done.seq());
      case Invoke invoke -> StoreText.call(invoke);
    };
  }

  /** The application's question: {@code status(0)}. */
  String asked(Result result) {
    return switch (result) {
      case StatusIs status -> "status(%d)".formatted(status.seq());
      case MinIs _ -> "min()";
      case MaxIs _ -> "max()";
      case Return end -> end.op();
    };
  }

  /** The answer to it: {@code CHOSEN "a"}. */
  String answer(Result result) {
    return switch (result) {
      case StatusIs status ->
          status.fate() + (status.value() == null ? "" : " " + values.apply(status.value()));
      case MinIs min -> String.valueOf(min.number());
      case MaxIs max -> String.valueOf(max.number());
      case Return end -> end.value() == null ? "returns" : "returns " + values.apply(end.value());
    };
  }

  /** The request with its way: {@code accept 3 "a" from p0 to p1}. */
  private String route(TraceEvent event) {
    return index
        .request(event)
        .map(s -> "%s from %s to %s".formatted(inSentence(s, " #"), name(s.from()), name(s.to())))
        .orElse("a request");
  }

  private String requestOf(TraceEvent event) {
    return requestOf(event, " #");
  }

  private String requestOf(TraceEvent event, String instance) {
    String request = index.request(event).map(s -> inSentence(s, instance)).orElse("a request");
    // In a sentence, a question mark would read as its end.
    return request.endsWith("?") ? '"' + request + '"' : request;
  }

  private String name(int node) {
    return index.name(node);
  }
}
