package paxoslab.child;

import static paxoslab.child.Codec.BLOB;
import static paxoslab.child.Codec.BOOL;
import static paxoslab.child.Codec.INT;
import static paxoslab.child.Codec.LONG;
import static paxoslab.child.Codec.TEXT;
import static paxoslab.child.Codec.anyOf;
import static paxoslab.child.Codec.list;
import static paxoslab.child.Codec.map;
import static paxoslab.child.Codec.oneOf;
import static paxoslab.child.Codec.optional;
import static paxoslab.child.Codec.record;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.Fate;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.WaitingTask;
import paxoslab.solution.LabKit;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionRole;
import paxoslab.solution.Sources;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** The codecs for everything sent to or received from a host, such as stimuli and effects. */
public final class HostCodecs {
  /** The limit for "PaxosPeer.java:88" and the like. */
  private static final int LONGEST_LINE = 1_000;

  private static final int LONGEST_SENTENCE = 100_000;
  private static final int MAX_FRAMES = 100;

  private static final Codec<Object> BOXED =
      anyOf(
          "scalar",
          BOOL,
          new Codec<Byte>(Byte.class, FrameWriter::u8, in -> (byte) in.u8()),
          new Codec<Short>(Short.class, FrameWriter::i32, in -> (short) in.i32()),
          INT,
          LONG,
          new Codec<Float>(
              Float.class,
              (out, f) -> out.i32(Float.floatToRawIntBits(f)),
              in -> Float.intBitsToFloat(in.i32())),
          new Codec<Double>(
              Double.class,
              (out, d) -> out.i64(Double.doubleToRawLongBits(d)),
              in -> Double.longBitsToDouble(in.i64())),
          new Codec<Character>(Character.class, FrameWriter::i32, in -> (char) in.i32()));

  /** A part of a value, which may be null. */
  private static final Codec<Value> PART =
      anyOf(
          "value",
          record(Value.Text.class, TEXT),
          record(Value.Constant.class, TEXT, TEXT),
          struct(),
          record(Value.Sequence.class, list(part())),
          record(Value.Nil.class),
          record(Value.Scalar.class, BOXED));

  static final Codec<Value> VALUE =
      new Codec<>(
          Value.class,
          PART::write,
          in -> {
            Value value = PART.read(in);
            if (value instanceof Value.Nil) {
              throw new BrokenFrameException("null where a value must be");
            }
            return value;
          });

  private static final Codec<Request<?>> REQUEST =
      anyOf(
          "request",
          record(PrepareArgs.class, INT, INT),
          record(AcceptArgs.class, INT, INT, VALUE),
          record(ChooseArgs.class, INT, VALUE),
          record(SeqArgs.class, INT, INT),
          record(GetArgs.class, TEXT, TEXT, LONG),
          record(PutArgs.class, TEXT, TEXT, TEXT, LONG),
          record(AppendArgs.class, TEXT, TEXT, TEXT, LONG),
          record(LabRequest.class, struct(), BOOL));

  private static final Codec<KvResult> RESULT = oneOf(KvResult.values());

  private static final Codec<Record> REPLY =
      anyOf(
          "reply",
          record(PrepareReply.class, BOOL, INT, INT, optional(VALUE)),
          record(AcceptReply.class, BOOL, INT),
          record(ChooseReply.class, BOOL),
          record(SeqReply.class, BOOL),
          record(GetReply.class, RESULT, TEXT),
          record(PutReply.class, RESULT),
          record(AppendReply.class, RESULT),
          record(LabReply.class, struct(), BOOL));

  public static final Codec<Stimulus> STIMULUS =
      anyOf(
          "stimulus",
          record(Stimulus.Created.class),
          record(Stimulus.Deliver.class, INT, REQUEST),
          record(Stimulus.ReplyArrived.class, INT, REPLY),
          record(Stimulus.NoReply.class, INT),
          record(Stimulus.TimerFired.class, INT),
          record(Stimulus.Start.class, INT, VALUE),
          record(Stimulus.Done.class, INT),
          record(Stimulus.Watch.class, INT),
          record(Stimulus.StopAfter.class, INT),
          record(Stimulus.Invert.class, INT),
          record(Stimulus.Deny.class, INT),
          record(Stimulus.Follow.class, INT),
          record(Stimulus.Seek.class, INT),
          record(Stimulus.Change.class, INT),
          record(Stimulus.Survey.class),
          record(Stimulus.Ask.class, oneOf(Stimulus.Scope.values())),
          record(Stimulus.AuditValues.class, BOOL),
          record(Stimulus.Invoke.class, INT, TEXT, TEXT, list(part())),
          record(Stimulus.Kill.class),
          record(Stimulus.Crash.class),
          record(Stimulus.Restart.class, map(VALUE), list(INT)),
          record(Stimulus.FollowTexts.class, list(TEXT)),
          record(Stimulus.AuditTexts.class, BOOL),
          record(Stimulus.CompareTwins.class, BOOL),
          record(Stimulus.HoldTasks.class, INT),
          record(Stimulus.Unbatched.class),
          record(Stimulus.LateTick.class, INT, LONG));

