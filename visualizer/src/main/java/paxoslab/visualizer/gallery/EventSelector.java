package paxoslab.visualizer.gallery;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.EventKinds;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deaf;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Duplicate;
import paxoslab.trace.TraceEvent.Heal;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Note;
import paxoslab.trace.TraceEvent.Partition;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Finds events by their data, such as {@code kind=deliver from=s0 to=s2 request=VoteArgs
 * request.term=2}. Such a string is a selector, and each {@code name=value} in it is a term. Unlike
 * a quotation from an event's caption, a selector still matches after captions are reworded.
 */
final class EventSelector {
  private static final Pattern SELECTOR_SYNTAX = Pattern.compile("kind=\\S+( +[\\w.]+=\\S*)*");

  /** The terms that a new selector always has. */
  private static final Pattern REQUIRED_TERM =
      Pattern.compile("(kind|node|from|to|request|op|why|reply\\.ok)=.*");

  /** For each event index, all terms that are true of that event. */
  private final List<Set<String>> termsByEvent;

  EventSelector(Timeline run) {
    termsByEvent = IntStream.range(0, run.size()).mapToObj(index -> terms(run, index)).toList();
  }

  static boolean isSelector(String text) {
    return SELECTOR_SYNTAX.matcher(text).matches();
  }

  /** The indexes of the events of which all terms of a selector are true. */
  BitSet matches(String selector) {
    return matches(List.of(selector.split(" +")));
  }

  private BitSet matches(List<String> wanted) {
    BitSet found = new BitSet();
    IntStream.range(0, termsByEvent.size())
        .filter(i -> termsByEvent.get(i).containsAll(wanted))
        .forEach(found::set);
    return found;
  }

  /** A selector with all terms of an event. */
  String fullSelector(int index) {
    return String.join(" ", termsByEvent.get(index));
  }

  /**
   * A short selector for an event that matches only events in {@code allowed}; null if there is
   * none.
   *
   * @param valuesToKeep values to keep even if this run doesn't need them, because another run may
   */
  @Nullable String shortSelector(int index, BitSet allowed, List<String> valuesToKeep) {
    List<String> kept = new ArrayList<>(termsByEvent.get(index));
    if (!matchesOnly(kept, allowed)) {
      return null;
    }
    List<String> termsToKeep =
        valuesToKeep.stream()
            .flatMap(value -> kept.stream().filter(term -> term.endsWith("=" + value)).limit(1))
            .toList();
    // Drop each term, last first, unless it is needed.
    for (int i = kept.size() - 1; i >= 0; i--) {
      String term = kept.remove(i);
      if (REQUIRED_TERM.matcher(term).matches()
          || termsToKeep.contains(term)
          || !matchesOnly(kept, allowed)) {
        kept.add(i, term);
      }
    }
    return String.join(" ", kept);
  }

  private boolean matchesOnly(List<String> selector, BitSet allowed) {
    return matches(selector).stream().allMatch(allowed::get);
  }

  private static Set<String> terms(Timeline run, int index) {
    TraceEvent event = run.event(index);
    Set<String> terms = new LinkedHashSet<>();
    addTerms(terms, "kind", EventKinds.nameOf(event));
    int sent = run.carries(index) != null ? index : run.sent(index);
    var message = run.arrows().leaving(sent).findFirst().orElse(null);
    if (message != null) {
      addTerms(terms, "from", run.laneName(message.from()));
      addTerms(terms, "to", run.laneName(message.to()));
    } else if (run.lane(index) >= 0) {
      addTerms(terms, "node", run.laneName(run.lane(index)));
    }
    if (run.matter().requestMessage(index) instanceof Record request) {
      addTerms(terms, "request", Messages.name(request));
      addTerms(terms, "request", request instanceof LabRequest lab ? lab.body() : request);
    }
    Record reply = run.matter().replyMessage(index);
    if (reply != null) {
      addTerms(terms, "reply", reply instanceof LabReply lab ? lab.body() : reply);
    }
    addOwnTerms(terms, event);
    return terms;
  }

  /** Adds the terms that don't come from a message. Scripts store them, so they never change. */
  private static void addOwnTerms(Set<String> terms, TraceEvent event) {
    switch (event) {
      case Start start -> {
        addOperationTerms(terms, "start", start.seq());
        addTerms(terms, "value", start.value());
      }
      case Done done -> addOperationTerms(terms, "done", done.seq());
      case Invoke call -> {
        addOperationTerms(terms, call.op(), call.seq());
        addTerms(terms, "value", call.value());
        addTerms(terms, "key", call.key());
      }
      case StatusIs status -> {
        addOperationTerms(terms, "status", status.seq());
        addTerms(terms, "fate", status.fate());
        addTerms(terms, "value", status.value());
      }
      case MinIs _ -> addOperationTerms(terms, "min", TraceEvent.NONE);
      case MaxIs _ -> addOperationTerms(terms, "max", TraceEvent.NONE);
      case Return result -> {
        addOperationTerms(terms, result.op(), result.seq());
        addTerms(terms, "value", result.value());
      }
      case Drop drop -> addTerms(terms, "why", drop.why());
      case Partition partition -> addTerms(terms, "groups", partition.groups());
      case Disk disk -> {
        addTerms(terms, "op", disk.op());
        addTerms(terms, "name", disk.name());
        addTerms(terms, "value", disk.value());
      }
      case Log log -> {
        addTerms(terms, "name", log.name());
        addTerms(terms, "value", log.value());
      }
      case Send _,
          Reply _,
          Deliver _,
          DeliverReply _,
          Duplicate _,
          Timeout _,
          Timer _,
          Heal _,
          Deaf _,
          Kill _,
          Restart _,
          Note _ -> {}
    }
  }

  private static void addOperationTerms(Set<String> terms, String op, int seq) {
    addTerms(terms, "op", op);
    addTerms(terms, "seq", seq);
  }

  /** Adds a term for each value nested in {@code value}. A list's items share the list's name. */
  private static void addTerms(Set<String> terms, String name, @Nullable Object value) {
    String prefix = name + ".";
    if (value instanceof Value.Struct record) {
      record.fields().forEach(field -> addTerms(terms, prefix + field.name(), field.value()));
    } else if (value instanceof Value.Sequence list) {
      list.items().forEach(item -> addTerms(terms, name, item));
      addTerms(terms, prefix + "size", list.items().size());
    } else if (value instanceof Record record && !(value instanceof Value)) {
      for (RecordComponent component : record.getClass().getRecordComponents()) {
        addTerms(terms, prefix + component.getName(), read(component, record));
      }
    } else if (value != null) {
      String text = value instanceof Value.Text string ? string.text() : value.toString();
      terms.add(name + "=" + text.replaceAll("\\s", "_"));
    }
  }

  private static @Nullable Object read(RecordComponent component, Object record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the messages of a trace are public records", e);
    }
  }
}
