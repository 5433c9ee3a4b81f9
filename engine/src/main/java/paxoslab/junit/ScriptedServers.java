package paxoslab.junit;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.lab.InstalledLab;
import paxoslab.sim.World;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/** Manages the servers or peers that a test scripts in place of the student's code. */
final class ScriptedServers {
  private final World world;
  private final IntFunction<String> names;

  /** Converts a message from its wire form to the record that the test sees. */
  private final UnaryOperator<Record> decode;

  /** The inverse of {@link #decode}. */
  private final UnaryOperator<Record> encode;

  private final SortedSet<Integer> scripted = new TreeSet<>();

  private ScriptedServers(
      World world,
      IntFunction<String> names,
      UnaryOperator<Record> decode,
      UnaryOperator<Record> encode) {
    this.world = world;
    this.names = names;
    this.decode = decode;
    this.encode = encode;
  }

  static ScriptedServers ofLab(World world, IntFunction<String> names, InstalledLab lab) {
    Decoder decoder = new Decoder(lab.client().getClassLoader());
    return new ScriptedServers(
        world,
        names,
        message -> {
          if (message instanceof LabRequest request) {
            return (Record) decoder.toRecord(request.body());
          } else if (message instanceof LabReply reply) {
            return (Record) decoder.toRecord(reply.body());
          }
          return message;
        },
        record -> {
          Value.Struct body = (Value.Struct) Encoder.encode(record);
          return record instanceof Request ? new LabRequest(body) : new LabReply(body);
        });
  }

  /** For Paxos peers. The test sees proposed values in their wire form, and may send them on. */
  static ScriptedServers ofPaxos(World world, IntFunction<String> names) {
    return new ScriptedServers(
        world,
        names,
        message -> message,
        record -> Messages.withValue(record, ScriptedServers::toWireValue));
  }

  private static Value toWireValue(Object value) {
    return value instanceof Value wireValue ? wireValue : Encoder.proposal(value);
  }

  void script(int server, Function<Record, @Nullable Record> handler) {
    if (server < 0 || server >= world.peers()) {
      throw new IllegalArgumentException(
          "there is no server %d to script; they are 0 to %d".formatted(server, world.peers() - 1));
    }
    if (scripted.isEmpty()) {
      // Deferred until time passes, when the test has named all its scripted servers.
      world.at(world.now(), () -> world.noteScripted(scripted.stream().map(names::apply).toList()));
    }
    scripted.add(server);
    world.play(
        server,
        request -> {
          if (request instanceof LabRequest lab && lab.own()) {
            return null; // The student declared this request type, so the test can't know it.
          }
          Record reply = handler.apply(decode.apply((Record) request));
          return reply == null ? null : encode.apply(reply);
        });
  }

  void send(int from, int to, Record request, Consumer<Record> listener) {
    if (!world.isPlayed(from)) {
      throw new IllegalStateException(
          "%s runs the student's code; call play(%d, …) before scripting it"
              .formatted(names.apply(from), from));
    }
    world.say(
        from,
        to,
        (Request<?>) encode.apply(request),
        reply -> listener.accept(decode.apply(reply)));
  }
}
