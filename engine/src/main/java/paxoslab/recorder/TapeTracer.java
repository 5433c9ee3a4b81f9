package paxoslab.recorder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.host.Stimulus;
import paxoslab.host.local.TaskTracer;
import paxoslab.recorder.Tape.Op;
import paxoslab.recorder.Tape.Role;

/** Writes the steps of traced classes to a tape, tracking each task's call stack. */
final class TapeTracer implements TaskTracer {
  /**
   * The most lines, values and writes recorded per {@linkplain paxoslab.host.Host turn}, which
   * bounds an endless loop.
   */
  private static final int MAX_STEPS = 100_000;

  private static final int VIEWS_KEPT = 64;

  /** The average number of slots per turn that may be read to find writes that no call reported. */
  private static final int CHECKS_OF_TURN = 500;

  /** A running method. */
  private static final class Frame {
    int site;

    /** Its latest line on the tape. */
    int line = Tape.NONE;

    /** True until its first line begins: locals are arguments until then. */
    boolean entering = true;

    /**
     * The value and version already on the tape for the running line, by the number of its name.
     */
    final Map<Integer, Long> shown = new HashMap<>();

    Frame(int site) {
      this.site = site;
    }
  }

  private final TapeWriter tape;
  private final HeapMirror heap;
  private final List<Object> roots = new ArrayList<>();

  /** The latest views and iterators, each followed by its collection. */
  private final @Nullable Object[] views = new Object[2 * VIEWS_KEPT];

  private int nextView;
  private List<Frame> stack = new ArrayList<>();
  private int tasks;

  /** The number of the running task; NONE until its first line, because most tasks run none. */
  private int task = Tape.NONE;

  private @Nullable String request;
  private int lines;
  private long steps;
  private int firstLineOfTurn;
  private boolean answers;
  private boolean comparesTwins;
  private boolean withLines;
  private boolean cut;
  private long checksLeft = 1_000L * CHECKS_OF_TURN;

  /** Volatile, because a stuck task's thread may still call after its turn was abandoned. */
  private volatile boolean inTurn;

  TapeTracer(TapeWriter tape, HeapMirror heap) {
    this.tape = tape;
    this.heap = heap;
  }

  void beginTurn(NodeInput.Turn turn, boolean recordsLines) {
    tape.op(Op.TURN);
    if (turn.stimulus() instanceof Stimulus.Restart) {
      roots.clear();
    }
    firstLineOfTurn = lines;
    steps = 0;
    answers = turn.answers();
    comparesTwins = turn.stimulus() instanceof Stimulus.CompareTwins;
    withLines = true;
    cut = false;
    inTurn = true;
    if (!recordsLines) {
      cut();
    }
  }

  void endTurn(int[] receivers) {
    inTurn = false;
    checksLeft += CHECKS_OF_TURN;
    // Finds the changes of a truncated turn, and rare untraced ones, as by a stored set::add.
    if (cut || (checksLeft > 0 && lines > firstLineOfTurn)) {
      checksLeft -= heap.updateAll(roots, Tape.NONE);
    }
    if (!tape.isFull()) {
      tape.op(Op.END).list(receivers);
    }
  }

  void abandonTurn() {
    inTurn = false;
    tape.op(Op.END).list(new int[0]);
  }

  private void cut() {
    tape.op(Op.CUT);
    withLines = false;
    cut = true;
  }

  // ---- tasks ----

  @Override
  public void begins(@Nullable String handled) {
    stack = new ArrayList<>();
    task = Tape.NONE;
    request = handled;
  }

  @Override
  public void questionsBegin() {
    withLines &= answers;
    if (inTurn && withLines) {
      tape.op(Op.QUESTIONS);
    }
  }

  @Override
  public Runnable waits(Wait kind) {
    List<Frame> frames = stack;
    if (inTurn && !frames.isEmpty()) {
      introduceTask();
      tape.op(Op.WAIT)
          .add(kind.ordinal())
          .list(frames.stream().mapToInt(frame -> frame.site).toArray());
    }
    int waiting = task;
    String handled = request;
    return () -> {
      stack = frames;
      task = waiting;
      request = handled;
      frames.forEach(frame -> frame.shown.clear());
      if (inTurn && waiting != Tape.NONE) {
        tape.op(Op.RESUME).add(waiting);
      }
    };
  }

  @Override
  public void escaped(Throwable thrown) {
    throwsHere(thrown.getClass().getSimpleName());
  }

  private void throwsHere(String exception) {
    if (!stack.isEmpty() && isRecording()) {
      int line = presentLine();
      tape.op(Op.THROWS).add(line).add(tape.text(exception));
    }
  }

  private void introduceTask() {
    if (task == Tape.NONE) {
      task = tasks++;
      tape.op(Op.TASK).add(request == null ? Tape.NONE : tape.text(request));
    }
  }

  // ---- lines ----

  @Override
  public void enterUntraced() {
    if (heap.isReading()) {
      throw new HeapMirror.StudentMethodReached();
    }
  }

