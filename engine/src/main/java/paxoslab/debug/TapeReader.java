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
import paxoslab.wire.Brief;
import paxoslab.wire.Place;

/**
 * Parses a {@link Tape}, the debugger's raw recording of one node, into a list of {@link Turn}s and
 * a {@link Heap} with all versions of the node's objects. A turn is the node's handling of one
 * stimulus. After {@link #read()}, the results are in the package-private fields.
 *
 * <p>The tape is a sequence of ints: each {@link Tape.Op} is followed by its operands. A
 * <i>site</i> is an operand that packs a method's number and a source line.
 *
 * <p>The tape may come from an untrusted child JVM. So all indexes and lengths are checked, and
 * {@link #read()} reports one that is out of bounds as a damaged recording.
 */
final class TapeReader {
  private static final Tape.Op[] OPS = Tape.Op.values();
  private static final Tape.Role[] ROLES = Tape.Role.values();

  /** When a task resumes, the debugger shows its last segment of lines and this many before it. */
  private static final int MAX_EARLIER_SEGMENTS = 3;

  /**
   * The most fields and elements stored, which bounds the memory for versions of huge collections.
   */
  private static final long MAX_SLOTS = 30_000_000;

  /** A task's wait, with the indexes of the turns in which it began and ended. */
  static final class WaitInterval {
    final Wait wait;
    final int task;
    final boolean isHandler;
    final int from;
    int until = Integer.MAX_VALUE;

    private WaitInterval(Wait wait, Task task, int from) {
      this.wait = wait;
      this.task = task.number;
      this.isHandler = task.request != null;
      this.from = from;
    }

    /** True if the task still waits at the end of the recording. */
    boolean isOpen() {
      return until == Integer.MAX_VALUE;
    }
  }

  /** A task or callback of the node. */
  private static final class Task {
    final int number;

    /** The name of the request that it handles; null if it is no handler. */
    final @Nullable String request;

    /**
     * Its recent lines, split into segments at its waits. A sleep begins a new unit of work, so it
     * clears them.
     */
    final List<List<RecordedLine>> segments = new ArrayList<>(List.of(new ArrayList<>()));

    @Nullable WaitInterval waiting;

    Task(int number, @Nullable String request) {
      this.number = number;
      this.request = request;
    }
  }

  final TracedClasses code;
  final Heap heap;
  final List<Turn> turns = new ArrayList<>();
  final List<WaitInterval> waits = new ArrayList<>();

  /** True if the node, replayed alone, sent different requests than in the run. */
  boolean diverged;

  private final IntBuffer words;

  /** The names of variables and expressions, which the tape refers to by index. */
  private final List<String> names;

  private final String mainClass;

  /** The stimulus of each turn. */
  private final List<ReplayedStimuli.Received> stimuli;

  // The tape refers to types, tasks and executed lines by their index in these lists.
  private final List<Heap.Type> types = new ArrayList<>();
  private final List<Task> tasks = new ArrayList<>();
  private final List<RecordedLine> lines = new ArrayList<>();

  /** Caches the source line of each site. */
  private final Map<Integer, Place> places = new HashMap<>();

  /** The objects from which the node's state is reachable, such as its server and state machine. */
  private List<Turn.Root> roots = List.of();

  private @Nullable Turn currentTurn;
  private Task currentTask = new Task(Tape.NONE, /* request= */ null);

  /** True while reading the simulator's own calls of status, min and max, which end a turn. */
  private boolean inPoll;

  /** {@code mainClass} is the simple name of the class whose fields are shown without a prefix. */
  TapeReader(
      Tape tape, TracedClasses code, String mainClass, List<ReplayedStimuli.Received> stimuli) {
    this.words = tape.words().duplicate();
    this.heap = new Heap(tape.texts().stream().map(Brief::escaped).toList());
    this.code = code;
    // Escaped, so that a student's strings can't move a terminal's cursor.
    this.names = code.names().stream().map(Brief::escaped).toList();
    this.mainClass = mainClass;
    this.stimuli = stimuli;
  }