  private static final Codec<@Nullable String> LINE = optional(text(LONGEST_LINE));

  private static final Codec<List<String>> LINES =
      new Codec<>(
          List.class,
          (out, lines) ->
              list(text(LONGEST_LINE))
                  .write(out, lines.subList(0, Math.min(lines.size(), MAX_FRAMES))),
          in -> {
            List<String> lines = list(text(LONGEST_LINE)).read(in);
            if (lines.size() > MAX_FRAMES) {
              throw new BrokenFrameException("a stack of " + lines.size() + " lines");
            }
            return lines;
          });

  private static final Codec<Effect> EFFECT =
      anyOf(
          "effect",
          record(Effect.SendRequest.class, INT, INT, REQUEST, LINE),
          record(Effect.SendReply.class, INT, REPLY, LINE),
          record(Effect.SetTimer.class, INT, LONG),
          record(Effect.DiskWrite.class, TEXT, optional(VALUE), LINE),
          record(Effect.DiskSync.class, INT, LINE),
          record(Effect.StatusIs.class, INT, oneOf(Fate.values()), optional(VALUE), LINE),
          record(Effect.NumberIs.class, oneOf("min", "max"), INT, LINE),
          record(
              Effect.PeerCalled.class,
              oneOf("start", "done", "status"),
              INT,
              optional(VALUE),
              LINE),
          record(Effect.Completed.class, INT, optional(VALUE)),
          record(Effect.Stopped.class, LINE),
          record(Effect.Located.class, LINES),
          record(Effect.Passed.class, INT, LINE),
          record(Effect.Holds.class, text(LONGEST_SENTENCE), LINE),
          record(Effect.LogLine.class, TEXT, optional(TEXT), optional(VALUE), LINE),
          record(
              Effect.Fault.class, text(LONGEST_LINE), text(LONGEST_SENTENCE), LINE, LINES, LINE));

  public static final Codec<List<Effect>> EFFECTS = list(EFFECT);

  static final Codec<List<WaitingTask>> TASKS =
      list(record(WaitingTask.class, BOOL, BOOL, LINE, LONG));

  static final Codec<List<TaskSnapshot>> SNAPSHOTS =
      list(
          record(
              TaskSnapshot.class,
              LINE,
              oneOf(TaskSnapshot.State.values()),
              LINES,
              LONG,
              INT,
              LONG,
              LONG,
              LONG,
              list(INT)));

  static final Codec<Map<String, byte[]>> CLASSES = map(BLOB);

  private static final Codec<SolutionRole> ROLE =
      record(SolutionRole.class, TEXT, TEXT, TEXT, TEXT, INT, INT);

  private static final Codec<LabKit> KIT =
      record(LabKit.class, TEXT, list(ROLE), list(ROLE), CLASSES, list(ROLE));

  static final Codec<Sources> SOURCES =
      new Codec<>(
          Sources.class,
          (out, sources) -> {
            map(TEXT).write(out.text(sources.name()).text(sources.packageName()), sources.files());
            KIT.write(out, sources.kit());
          },
          in -> new Sources(in.text(), in.text(), map(TEXT).read(in), List.of(), KIT.read(in)));

  /** The classes of a solution, which must have been scanned. */
  public static final Codec<Solution> SOLUTION =
      new Codec<>(
          Solution.class,
          (out, solution) -> {
            CLASSES.write(
                out.text(solution.peerClass()).text(solution.serverClass()), solution.classes());
            list(TEXT).write(out, List.copyOf(solution.withoutWait()));
            KIT.write(out, solution.kit());
          },
          in ->
              Solution.ofClasses(
                  in.text(),
                  in.text(),
                  CLASSES.read(in),
                  new LinkedHashSet<>(list(TEXT).read(in)),
                  KIT.read(in)));

  private HostCodecs() {}

  private static Codec<Value.Struct> struct() {
    return record(Value.Struct.class, TEXT, list(record(Value.Field.class, TEXT, part())));
  }

  /** Refers to {@code PART} lazily, because values are recursive. */
  private static Codec<Value> part() {
    return new Codec<>(
        Value.class,
        (out, part) -> HostCodecs.PART.write(out, part),
        in -> HostCodecs.PART.read(in));
  }

  /**
   * A codec that truncates a string to the limit when writing, and rejects a longer one on reading.
   */
  private static Codec<String> text(int most) {
    return new Codec<>(
        String.class,
        (out, text) -> out.text(text.substring(0, Math.min(text.length(), most))),
        in -> in.text(most));
  }
}