  @Override
  public void enter(@Nullable Object self, int site) {
    enterUntraced();
    if (comparesTwins && self instanceof StateMachine) {
      twinRuns(self);
    }
    if (isRecording()) {
      heap.value(self);
      if (!stack.isEmpty()) {
        presentLine();
      }
    }
    stack.add(new Frame(site));
    if (isRecording()) {
      writeLine(true);
    }
  }

  /** The twin check calls many state machines. The running one becomes the node's only root. */
  private void twinRuns(Object machine) {
    if (stack.isEmpty()) {
      steps = 0;
    }
    if (inTurn && (roots.size() != 1 || roots.get(0) != machine)) {
      roots.clear();
      addRoot(machine);
    }
  }

  @Override
  public void line(int site) {
    // An exception has ended the methods above this one.
    if (isAbove(site)) {
      throwsHere("an exception");
    }
    while (isAbove(site)) {
      leave();
    }
    Frame frame = top();
    frame.entering = false;
    if (frame.site != site) {
      frame.site = site;
      frame.shown.clear();
      if (isRecording()) {
        writeLine(false);
      }
    }
  }

  private boolean isAbove(int site) {
    return stack.size() > 1 && top().site >>> LINE_BITS != site >>> LINE_BITS;
  }

  @Override
  public void leave() {
    stack.remove(stack.size() - 1);
  }

  private Frame top() {
    return stack.get(stack.size() - 1);
  }

  private boolean isRecording() {
    if (withLines && inTurn && (++steps > MAX_STEPS || tape.isFull())) {
      cut();
    }
    return withLines && inTurn;
  }

  private void writeLine(boolean entry) {
    introduceTask();
    int depth = stack.size() - 1;
    int caller = depth == 0 ? Tape.NONE : stack.get(depth - 1).site;
    tape.op(Op.LINE).add(top().site).add(caller).add(depth).add(entry ? 1 : 0);
    top().line = lines++;
  }

  /** The running line on the tape; a line that has waited appears again in this turn. */
  private int presentLine() {
    if (top().line < firstLineOfTurn) {
      writeLine(false);
    }
    return top().line;
  }

  // ---- values ----

  @Override
  public void local(@Nullable Object value, int name) {
    if (isRecording()) {
      show(value, name, top().entering ? Role.ARGUMENT : Role.RESULT, null);
    }
  }

  @Override
  public void read(@Nullable Object value, @Nullable Object owner, int name, boolean passedOn) {
    if (isRecording() && heap.isWorthReading(value)) {
      show(value, name, passedOn ? Role.PASSED_ON : Role.READ, owner);
    }
  }

  private void show(@Nullable Object value, int name, Role role, @Nullable Object owner) {
    if (value != null && isView(value)) {
      heap.update(value, Tape.NONE);
    }
    int number = heap.value(value);
    long state = (long) heap.version(value) << Integer.SIZE | Integer.toUnsignedLong(number);
    Long before = top().shown.put(name, state);
    if (before == null || before != state) {
      int line = presentLine();
      tape.op(Op.LOCAL).add(line).add(name).add(number).add(role.ordinal());
      tape.add(owner == null ? Tape.NONE : heap.knownNumber(owner));
    }
  }

  @Override
  public void wrote(@Nullable Object target) {
    if (!inTurn || cut) {
      return;
    }
    int line = isRecording() ? presentLine() : Tape.NONE;
    Object changed = target;
    for (int i = 0; changed != null && i < VIEWS_KEPT; i++) {
      heap.update(changed, line);
      if (line != Tape.NONE) {
        showAgain(changed);
      }
      if (!isView(changed)) {
        return;
      }
      changed = collectionOf(changed);
    }
    steps += heap.updateAll(roots, line) / 10;
  }

  /** Records the new content for the running line's variables that hold a changed object. */
  private void showAgain(Object changed) {
    int number = heap.knownNumber(changed);
    if (number != Tape.NONE) {
      new TreeMap<>(top().shown)
          .forEach(
              (name, state) -> {
                if (state.intValue() == number) {
                  show(changed, name, Role.READ, null);
                }
              });
    }
  }

  /** True for the JDK's objects that can change a collection other than themselves. */
  private static boolean isView(Object object) {
    Class<?> type = object.getClass();
    return (ObjectReader.isCollection(object)
            || object instanceof Iterator
            || object instanceof Map.Entry)
        && type.getName().startsWith("java.")
        && type.getName().indexOf('$') > 0
        && !type.getName().startsWith("java.util.ImmutableCollections");
  }

  private @Nullable Object collectionOf(Object view) {
    for (int i = 0; i < views.length; i += 2) {
      if (views[i] == view) {
        return views[i + 1];
      }
    }
    return null;
  }

  @Override
  public void derived(@Nullable Object view, Object collection) {
    views[nextView] = view;
    views[nextView + 1] = collection;
    nextView = (nextView + 2) % views.length;
  }

  @Override
  public void constructing(Object root) {
    if (inTurn && !comparesTwins && roots.stream().noneMatch(known -> known == root)) {
      addRoot(root);
    }
  }

  private void addRoot(Object root) {
    roots.add(root);
    int number = heap.value(root);
    if (number >= 0) {
      tape.op(Op.ROOT).add(number);
    }
  }
}
