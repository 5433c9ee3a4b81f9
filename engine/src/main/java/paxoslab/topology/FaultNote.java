package paxoslab.topology;

import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;

/**
 * A fault that the trace format stores as the text of a {@link TraceEvent.Note}. No other code
 * writes or reads these texts.
 */
public sealed interface FaultNote {
  /** One direction of a link is clogged, or open again. */
  record Link(int from, int to, boolean isClogged) implements FaultNote {
    private static final Pattern TEXT =
        Pattern.compile("the link from p(\\d{1,9}) to p(\\d{1,9}) is (clogged|open again)");

    /** The stored text, which numbers the nodes. */
    public String text() {
      return text(node -> "p" + node);
    }

    private String text(IntFunction<String> names) {
      return "the link from %s to %s is %s"
          .formatted(names.apply(from), names.apply(to), isClogged ? "clogged" : "open again");
    }
  }

  /** The note's node is paused, or resumes. */
  enum Pause implements FaultNote {
    BEGINS,
    ENDS
  }

  /** The note's node has just begun a sync that takes unusually long. */
  record SlowSync() implements FaultNote {}

  String PAUSED = "is paused";
  String RESUMES = "resumes";
  String SLOW_DISK = "has a slow disk";

  static String pauseText(long micros) {
    return PAUSED + " for " + VirtualTime.format(micros);
  }

  static String slowSyncText(long micros) {
    return SLOW_DISK + ": its sync takes " + VirtualTime.format(micros);
  }

  /** Any note's text for readers, with the nodes' names. */
  static String shown(TraceEvent.Note note, IntFunction<String> names) {
    return of(note) instanceof Link link ? link.text(names) : note.shown();
  }

  /** Decodes an event; null unless it is such a note. */
  static @Nullable FaultNote of(TraceEvent event) {
    if (!(event instanceof TraceEvent.Note note)) {
      return null;
    } else if (note.peer() == TraceEvent.NONE) {
      Matcher link = Link.TEXT.matcher(note.text());
      return link.matches()
          ? new Link(
              Integer.parseInt(link.group(1)),
              Integer.parseInt(link.group(2)),
              link.group(3).equals("clogged"))
          : null;
    } else if (note.text().startsWith(PAUSED)) {
      return Pause.BEGINS;
    } else if (note.text().equals(RESUMES)) {
      return Pause.ENDS;
    }
    return note.text().startsWith(SLOW_DISK) ? new SlowSync() : null;
  }
}
