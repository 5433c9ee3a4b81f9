package paxoslab.recorder;

import java.nio.IntBuffer;
import java.util.List;

/**
 * The debugger's raw recording of one node: the lines that it executed, and the changes of its
 * objects. It holds only numbers and strings, so it can be sent from a sandboxed JVM. The
 * descriptions of the operands use these terms:
 *
 * <ul>
 *   <li>A <i>turn</i> is the node's handling of one stimulus, until all its tasks wait.
 *   <li>A <i>site</i> is a method's number and a source line, packed into one int.
 *   <li>A <i>line</i> is one execution of a site. Lines, types, objects and tasks are numbered from
 *       0, in the order in which the tape introduces them.
 *   <li>A <i>value</i> is an object's number, or the complement ({@code ~}) of an index into {@code
 *       texts}.
 *   <li>A <i>slot</i> is a field, element, key or value in an object.
 *   <li>A <i>list</i> is written as its length, followed by its elements.
 * </ul>
 *
 * @param words the ordinals of {@link Op}s, each followed by its operands
 * @param texts the strings that operands refer to by index
 */
public record Tape(IntBuffer words, List<String> texts) {
  /** The most items of a collection that are recorded. */
  public static final int MAX_ITEMS = 5_000;

  /** A longer string is shortened. */
  public static final int MAX_TEXT_LENGTH = 200;

  /** Marks an absent line, site or text. */
  public static final int NONE = -1;

  /** The kinds of entry. Each comment lists the operands after its colon. */
  public enum Op {
    /** The next turn begins. */
    TURN,
    /** The turn ends: the list of the nodes to which it sent requests. */
    END,
    /** The rest of this turn's lines are not recorded. */
    TRUNCATED,
    /** The rest of this turn runs the host's calls of status, min and max. */
    POLLS,
    /** A task begins: the text that names its request, or NONE. */
    TASK,
    /** The running task waits: the ordinal of the reason, and the list of its sites. */
    WAIT,
    /** A task continues: its number. */
    RESUME,
    /** A line runs: its site, its caller's site, its depth, and 1 if it begins a method. */
    LINE,
    /**
     * A value in a line: the line, the number of its name, the value, the ordinal of its role, and
     * the object whose field it is, or NONE.
     */
    LOCAL,
    /** A line throws: the line, and the text that names the exception. */
    THROWS,
    /**
     * A type: the ordinal of its shape, the text of its name, and the list of its fields' names.
     */
    TYPE,
    /** An object: its type. */
    OBJECT,
    /**
     * An object's new content: the object, the line, its size, the numbers of unchanged slots at
     * its beginning and at its end, and the list of the values between them.
     */
    SET,
    /**
     * An object becomes a root of the node's state, such as the server or its state machine: the
     * object's number. During the check of save and restore, it replaces the previous root.
     */
    ROOT
  }

  /** The role of a value in a line. */
  public enum Role {
    ARGUMENT,
    /** The line stores it in a local variable, returns it or throws it. */
    RESULT,
    READ,
    /** The line reads it, and it becomes a result unchanged. */
    PASSED_ON
  }

  /** How an object's slots are read. */
  public enum Shape {
    /** One slot for each field. */
    OBJECT,
    /** Like {@link #OBJECT}, for a value that equals others with the same fields. */
    RECORD,
    LIST,
    SET,
    /** Two slots for each entry. */
    MAP,
    /** At most one slot, as in an Optional. */
    OPTIONAL,
    /** One slot that stands for the object itself, as in an AtomicInteger. */
    BOX
  }
}
