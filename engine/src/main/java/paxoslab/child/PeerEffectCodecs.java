package paxoslab.child;

import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.host.Effect;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * The codecs of the effects that concern one of several methods of a Paxos peer. The records of
 * such a group share a layout, whose first byte names the method.
 */
final class PeerEffectCodecs {
  private enum Query {
    MIN,
    MAX
  }

  private enum Method {
    START,
    DONE,
    STATUS
  }

  private static final Codec<Query> QUERY = Codec.oneOf(Query.values());
  private static final Codec<Method> METHOD = Codec.oneOf(Method.values());

  private PeerEffectCodecs() {}

  static Codec<Effect.NumberIs> numberIs(Codec<@Nullable Location> location) {
    return new Codec<>(
        Effect.NumberIs.class,
        (out, answer) -> {
          Query query =
              switch (answer) {
                case Effect.MinIs _ -> Query.MIN;
                case Effect.MaxIs _ -> Query.MAX;
              };
          QUERY.write(out, query);
          location.write(out.i32(answer.number()), answer.at());
        },
        in ->
            switch (QUERY.read(in)) {
              case MIN -> new Effect.MinIs(in.i32(), location.read(in));
              case MAX -> new Effect.MaxIs(in.i32(), location.read(in));
            });
  }

  static Codec<Effect.PeerCalled> peerCalled(
      Codec<@Nullable Value> value, Codec<@Nullable Location> location) {
    return new Codec<>(
        Effect.PeerCalled.class,
        (out, call) -> {
          CallFields fields = CallFields.of(call);
          METHOD.write(out, fields.method);
          value.write(out.i32(fields.seq), fields.value);
          location.write(out, fields.at);
        },
        in ->
            new CallFields(METHOD.read(in), in.i32(), value.read(in), location.read(in))
                .toEffect());
  }

  /**
   * The layout of a call.
   *
   * @param value the proposal of start, or the name of the fate that status returned
   */
  private record CallFields(Method method, int seq, @Nullable Value value, @Nullable Location at) {
    static CallFields of(Effect.PeerCalled call) {
      return switch (call) {
        case Effect.StartCalled(int seq, Value value, Location at) ->
            new CallFields(Method.START, seq, value, at);
        case Effect.DoneCalled(int seq, Location at) ->
            new CallFields(Method.DONE, seq, /* value= */ null, at);
        case Effect.StatusCalled(int seq, Fate fate, Location at) ->
            new CallFields(Method.STATUS, seq, nameOf(fate), at);
      };
    }

    Effect.PeerCalled toEffect() throws BrokenFrameException {
      return switch (method) {
        case START -> {
          if (value == null) {
            throw new BrokenFrameException("a call of start without a value");
          }
          yield new Effect.StartCalled(seq, value, at);
        }
        case DONE -> {
          if (value != null) {
            throw new BrokenFrameException("a call of done with a value");
          }
          yield new Effect.DoneCalled(seq, at);
        }
        case STATUS -> new Effect.StatusCalled(seq, fate(), at);
      };
    }

    private Fate fate() throws BrokenFrameException {
      for (Fate fate : Fate.values()) {
        if (nameOf(fate).equals(value)) {
          return fate;
        }
      }
      throw new BrokenFrameException("a call of status without a fate");
    }

    private static Value nameOf(Fate fate) {
      return new Value.Text(fate.name());
    }
  }
}