  /**
   * Reads the tape's complete turns. Stops early if one differs from the original run, or the heap
   * is full.
   */
  void read() throws DebugException {
    try {
      while (words.hasRemaining() && !diverged && heap.storedSlots() < MAX_SLOTS) {
        readEntry(OPS[words.get()]);
      }
    } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
      throw new DebugException(
          DebugNotice.Kind.NOT_REPLAYABLE, "The recording of the node is damaged: " + e);
    }
  }

  private void readEntry(Tape.Op op) {
    switch (op) {
      case TURN -> beginTurn();
      case END -> endTurn(readList());
      case TRUNCATED -> requireTurn().truncated = true;
      case POLLS -> inPoll = true;
      case TASK -> readTask();
      case WAIT -> readWait();
      case RESUME -> resume(tasks.get(words.get()));
      case LINE -> readLine();
      case LOCAL -> readLocal();
      case THROWS -> readThrow();
      case TYPE -> readType();
      case OBJECT -> heap.add(types.get(words.get()));
      case SET -> readObjectContent();
      case ROOT -> addRoot(words.get());
    }
  }

  /** Reads a length, followed by that many ints. */
  private int[] readList() {
    int[] list = new int[Objects.checkIndex(words.get(), words.remaining() + 1)];
    words.get(list);
    return list;
  }

  private Turn requireTurn() {
    if (currentTurn == null) {
      throw new IndexOutOfBoundsException("a record outside of a turn");
    }
    return currentTurn;
  }

  private void beginTurn() {
    ReplayedStimuli.Received received = stimuli.get(turns.size());
    currentTurn = new Turn(turns.size(), received);
    roots = currentTurn.constructsNode ? List.of() : roots;
    currentTurn.roots = roots;
    inPoll = false;
    Stimulus stimulus = received.turn().stimulus();
    if (stimulus instanceof Stimulus.Crash || stimulus instanceof Stimulus.Kill) {
      // The node's death ends all its waits.
      waits.forEach(waiting -> waiting.until = Math.min(waiting.until, turns.size()));
    }
  }

  /**
   * Keeps the turn if it sent requests to the same nodes as in the original run. The original may
   * lack the last of them, because a crash or the run's end cut it short.
   */
  private void endTurn(int[] receivers) {
    List<Integer> originalReceivers = stimuli.get(turns.size()).receivers();
    diverged = originalReceivers.size() > receivers.length;
    for (int i = 0; !diverged && i < originalReceivers.size(); i++) {
      diverged = originalReceivers.get(i) != receivers[i];
    }
    requireTurn().heapTime = heap.time();
    if (!diverged) {
      turns.add(requireTurn());
    }
    currentTurn = null;
  }

  private void readTask() {
    int request = words.get();
    currentTask = new Task(tasks.size(), request == Tape.NONE ? null : heap.text(request));
    tasks.add(currentTask);
  }

  private void readWait() {
    TaskTracer.Wait reason = TaskTracer.Wait.values()[words.get()];
    int[] sites = readList(); // The call stack, outermost first.
    Wait.Kind kind =
        switch (reason) {
          case REPLY -> Wait.Kind.REPLY;
          case SLEEP -> Wait.Kind.SLEEP;
          case DISK -> Wait.Kind.DISK;
          case FUTURE, TIMED_FUTURE -> Wait.Kind.FUTURE;
        };
    List<Place> stack = new ArrayList<>();
    // Name the task after its outermost method that is not a lambda, or after its request.
    String name = method(sites[0]).name();
    for (int i = sites.length - 1; i >= 0; i--) {
      stack.add(place(sites[i]));
      name = method(sites[i]).lambda() ? name : method(sites[i]).name();
    }
    name = currentTask.request == null ? name : "the handler of " + currentTask.request;
    currentTask.waiting =
        new WaitInterval(
            new Wait(name, kind, requireTurn().event, List.copyOf(stack)),
            currentTask,
            turns.size());
    waits.add(currentTask.waiting);
    if (kind == Wait.Kind.SLEEP) {
      currentTask.segments.clear();
    } else if (currentTask.segments.size() > MAX_EARLIER_SEGMENTS) {
      currentTask.segments.remove(0);
    }
    currentTask.segments.add(new ArrayList<>());
  }

  /**
   * Continues a task. If it waited since an earlier turn, this turn also shows its recent lines.
   */
  private void resume(Task resumed) {
    currentTask = resumed;
    if (currentTask.waiting != null) {
      currentTask.waiting.until = turns.size();
      if (currentTask.waiting.from < turns.size()) {
        currentTask.segments.forEach(requireTurn().earlierLines::addAll);
      }
      currentTask.waiting = null;
    }
  }

  private void readLine() {
    int site = words.get();
    int caller = words.get();
    int depth = words.get();
    boolean isMethodEntry = words.get() == 1;
    RecordedLine line =
        new RecordedLine(
            requireTurn(),
            method(site),
            place(site),
            caller == Tape.NONE ? null : place(caller),
            currentTask.number,
            depth,
            isMethodEntry,
            inPoll,
            /* values= */ new ArrayList<>(0),
            /* writes= */ new ArrayList<>(0));
    if (requireTurn().isTwinCheck() && line.beginsRestore()) {
      // The twin check restores copies of the state machine until one differs from the original,
      // so only the last restore matters.
      requireTurn().lines.clear();
      requireTurn().writes.clear();
    }
    lines.add(line);
    requireTurn().lines.add(line);
    currentTask.segments.getLast().add(line);
  }

  private void readLocal() {
    RecordedLine line = lines.get(words.get());
    String name = names.get(words.get());
    int value = words.get();
    Tape.Role role = ROLES[words.get()];
    int owner = words.get();
    addValue(line, name, value, role, owner);
  }

  private void readThrow() {
    RecordedLine line = lines.get(words.get());
    int exceptionName = ~words.get(); // As a value, a text is the complement of its index.
    addValue(line, LineValue.THROWS, exceptionName, Tape.Role.RESULT, Tape.NONE);
  }

  /**
   * Attaches a value to a line. {@code owner} is the object whose field it is, or {@link
   * Tape#NONE}.
   */
  private void addValue(RecordedLine line, String name, int value, Tape.Role role, int owner) {
    heap.checkValue(value);
    if (owner != Tape.NONE) {
      heap.checkValue(owner);
    }
    // For a switch on an enum, javac generates a lookup in an array of this name.
    if (!name.startsWith("$SwitchMap$")) {
      line.values().add(new RecordedLine.NamedValue(name, heap.currentValue(value), role, owner));
    }
  }

  private void readType() {
    Tape.Shape shape = Tape.Shape.values()[words.get()];
    String name = heap.text(words.get());
    int[] fields = readList();
    types.add(new Heap.Type(shape, name, Arrays.stream(fields).mapToObj(heap::text).toList()));
  }

  /**
   * Adds a version of an object. The tape has only the changed range of its slots (fields or
   * items), and the numbers of slots kept before and after that. Unless the version is the first,
   * its differences become the turn's writes.
   */
  private void readObjectContent() {
    int id = words.get();
    int lineIndex = words.get();
    int size = words.get();
    int keptPrefix = words.get();
    int keptSuffix = words.get();
    int[] changedSlots = readList();

    boolean isChange = heap.hasContent(id);
    HeapValue old = heap.currentValue(id);
    heap.set(id, size, keptPrefix, keptSuffix, changedSlots);
    HeapValue updated = heap.currentValue(id);
    // A map has two slots for each item.
    int maxSlots = updated.hasFields() ? updated.type().fields().size() : 2 * Tape.MAX_ITEMS;
    Objects.checkIndex(updated.slots().length, maxSlots + 1);
    if (isChange) {
      RecordedLine writingLine = lineIndex == Tape.NONE ? null : lines.get(lineIndex);
      List<Write> writes =
          WriteFinder.writes(requireTurn(), writingLine, old, updated, keptPrefix, keptSuffix);
      requireTurn().writes.addAll(writes);
      if (writingLine != null) {
        writingLine.writes().addAll(writes);
      }
    }
  }

  private void addRoot(int id) {
    if (requireTurn().isTwinCheck()) {
      roots = List.of(); // Only the running copy of the state machine is shown.
    }
    Turn.Root root = new Turn.Root(rootLabel(heap.type(id).name()), id);
    List<Turn.Root> newRoots = new ArrayList<>(roots);
    newRoots.add(root.isMain() ? 0 : newRoots.size(), root);
    roots = List.copyOf(newRoots);
    requireTurn().roots = roots;
  }

  /**
   * The prefix of a new root's paths, such as {@code .Store}, or {@code .Store#2} for a second one.
   * The main class has no prefix.
   */
  private String rootLabel(String typeName) {
    long sameTypeCount =
        roots.stream().filter(root -> heap.type(root.id()).name().equals(typeName)).count();
    if (sameTypeCount > 0) {
      return "." + typeName + "#" + (sameTypeCount + 1);
    }
    return typeName.equals(mainClass) ? "" : "." + typeName;
  }

  private TracedClasses.Method method(int site) {
    return code.methods().get(site >>> Tracer.LINE_BITS);
  }

  private Place place(int site) {
    return places.computeIfAbsent(
        site, _ -> new Place(method(site).file(), site & ((1 << Tracer.LINE_BITS) - 1)));
  }
}
