package paxoslab.host.local;

import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Request;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Copies messages out of and into a peer's class loader. Two nodes never hold the same object, not
 * even the same string.
 */
final class Marshal {
  private static final String API = Request.class.getPackageName() + ".";

  private final Decoder decoder;
  private final UnaryOperator<Object> decoding = value -> toObject((Value) value);

  Marshal(ClassLoader loader) {
    decoder = new Decoder(loader);
  }

  /**
   * A message of the peer, with its value in neutral form.
   *
   * @throws Encoder.UnsendableException if a part is null or too long, except for the value of a
   *     RETRY
   */
  @SuppressWarnings("unchecked")
  static <M> M encode(M message) {
    if (!message.getClass().getName().startsWith(API)) {
      return (M) new LabRequest((Value.Struct) Encoder.encode(message), !isOfLab(message));
    }
    return copyOfStore(Messages.withValue(message, Encoder::proposal));
  }

  /**
   * The same for a reply. Its request decides, because a student's may have any record as reply.
   */
  static Record encodeReply(Record reply, Request<?> request) {
    return request instanceof LabRequest lab
        ? new LabReply((Value.Struct) Encoder.encode(reply), lab.own())
        : encode(reply);
  }

  /** A lab's messages are in its package {@code NAME.api}. */
  private static boolean isOfLab(Object message) {
    String type = message.getClass().getName();
    return type.startsWith(".api.", type.indexOf('.'));
  }

  /** A message to the peer, with its value as the peer's own object. */
  Object decode(Object message) {
    if (message instanceof LabRequest request) {
      return decoder.toRecord(request.body());
    } else if (message instanceof LabReply reply) {
      return decoder.toRecord(reply.body());
    }
    return copyOfStore(Messages.withValue(message, decoding));
  }

  /** A copy of a store's message; any other message is returned unchanged. */
  @SuppressWarnings("unchecked")
  private static <M> M copyOfStore(M message) {
    if (message instanceof GetArgs g) {
      return (M)
          new GetArgs(
              text(message, "key", g.key()), text(message, "clientId", g.clientId()), g.opId());
    } else if (message instanceof PutArgs p) {
      return (M)
          new PutArgs(
              text(message, "key", p.key()),
              text(message, "value", p.value()),
              text(message, "clientId", p.clientId()),
              p.opId());
    } else if (message instanceof AppendArgs a) {
      return (M)
          new AppendArgs(
              text(message, "key", a.key()),
              text(message, "value", a.value()),
              text(message, "clientId", a.clientId()),
              a.opId());
    } else if (message instanceof GetReply g) {
      boolean done = result(g.result()) == KvResult.DONE;
      return (M) new GetReply(g.result(), done ? text(message, "value", g.value()) : "");
    } else if (message instanceof PutReply p) {
      return (M) new PutReply(result(p.result()));
    } else if (message instanceof AppendReply a) {
      return (M) new AppendReply(result(a.result()));
    }
    return message;
  }

  private static String text(Object message, String field, String text) {
    // Null if the student left it out, whatever the annotations of the API say.
    if (Objects.isNull(text)) {
      throw new Encoder.NullValueException(
          "the %s in %s is null; an empty string is \"\""
              .formatted(field, message.getClass().getSimpleName()));
    }
    Encoder.requireShort(text.length(), "a text");
    return new String(text);
  }

  private static KvResult result(KvResult result) {
    if (Objects.isNull(result)) {
      throw new Encoder.NullValueException("a result is null; it is DONE or RETRY");
    }
    return result;
  }

  /** The tree as an object of this peer; a fresh object, equal to no identity of another peer. */
  @Nullable Object toObject(Value value) {
    return decoder.toObject(value);
  }
}
