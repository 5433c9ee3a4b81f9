package paxoslab.sim;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Estimates the memory in which the simulator records a turn, so that it isn't charged to the
 * nodes. The estimates are generous, because an error should favour the student.
 */
final class RecordSize {
  /** The events of one effect, with their random choices and the invariants' notes on them. */
  private static final int BYTES_PER_EFFECT = 300;

  /** A field, list element or number. */
  private static final int BYTES_PER_PART = 48;

  private RecordSize() {}

  static long of(List<Effect> effects) {
    long bytes = 0;
    for (int i = 0; i < effects.size(); i++) {
      bytes += BYTES_PER_EFFECT + ofContents(effects.get(i));
    }
    return bytes;
  }

  private static long ofContents(Effect effect) {
    if (effect instanceof Effect.SendRequest send) {
      return ofMessage(send.request());
    } else if (effect instanceof Effect.SendReply send) {
      return ofMessage(send.reply());
    } else if (effect instanceof Effect.DiskWrite write) {
      return ofValue(write.value());
    }
    return effect instanceof Effect.LogLine line ? line.text().length() : 0;
  }

  private static long ofMessage(Object message) {
    if (message instanceof LabRequest request) {
      return ofValue(request.body());
    } else if (message instanceof LabReply reply) {
      return ofValue(reply.body());
    }
    return Messages.letters(message); // Paxos's values are small, or else strings.
  }

  /** Without streams, because this runs for each message. */
  private static long ofValue(@Nullable Value value) {
    long bytes = BYTES_PER_PART;
    if (value instanceof Value.Text text) {
      bytes += text.letters();
    } else if (value instanceof Value.Struct struct) {
      for (int i = 0; i < struct.fields().size(); i++) {
        bytes += ofValue(struct.fields().get(i).value());
      }
    } else if (value instanceof Value.Sequence sequence) {
      for (int i = 0; i < sequence.items().size(); i++) {
        bytes += ofValue(sequence.items().get(i));
      }
    }
    return bytes;
  }
}
