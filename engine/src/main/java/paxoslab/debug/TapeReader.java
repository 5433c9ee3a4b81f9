package paxoslab.debug;

import java.nio.BufferUnderflowException;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.guard.Tracer;
import paxoslab.host.Stimulus;
import paxoslab.host.local.TaskTracer;
import paxoslab.recorder.Tape;
import paxoslab.solution.bytecode.TracedClasses;
import paxoslab.wire.Place;

/**
 * Parses a tape into {@link Turn}s and a heap. It validates everything, because the tape may come
 * from an untrusted child JVM.
 */
final class TapeReader {
  private static final Tape.Op[] OPS = Tape.Op.values();
  private static final Tape.Role[] ROLES = Tape.Role.values();

  /** The number of a task's past waits whose preceding lines a {@link Step} still shows. */
  private static final int EARLIER_PIECES = 3;

  /** Bounds the memory that the versions of huge collections take. */
  private static final long MAX_SLOTS = 30_000_000;

  /** A wait, from the end of one turn to the beginning of another. */
  static final class Waiting {
    final Wait wait;
    final int from;
    int until = Integer.MAX_VALUE;

    Waiting(Wait wait, int from) {
      this.wait = wait;
      this.from = from;
    }
  }

  private static final class Task {
    final int number;
    final @Nullable String request;

    /** The lines between its latest waits. A sleep begins a new unit of work, so it clears them. */
    final List<List<RecordedLine>> pieces = new ArrayList<>(List.of(new ArrayList<>()));

    @Nullable Waiting waiting;

    Task(int number, @Nullable String request) {
      this.number = number;
      this.request = request;
    }
  }

  final TracedClasses code;
  final Heap heap;
  final List<Turn> turns = new ArrayList<>();
  final List<Waiting> waits = new ArrayList<>();

  /** True if the node, replayed alone, sent different requests than in the run. */
  boolean differs;

  private final IntBuffer words;
  private final List<String> names;
  private final String mainClass;
  private final List<Replay.Received> input;
  private final List<Heap.Type> types = new ArrayList<>();
  private final List<Task> tasks = new ArrayList<>();
  private final List<RecordedLine> lines = new ArrayList<>();
  private final Map<Integer, Place> places = new HashMap<>();
  private List<Turn.Root> roots = List.of();
  private @Nullable Turn turn;
  private Task task = new Task(Tape.NONE, null);
  private boolean asked;

  /** {@code mainClass} is the simple name of the class whose fields are shown without a prefix. */
  TapeReader(Tape tape, TracedClasses code, String mainClass, List<Replay.Received> input) {
    this.words = tape.words().duplicate();
    this.heap = new Heap(tape.texts().stream().map(TapeReader::printable).toList());
    this.code = code;
    this.names = code.names().stream().map(TapeReader::printable).toList();
    this.mainClass = mainClass;
    this.input = input;
  }

  /** Escapes control characters, so that a student's strings can't move a terminal's cursor. */
  static String printable(String text) {
    if (text.chars().noneMatch(Character::isISOControl)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    for (char c : text.toCharArray()) {
      if (c == '\n') {
        shown.append("\\n");
      } else if (Character.isISOControl(c)) {
        shown.append("\\u%04x".formatted((int) c));
      } else {
        shown.append(c);
      }
    }
    return shown.toString();
  }

  /** Reads all turns that the tape has in full. */
  void read() throws DebugException {
    try {
      while (words.hasRemaining() && !differs && heap.stored() < MAX_SLOTS) {
        read(OPS[words.get()]);
      }
    } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
      throw new DebugException(
          Notice.Kind.NOT_REPLAYABLE, "The recording of the node is damaged: " + e);
    }
  }

  private void read(Tape.Op op) {
    switch (op) {
      case TURN -> begin();
      case END -> end(list());
      case CUT -> turn().cut = true;
      case QUESTIONS -> asked = true;
      case TASK -> task(words.get());
      case WAIT -> waits(TaskTracer.Wait.values()[words.get()], list());
      case RESUME -> resume(tasks.get(words.get()));
      case LINE -> line(words.get(), words.get(), words.get(), words.get() == 1);
      case LOCAL ->
          local(
              lines.get(words.get()),
              names.get(words.get()),
              words.get(),
              ROLES[words.get()],
              words.get());
      case THROWS ->
          local(lines.get(words.get()), Local.THROWS, ~words.get(), Tape.Role.RESULT, Tape.NONE);
      case TYPE -> type(Tape.Shape.values()[words.get()], heap.text(words.get()), list());
      case OBJECT -> heap.add(types.get(words.get()));
      case SET -> set(words.get(), words.get(), words.get(), words.get(), words.get(), list());
      case ROOT -> root(words.get());
    }
  }

  private int[] list() {
    int[] list = new int[Objects.checkIndex(words.get(), words.remaining() + 1)];
    words.get(list);
    return list;
  }

  private Turn turn() {
    if (turn == null) {
      throw new IndexOutOfBoundsException("a record outside of a turn");
    }
    return turn;
  }

