package paxoslab.sim;

import java.util.BitSet;
import java.util.function.Consumer;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;

/** The time of a run, and the events so far: numbers each event and passes it on. */
public final class Journal {
  private final Consumer<TraceEvent> sink;
  private long now;
  private int next;
  private final BitSet output = new BitSet();
  private int length;
  private int latest = TraceEvent.NONE;

  /** Makes an event, given its id and its time. */
  public interface Making<E extends TraceEvent> {
    E of(int id, long t);
  }

  public Journal(Consumer<TraceEvent> sink) {
    this.sink = sink;
  }

  /** Microseconds since the run began. */
  public long now() {
    return now;
  }

  public void now(long micros) {
    now = micros;
  }

  /** The id that the next event will have. */
  public int next() {
    return next;
  }

  /**
   * As {@link paxoslab.trace.Trace#length}, so far. Limits count this, so output can't reach one.
   */
  int length() {
    return length;
  }

  /** The id that an event would have in a run without output. */
  int withoutOutput(int id) {
    return id >= output.length() ? id - (next - length) : id - output.get(0, id).cardinality();
  }

  /** The id of the latest event that isn't output, or NONE. */
  int latest() {
    return latest;
  }

  public <E extends TraceEvent> E write(Making<E> making) {
    return add(making.of(next, now));
  }

  /** The same without a lambda, for frequent events: this one has the next id and the time. */
  <E extends TraceEvent> E add(E event) {
    if (event instanceof TraceEvent.Log) {
      output.set(next);
    } else {
      length++;
      latest = next;
    }
    next++;
    sink.accept(event);
    return event;
  }

  /** Writes what a node did, if the effect alone tells the whole event; ignores other effects. */
  public void write(int node, Effect effect, int cause) {
    if (effect instanceof Effect.StatusIs s) {
      write((id, t) -> new StatusIs(id, t, node, s.seq(), s.fate(), s.value(), cause, s.at()));
    } else if (effect instanceof Effect.MinIs n) {
      write((id, t) -> new MinIs(id, t, node, n.number(), cause, n.at()));
    } else if (effect instanceof Effect.MaxIs n) {
      write((id, t) -> new MaxIs(id, t, node, n.number(), cause, n.at()));
    } else if (effect instanceof Effect.StartCalled c) {
      write((id, t) -> new Start(id, t, node, c.seq(), c.value(), cause, c.at()));
    } else if (effect instanceof Effect.DoneCalled c) {
      write((id, t) -> new Done(id, t, node, c.seq(), cause, c.at()));
    } else if (effect instanceof Effect.LogLine l) {
      write(
          (id, t) -> new TraceEvent.Log(id, t, node, l.text(), l.name(), l.value(), cause, l.at()));
    } else if (effect instanceof Effect.DiskWrite w) {
      DiskOp op = w.value() == null ? DiskOp.DELETE : DiskOp.WRITE;
      write((id, t) -> new TraceEvent.Disk(id, t, node, op, w.name(), w.value(), cause, w.at()));
    } else if (effect instanceof Effect.DiskSync s) {
      write((id, t) -> new TraceEvent.Disk(id, t, node, DiskOp.SYNC, null, null, cause, s.at()));
    }
  }

  /** Writes that a client begins an operation. */
  public TraceEvent writeCall(int client, Stimulus.Invoke begun) {
    return write(
        (id, t) -> new Invoke(id, t, client, begun.op(), begun.call(), begun.key(), begun.value()));
  }

  /** Writes that a client's operation is complete. */
  public void writeResult(int client, Stimulus.Invoke begun, Effect.Completed end, int cause) {
    write((id, t) -> new Return(id, t, client, begun.op(), begun.call(), end.value(), cause));
  }
}
