package paxoslab.guard;

import org.jspecify.annotations.Nullable;

/**
 * Receives the calls, lines, reads and writes of a student's code that is instrumented for the
 * debugger.
 *
 * <p>A <i>site</i> is a line of a method: the method's number in the high half of an int, and the
 * line in the low half.
 */
public interface Tracer {
  /** The number of a site's bits that hold its line. */
  int LINE_BITS = 16;

  /** A method without traced lines begins, such as a record's accessor. */
  void enterUntraced();

  /** A method begins; {@code self} is null in static methods and constructors. */
  void enter(@Nullable Object self, int site);

  void line(int site);

  void leave();

  /** An argument, a local variable or a result has this value; {@code name} is its name's index. */
  void local(@Nullable Object value, int name);

  /**
   * The running line reads a variable, a field, an element or the result of a call.
   *
   * @param owner the object whose field it is, if that field or its content can change; else null
   * @param passedOn true if the line only stores it in a local variable, or returns it
   */
  void read(@Nullable Object value, @Nullable Object owner, int name, boolean passedOn);

  /** An object, array or collection may have changed; null if it isn't known which. */
  void wrote(@Nullable Object target);

  /** A collection has returned a view or an iterator, through which it can be changed. */
  void derived(@Nullable Object view, Object collection);

  /** The constructor of a peer, server, client or state machine begins. */
  void constructing(Object root);
}
