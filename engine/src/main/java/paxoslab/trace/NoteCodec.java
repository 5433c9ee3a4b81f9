package paxoslab.trace;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent.Caption;
import paxoslab.trace.TraceEvent.Clog;
import paxoslab.trace.TraceEvent.NodeNote;
import paxoslab.trace.TraceEvent.Note;
import paxoslab.trace.TraceEvent.Pause;
import paxoslab.trace.TraceEvent.Resume;
import paxoslab.trace.TraceEvent.Scripted;
import paxoslab.trace.TraceEvent.SlowSync;

/**
 * Converts between a {@link Note} and its text in a trace file. The format has one kind for all
 * notes, and tells them apart by these texts, which therefore never change. Readers see {@link
 * Note#shown} instead.
 */
final class NoteCodec {
  private static final String SCRIPTED = "The lesson plays ";
  private static final String PAUSED = "is paused";
  private static final String RESUMES = "resumes";
  private static final String SLOW_DISK = "has a slow disk";
  private static final Pattern CLOG =
      Pattern.compile("the link from p(\\d{1,9}) to p(\\d{1,9}) is (clogged|open again)");
  private static final Pattern LENGTH = Pattern.compile(" (\\d{1,9}(?:\\.\\d{1,3})?) (ms|s)$");

  private NoteCodec() {}

  static String text(Note note) {
    return switch (note) {
      case Caption caption -> caption.text();
      case Scripted scripted -> SCRIPTED + String.join(", ", scripted.servers());
      case Clog clog ->
          "the link from p%s to p%s is %s"
              .formatted(clog.from(), clog.to(), clog.clogged() ? "clogged" : "open again");
      case Pause pause -> PAUSED + lengthAfter(" for ", pause.length());
      case Resume _ -> RESUMES;
      case SlowSync sync -> SLOW_DISK + lengthAfter(": its sync takes ", sync.length());
      case NodeNote other -> other.text();
    };
  }

  private static String lengthAfter(String words, @Nullable Duration length) {
    return length == null ? "" : words + VirtualTime.format(length);
  }

  /** Decodes a note that names no node in its {@code peer} field. */
  static Note aboutRun(int id, long time, String text) {
    if (text.startsWith(SCRIPTED)) {
      return new Scripted(id, time, List.of(text.substring(SCRIPTED.length()).split(", ")));
    }
    Matcher clog = CLOG.matcher(text);
    if (clog.matches()) {
      int from = Integer.parseInt(clog.group(1));
      int to = Integer.parseInt(clog.group(2));
      return new Clog(id, time, from, to, clog.group(3).equals("clogged"));
    }
    return new Caption(id, time, text);
  }

  static Note aboutNode(int id, long time, int node, String text, boolean affectsTiming) {
    if (text.startsWith(PAUSED)) {
      return new Pause(id, time, node, lengthIn(text));
    } else if (text.equals(RESUMES)) {
      return new Resume(id, time, node);
    } else if (text.startsWith(SLOW_DISK)) {
      return new SlowSync(id, time, node, lengthIn(text));
    }
    return new NodeNote(id, time, node, text, affectsTiming);
  }

  private static @Nullable Duration lengthIn(String text) {
    Matcher length = LENGTH.matcher(text);
    if (!length.find()) {
      return null;
    }
    int digitsToMicros = length.group(2).equals("ms") ? 3 : 6;
    long micros = new BigDecimal(length.group(1)).movePointRight(digitsToMicros).longValueExact();
    return Duration.of(micros, ChronoUnit.MICROS);
  }
}
