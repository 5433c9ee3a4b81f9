package paxoslab.recorder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.host.Stimulus;
import paxoslab.host.local.TaskTracer;
import paxoslab.recorder.Tape.Op;
import paxoslab.recorder.Tape.Role;

/**
 * Records a node's execution on the debugger's {@link Tape}. The student's classes are instrumented
 * to call this tracer at each method, line, read and write. It keeps a copy of the running task's
 * call stack, writes the lines and their values, and has the {@link HeapMirror} write the changes
 * of objects.
 *
 * <p>It records one <i>turn</i> at a time, which is the node's handling of one stimulus. A turn
 * that runs too long is truncated: its remaining lines are omitted, and its changes are found at
 * its end by scanning all of the node's objects.
 *
 * <p>A <i>site</i> is a method's number and a source line, packed into one int. A {@code line} is
 * the tape's number for one execution of a site.
 */
final class TapeTracer implements TaskTracer {
  /** Bounds an endless loop. An <i>action</i> is a recorded line, value or write. */
  private static final int MAX_ACTIONS_PER_TURN = 100_000;

  /** Scanning this many slots (fields or elements) counts as one action. */
  private static final int SLOTS_PER_ACTION = 10;

  /** The average number of slots per turn that may be scanned for unreported writes. */
  private static final int SCAN_BUDGET_PER_TURN = 500;

  /** How much of the running turn is being recorded. */
  private enum Detail {
    /** Each line with its values, and each change of an object. */
    LINES,
    /** Only the changes, during polls that are not to be recorded. */
    CHANGES,
    /** Nothing, until the turn's end scans for its changes. */
    TRUNCATED
  }

  /** A value on the tape and, if it is an object, the version of its content. */
  private record VersionedValue(int value, int version) {}

  /** A running method. */
  private static final class Frame {
    int site;

    /** Its latest line on the tape. */
    int line = Tape.NONE;

    /** True until its first line begins: locals are arguments until then. */
    boolean entering = true;

    /** The values already written for the running line, by the index of the variable's name. */
    final Map<Integer, VersionedValue> recordedValues = new HashMap<>();

    Frame(int site) {
      this.site = site;
    }
  }

  private final TapeWriter tape;
  private final HeapMirror heap;
  private final RecentViews views = new RecentViews();

  /** The objects from which the node's state is reachable, such as its server and state machine. */
  private final List<Object> roots = new ArrayList<>();

  private List<Frame> stack = new ArrayList<>();
  private int taskCount;

  /** The number of the running task; NONE until its first line, because most tasks run none. */
  private int task = Tape.NONE;

  /** The name of the request that the running task handles; null if the task is no handler. */
  private @Nullable String request;

  private int lineCount;
  private long actionsInTurn;
  private int firstLineOfTurn;

  /**
   * Whether to record the <i>polls</i> that end this turn: the simulator's calls of a Paxos peer's
   * status, min and max.
   */
  private boolean recordsPolls;

  /** True during the twin check, which compares a state machine with restored copies of it. */
  private boolean isTwinCheck;

  private Detail detail = Detail.CHANGES;

  /**
   * The slots that may still be scanned for writes that the instrumentation missed. It starts with
   * the budget of 1,000 turns.
   */
  private long scanBudget = 1_000L * SCAN_BUDGET_PER_TURN;

  /** Volatile, because a stuck task's thread may still call after its turn was abandoned. */
  private volatile boolean inTurn;

  TapeTracer(TapeWriter tape, HeapMirror heap) {
    this.tape = tape;
    this.heap = heap;
  }

  void beginTurn(NodeInput.Turn turn) {
    tape.op(Op.TURN);
    if (turn.stimulus() instanceof Stimulus.Restart) {
      roots.clear();
    }
    firstLineOfTurn = lineCount;
    actionsInTurn = 0;
    recordsPolls = turn.recordsPolls();
    isTwinCheck = turn.stimulus() instanceof Stimulus.CompareTwins;
    detail = Detail.LINES;
    inTurn = true;
  }

  /** Ends the turn; {@code receivers} are the nodes to which it sent requests. */
  void endTurn(int[] receivers) {
    inTurn = false;
    scanBudget += SCAN_BUDGET_PER_TURN;
    // Scan for a truncated turn's changes and, as the budget allows, for the rare writes that the
    // instrumentation misses, such as those through a stored set::add.
    boolean ranLines = lineCount > firstLineOfTurn;
    if (detail == Detail.TRUNCATED || (scanBudget > 0 && ranLines)) {
      scanBudget -= heap.updateAll(roots, Tape.NONE);
    }
    if (!tape.isFull()) {
      tape.op(Op.END).list(receivers);
    }
  }

