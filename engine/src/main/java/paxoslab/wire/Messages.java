package paxoslab.wire;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;

/** Facts about messages in neutral form. */
public final class Messages {
  private Messages() {}

  /** The instance that a request is about (for SeqArgs: the highest done); -1 for any other. */
  public static int seq(Request<?> request) {
    if (request instanceof PrepareArgs p) {
      return p.seq();
    } else if (request instanceof AcceptArgs a) {
      return a.seq();
    } else if (request instanceof ChooseArgs c) {
      return c.seq();
    } else if (request instanceof SeqArgs s) {
      return s.seq();
    }
    return -1;
  }

  /** The ballot that a request carries, or -1. */
  public static int ballot(Request<?> request) {
    if (request instanceof PrepareArgs p) {
      return p.n();
    } else if (request instanceof AcceptArgs a) {
      return a.n();
    }
    return -1;
  }

  /** True for a promise, and for an acceptance. */
  public static boolean isYes(@Nullable Object reply) {
    return reply instanceof PrepareReply p ? p.ok() : reply instanceof AcceptReply a && a.ok();
  }

  /** The result that a store's server answers; null for any other message. */
  public static @Nullable KvResult result(Object reply) {
    if (reply instanceof GetReply get) {
      return get.result();
    } else if (reply instanceof PutReply put) {
      return put.result();
    }
    return reply instanceof AppendReply append ? append.result() : null;
  }

  /** The message with its value changed; a message without a value stays the same. */
  @SuppressWarnings("unchecked")
  public static <M> M withValue(M message, UnaryOperator<Object> change) {
    if (message instanceof AcceptArgs a) {
      return (M) new AcceptArgs(a.seq(), a.n(), change.apply(a.v()));
    } else if (message instanceof ChooseArgs c) {
      return (M) new ChooseArgs(c.seq(), change.apply(c.v()));
    } else if (message instanceof PrepareReply p && p.va() != null) {
      return (M) new PrepareReply(p.ok(), p.n(), p.na(), change.apply(p.va()));
    }
    return message;
  }

  /** The value that a Paxos message carries, if any; any other message as a whole. */
  public static Stream<Value> values(Object message) {
    if (message instanceof AcceptArgs accept) {
      return Stream.ofNullable((Value) accept.v());
    } else if (message instanceof ChooseArgs choose) {
      return Stream.ofNullable((Value) choose.v());
    } else if (message instanceof PrepareReply promise) {
      return Stream.ofNullable((Value) promise.va());
    } else if (message instanceof LabReply reply) {
      return Stream.of(reply.body());
    }
    return Stream.of(
        message instanceof LabRequest request ? request.body() : Encoder.encode(message));
  }

  /** The length of a message's value or text; 0 for a message of numbers. */
  public static long letters(Object message) {
    if (message instanceof AcceptArgs a) {
      return ((Value) a.v()).letters();
    } else if (message instanceof ChooseArgs c) {
      return ((Value) c.v()).letters();
    } else if (message instanceof PrepareReply p && p.va() != null) {
      return ((Value) p.va()).letters();
    } else if (message instanceof PutArgs p) {
      return p.value().length();
    } else if (message instanceof AppendArgs a) {
      return a.value().length();
    } else if (message instanceof GetReply g) {
      return g.value().length();
    } else if (message instanceof LabRequest r) {
      return r.body().letters();
    } else if (message instanceof LabReply r) {
      return r.body().letters();
    }
    return 0;
  }

  /** True if it is no message between peers of Paxos, so that a client may send it. */
  public static boolean isOfStore(Request<?> request) {
    return !(request instanceof PrepareArgs
        || request instanceof AcceptArgs
        || request instanceof ChooseArgs
        || request instanceof SeqArgs);
  }

  /** A request in neutral form. */
  public static Value.Struct body(Request<?> request) {
    return request instanceof LabRequest r ? r.body() : (Value.Struct) Encoder.encode(request);
  }

  /** The name of a message's type in traces, such as {@code PrepareArgs}. */
  public static String name(Object message) {
    if (message instanceof LabRequest request) {
      return request.own() ? simpleName(request.body()) : Value.shortType(request.body().type());
    } else if (message instanceof LabReply reply) {
      return reply.own() ? simpleName(reply.body()) : Value.shortType(reply.body().type());
    }
    return Value.shortType(message.getClass().getName());
  }

  /** A record's type without the classes around it. */
  static String simpleName(Value.Struct record) {
    String type = Value.shortType(record.type());
    return type.substring(type.lastIndexOf('$', type.length() - 2) + 1);
  }
}