  private void begin() {
    Replay.Received received = input.get(turns.size());
    turn = new Turn(turns.size(), received);
    roots = turn.constructs ? List.of() : roots;
    turn.roots = roots;
    asked = false;
    Stimulus stimulus = received.turn().stimulus();
    if (stimulus instanceof Stimulus.Crash || stimulus instanceof Stimulus.Kill) {
      waits.forEach(waiting -> waiting.until = Math.min(waiting.until, turns.size()));
    }
  }

  /**
   * The run may lack the last requests of a turn, because a crash or the run's end cut it short.
   */
  private void end(int[] receivers) {
    List<Integer> inRun = input.get(turns.size()).receivers();
    differs = inRun.size() > receivers.length;
    for (int i = 0; !differs && i < inRun.size(); i++) {
      differs = inRun.get(i) != receivers[i];
    }
    turn().time = heap.time();
    if (!differs) {
      turns.add(turn());
    }
    turn = null;
  }

  private void task(int request) {
    task = new Task(tasks.size(), request == Tape.NONE ? null : heap.text(request));
    tasks.add(task);
  }

  private void waits(TaskTracer.Wait reason, int[] sites) {
    Wait.Kind kind =
        switch (reason) {
          case REPLY -> Wait.Kind.REPLY;
          case SLEEP -> Wait.Kind.SLEEP;
          case DISK -> Wait.Kind.DISK;
          case FUTURE, TIMED_FUTURE -> Wait.Kind.FUTURE;
        };
    List<Place> stack = new ArrayList<>();
    String name = method(sites[0]).name();
    for (int i = sites.length - 1; i >= 0; i--) {
      stack.add(place(sites[i]));
      name = method(sites[i]).lambda() ? name : method(sites[i]).name();
    }
    name = task.request == null ? name : "the handler of " + task.request;
    task.waiting =
        new Waiting(new Wait(name, kind, turn().event, List.copyOf(stack)), turns.size());
    waits.add(task.waiting);
    if (kind == Wait.Kind.SLEEP) {
      task.pieces.clear();
    } else if (task.pieces.size() > EARLIER_PIECES) {
      task.pieces.remove(0);
    }
    task.pieces.add(new ArrayList<>());
  }

  private void resume(Task resumed) {
    task = resumed;
    if (task.waiting != null) {
      task.waiting.until = turns.size();
      if (task.waiting.from < turns.size()) {
        task.pieces.forEach(turn().earlier::addAll);
      }
      task.waiting = null;
    }
  }

  private void line(int site, int caller, int depth, boolean entry) {
    RecordedLine line =
        new RecordedLine(
            turn(),
            method(site),
            place(site),
            caller == Tape.NONE ? null : place(caller),
            task.number,
            depth,
            entry,
            asked,
            new ArrayList<>(0),
            new ArrayList<>(0));
    if (turn().isTwinCheck() && line.beginsRestore()) {
      // The check ends with the first twin that differs, so only the last restore matters.
      turn().lines.clear();
      turn().writes.clear();
    }
    lines.add(line);
    turn().lines.add(line);
    task.pieces.get(task.pieces.size() - 1).add(line);
  }

  private void local(RecordedLine line, String name, int value, Tape.Role role, int owner) {
    heap.check(value);
    if (owner != Tape.NONE) {
      heap.check(owner);
    }
    // For a switch on an enum, javac generates a lookup in an array of this name.
    if (!name.startsWith("$SwitchMap$")) {
      line.values().add(new RecordedLine.Held(name, heap.now(value), role, owner));
    }
  }

  private void type(Tape.Shape shape, String name, int[] fields) {
    types.add(new Heap.Type(shape, name, Arrays.stream(fields).mapToObj(heap::text).toList()));
  }

  private void set(int id, int line, int size, int head, int tail, int[] middle) {
    boolean isChange = heap.hasContent(id);
    HeapValue old = heap.now(id);
    heap.set(id, size, head, tail, middle);
    HeapValue now = heap.now(id);
    Objects.checkIndex(
        now.slots().length,
        (now.hasFields() ? now.type().fields().size() : 2 * Tape.MOST_ITEMS) + 1);
    if (isChange) {
      RecordedLine ran = line == Tape.NONE ? null : lines.get(line);
      List<Write> writes = WriteFinder.writes(turn(), ran, old, now, head, tail);
      turn().writes.addAll(writes);
      if (ran != null) {
        ran.writes().addAll(writes);
      }
    }
  }

  private void root(int id) {
    if (turn().isTwinCheck()) {
      roots = List.of();
    }
    String name = heap.type(id).name();
    long like = roots.stream().filter(root -> heap.type(root.id()).name().equals(name)).count();
    String label = name.equals(mainClass) ? "" : "." + name;
    if (like > 0) {
      label = "." + name + "#" + (like + 1);
    }
    List<Turn.Root> more = new ArrayList<>(roots);
    more.add(label.isEmpty() ? 0 : more.size(), new Turn.Root(label, id));
    roots = List.copyOf(more);
    turn().roots = roots;
  }

  private TracedClasses.Method method(int site) {
    return code.methods().get(site >>> Tracer.LINE_BITS);
  }

  private Place place(int site) {
    return places.computeIfAbsent(
        site, any -> new Place(method(site).file(), site & ((1 << Tracer.LINE_BITS) - 1)));
  }
}