  /** Ends a turn whose task is stuck, without reading any object. */
  void abandonTurn() {
    inTurn = false;
    tape.op(Op.END).list(new int[0]); // No receivers.
  }

  /** Omits the remaining lines of the turn. */
  void truncateTurn() {
    tape.op(Op.TRUNCATED);
    detail = Detail.TRUNCATED;
  }

  // ---- tasks ----

  @Override
  public void begins(@Nullable String requestName) {
    stack = new ArrayList<>();
    task = Tape.NONE;
    request = requestName;
  }

  @Override
  public void pollingBegins() {
    if (detail == Detail.LINES && !recordsPolls) {
      detail = Detail.CHANGES;
    }
    if (isRecordingLines()) {
      tape.op(Op.POLLS);
    }
  }

  /** Records that the running task waits, and returns the action that restores its stack later. */
  @Override
  public Runnable waits(Wait kind) {
    List<Frame> frames = stack;
    if (inTurn && !frames.isEmpty()) {
      introduceTask();
      tape.op(Op.WAIT)
          .add(kind.ordinal())
          .list(frames.stream().mapToInt(frame -> frame.site).toArray());
    }
    int savedTask = task;
    String savedRequest = request;
    return () -> {
      stack = frames;
      task = savedTask;
      request = savedRequest;
      frames.forEach(frame -> frame.recordedValues.clear());
      if (inTurn && savedTask != Tape.NONE) {
        tape.op(Op.RESUME).add(savedTask);
      }
    };
  }

  @Override
  public void escaped(Throwable thrown) {
    writeThrow(thrown.getClass().getSimpleName());
  }

  private void writeThrow(String exception) {
    if (!stack.isEmpty() && admitAction()) {
      int line = ensureLineOnTape();
      tape.op(Op.THROWS).add(line).add(tape.textIndex(exception));
    }
  }

  /** Numbers the running task and writes it to the tape, unless that has been done. */
  private void introduceTask() {
    if (task == Tape.NONE) {
      task = taskCount++;
      tape.op(Op.TASK).add(request == null ? Tape.NONE : tape.textIndex(request));
    }
  }

  // ---- lines ----

  /**
   * Aborts the reading of an object if it calls a student's method, which could have side effects.
   */
  @Override
  public void enterUntraced() {
    if (heap.isReading()) {
      throw new HeapMirror.StudentMethodReached();
    }
  }

  @Override
  public void enter(@Nullable Object self, int site) {
    enterUntraced();
    if (isTwinCheck && self instanceof StateMachine) {
      switchRootTo(self);
    }
    if (admitAction()) {
      // Put the receiver and the calling line on the tape, unless they are there already.
      heap.recordValue(self);
      if (!stack.isEmpty()) {
        ensureLineOnTape();
      }
    }
    stack.add(new Frame(site));
    if (admitAction()) {
      writeLine(/* isMethodEntry= */ true);
    }
  }

  /**
   * Makes the running state machine the only root, because the twin check calls many copies. Each
   * call from the check gets a fresh limit on actions.
   */
  private void switchRootTo(Object machine) {
    if (stack.isEmpty()) {
      actionsInTurn = 0;
    }
    if (inTurn && (roots.size() != 1 || roots.getFirst() != machine)) {
      roots.clear();
      addRoot(machine);
    }
  }

  @Override
  public void line(int site) {
    if (isTopFrameStale(site)) {
      writeThrow("an exception");
    }
    while (isTopFrameStale(site)) {
      leave();
    }
    Frame frame = top();
    frame.entering = false;
    if (frame.site != site) {
      frame.site = site;
      frame.recordedValues.clear();
      if (admitAction()) {
        writeLine(/* isMethodEntry= */ false);
      }
    }
  }

  /**
   * True if the site is in another method than the top frame, so an exception has ended that frame.
   */
  private boolean isTopFrameStale(int site) {
    return stack.size() > 1 && top().site >>> LINE_BITS != site >>> LINE_BITS;
  }

  @Override
  public void leave() {
    stack.remove(stack.size() - 1);
  }

  private Frame top() {
    return stack.getLast();
  }

