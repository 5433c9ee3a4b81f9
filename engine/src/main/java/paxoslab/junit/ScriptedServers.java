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
import paxoslab.trace.Trace;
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

  /** Convert a message from its wire form to the test's record, and back. */
  private final UnaryOperator<Record> read;

  private final UnaryOperator<Record> written;
  private final SortedSet<Integer> all = new TreeSet<>();

  private ScriptedServers(
      World world,
      IntFunction<String> names,
      UnaryOperator<Record> read,
      UnaryOperator<Record> written) {
    this.world = world;
    this.names = names;
    this.read = read;
    this.written = written;
  }

  static ScriptedServers ofLab(World world, IntFunction<String> names, InstalledLab lab) {
    Decoder types = new Decoder(lab.client().getClassLoader());
    return new ScriptedServers(
        world,
        names,
        message -> {
          if (message instanceof LabRequest request) {
            return (Record) types.record(request.body());
          } else if (message instanceof LabReply reply) {
            return (Record) types.record(reply.body());
          }
          return message;
        },
        record -> {
          Value.Struct body = (Value.Struct) Encoder.encode(record);
          return record instanceof Request ? new LabRequest(body) : new LabReply(body);
        });
  }

  /** A test gets the values in messages in their wire form, and may pass them on. */
  static ScriptedServers ofPaxos(World world, IntFunction<String> names) {
    return new ScriptedServers(
        world,
        names,
        message -> message,
        record -> Messages.withValue(record, ScriptedServers::neutral));
  }

  private static Value neutral(Object value) {
    return value instanceof Value same ? same : Encoder.proposal(value);
  }

  void play(int server, Function<Record, @Nullable Record> answers) {
    if (server < 0 || server >= world.peers()) {
      throw new IllegalArgumentException(
          "there is no server %d to script; they are 0 to %d".formatted(server, world.peers() - 1));
    }
    if (all.isEmpty()) {
      // Deferred until time passes, when the test has named all its scripted servers.
      world.at(world.now(), () -> world.note(note()));
    }
    all.add(server);
    world.play(
        server,
        request -> {
          if (request instanceof LabRequest lab && lab.own()) {
            return null; // No script knows a request that the student declared.
          }
          Record answer = answers.apply(read.apply((Record) request));
          return answer == null ? null : written.apply(answer);
        });
  }

  private String note() {
    return Trace.PLAYS
        + all.stream().map(names::apply).reduce((one, other) -> one + ", " + other).orElseThrow();
  }

  void say(int from, int to, Record request, Consumer<Record> listener) {
    if (!world.isPlayed(from)) {
      throw new IllegalStateException(
          "%s runs the student's code; call play(%d, …) before scripting it"
              .formatted(names.apply(from), from));
    }
    world.say(
        from, to, (Request<?>) written.apply(request), reply -> listener.accept(read.apply(reply)));
  }
}
