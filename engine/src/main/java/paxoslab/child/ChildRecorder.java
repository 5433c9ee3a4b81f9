package paxoslab.child;

import java.nio.ByteBuffer;
import java.util.List;
import paxoslab.host.CarrierPool;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.recorder.NodeInput;
import paxoslab.recorder.Tape;
import paxoslab.recorder.TapeRecorder;
import paxoslab.solution.Solution;

/** Records a node for the debugger in a child JVM. Only numbers and strings come back. */
public final class ChildRecorder {
  private ChildRecorder() {}

  /**
   * As {@link TapeRecorder#record}, in a new child.
   *
   * @throws ChildStartException if no child starts
   * @throws LostHostException if the child ends, takes too long or breaks the protocol
   */
  public static Tape record(Solution traced, NodeInput input, Jail jail, ChildLimits limits) {
    List<String> command = jail.command(ChildJvm.command(limits));
    try (ChildProcess child = ChildProcess.start("the debugger's process", command, limits)) {
      return child.request(
          Frame.RECORD, body -> write(body, traced, input), Frame.TAPE, ChildRecorder::read);
    } catch (LostChildException e) {
      throw new LostHostException(input.node(), String.valueOf(e.getMessage()));
    }
  }

  private static void write(FrameWriter out, Solution traced, NodeInput input) {
    HostCodecs.SOLUTION.write(out, traced);
    out.list(input.nodes().names(), FrameWriter::text)
        .list(input.nodes().clients(), FrameWriter::text)
        .i32(input.node())
        .i64(input.seed())
        .list(input.visiblePackages(), FrameWriter::text)
        .list(input.turns(), ChildRecorder::write);
  }

  private static void write(FrameWriter out, NodeInput.Turn turn) {
    HostCodecs.STIMULUS.write(out.i64(turn.nowMicros()), turn.stimulus());
    out.bool(turn.recordsPolls());
  }

  /** Runs in the child: decodes the request that {@link #record} sent, and records the node. */
  static Tape serve(FrameReader in, CarrierPool pool) throws BrokenFrameException {
    Solution traced = HostCodecs.SOLUTION.read(in);
    NodeInput input =
        new NodeInput(
            new NodeList(in.list(FrameReader::text), in.list(FrameReader::text)),
            in.i32(),
            in.i64(),
            in.list(FrameReader::text),
            in.list(turn ->
                new NodeInput.Turn(turn.i64(), HostCodecs.STIMULUS.read(turn), turn.bool())));
    return TapeRecorder.record(traced, input, pool);
  }

  static void write(FrameWriter out, Tape tape) {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * tape.words().remaining());
    bytes.asIntBuffer().put(tape.words().duplicate());
    out.blob(bytes.array()).list(tape.texts(), FrameWriter::text);
  }

  private static Tape read(FrameReader in) throws BrokenFrameException {
    return new Tape(ByteBuffer.wrap(in.blob()).asIntBuffer(), in.list(FrameReader::text));
  }
}