  /**
   * Counts an action, truncates the turn if a limit is reached, and returns whether to record the
   * action.
   */
  private boolean admitAction() {
    if (isRecordingLines() && (++actionsInTurn > MAX_ACTIONS_PER_TURN || tape.isFull())) {
      truncateTurn();
    }
    return isRecordingLines();
  }

  private boolean isRecordingLines() {
    return detail == Detail.LINES && inTurn;
  }

  private void writeLine(boolean isMethodEntry) {
    introduceTask();
    int depth = stack.size() - 1;
    int caller = depth == 0 ? Tape.NONE : stack.get(depth - 1).site;
    tape.op(Op.LINE).add(top().site).add(caller).add(depth).add(isMethodEntry ? 1 : 0);
    top().line = lineCount++;
  }

  /**
   * Returns the running line. If it began in an earlier turn and waited, it is written again first.
   */
  private int ensureLineOnTape() {
    if (top().line < firstLineOfTurn) {
      writeLine(/* isMethodEntry= */ false);
    }
    return top().line;
  }

  // ---- values ----

  @Override
  public void local(@Nullable Object value, int nameIndex) {
    if (admitAction()) {
      writeValue(value, nameIndex, top().entering ? Role.ARGUMENT : Role.RESULT, /* owner= */ null);
    }
  }

  @Override
  public void read(
      @Nullable Object value, @Nullable Object owner, int nameIndex, boolean passedOn) {
    if (admitAction() && heap.isWorthReading(value)) {
      writeValue(value, nameIndex, passedOn ? Role.PASSED_ON : Role.READ, owner);
    }
  }

  /** Writes a variable's value for the running line, unless that line already has the same one. */
  private void writeValue(
      @Nullable Object value, int nameIndex, Role role, @Nullable Object owner) {
    if (value != null && RecentViews.isView(value)) {
      // A view is an object such as a key set or a sublist.
      // The view's collection may have changed since the view was last read.
      heap.update(value, Tape.NONE);
    }
    int tapeValue = heap.recordValue(value);
    VersionedValue current = new VersionedValue(tapeValue, heap.version(value));
    VersionedValue previous = top().recordedValues.put(nameIndex, current);
    if (!current.equals(previous)) {
      int line = ensureLineOnTape();
      tape.op(Op.LOCAL).add(line).add(nameIndex).add(tapeValue).add(role.ordinal());
      tape.add(owner == null ? Tape.NONE : heap.idOf(owner));
    }
  }

  /** Records the change of an object; {@code target} is null if it is unknown which one changed. */
  @Override
  public void wrote(@Nullable Object target) {
    if (!inTurn || detail == Detail.TRUNCATED) {
      return;
    }
    int line = admitAction() ? ensureLineOnTape() : Tape.NONE;
    // A write through a view also changes the collection behind it, which may be a view too.
    Object changed = target;
    for (int i = 0; changed != null && i < RecentViews.CAPACITY; i++) {
      heap.update(changed, line);
      if (line != Tape.NONE) {
        rewriteVariablesHolding(changed);
      }
      if (!RecentViews.isView(changed)) {
        return;
      }
      changed = views.backingCollection(changed);
    }
    // It is unknown which object changed, so scan them all.
    actionsInTurn += heap.updateAll(roots, line) / SLOTS_PER_ACTION;
  }

  /** Records the new content for the running line's variables that hold a changed object. */
  private void rewriteVariablesHolding(Object changed) {
    int objectId = heap.idOf(changed);
    if (objectId != Tape.NONE) {
      new TreeMap<>(top().recordedValues)
          .forEach((nameIndex, recorded) -> {
            if (recorded.value() == objectId) {
              writeValue(changed, nameIndex, Role.READ, /* owner= */ null);
            }
          });
    }
  }

  /** Notes that a collection returned a view or an iterator, through which it can be changed. */
  @Override
  public void derived(@Nullable Object view, Object collection) {
    views.add(view, collection);
  }

  /** Makes a new peer, server, client or state machine a root. */
  @Override
  public void constructing(Object root) {
    if (inTurn && !isTwinCheck && roots.stream().noneMatch(known -> known == root)) {
      addRoot(root);
    }
  }

  private void addRoot(Object root) {
    roots.add(root);
    int objectId = heap.recordValue(root);
    if (objectId >= 0) { // A negative value stands for a text, which has no fields to show.
      tape.op(Op.ROOT).add(objectId);
    }
  }
}
