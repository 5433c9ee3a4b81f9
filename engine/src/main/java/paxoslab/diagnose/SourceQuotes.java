package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.util.LineWrap;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Quotes the lines that a violation's evidence comes from, each with what happened there.
 *
 * <pre>
 * 35 | return new PrepareReply(true, n, na, va);   ← promised 4, event 30
 * </pre>
 */
final class SourceQuotes {
  private static final int MAX_LINES = 3;
  private static final int MAX_ACTION_LENGTH = 52;
  private static final int MAX_CODE_LENGTH = 3 * Block.WIDTH;
  private static final String EMPTY_GUTTER = StoryTable.INDENT + "     | ";
  private static final String ARROW = "  ← ";

  private final Finding finding;
  private final EventText eventText;
  private final Function<Location, String> code;

  /** The reason for each line, the most important line first. */
  private final Map<Place, String> labels = new LinkedHashMap<>();

  /**
   * Takes the text of a location from {@code code}, which returns "" if it is unknown or hidden.
   */
  SourceQuotes(Finding finding, EventText eventText, Function<Location, String> code) {
    this.finding = finding;
    this.eventText = eventText;
    this.code = code;
    // Without a line, either the reader may see none, or the evidence says nothing about the code.
    Place reported = Place.of(finding.line()).orElse(null);
    if (reported != null) {
      labelReportedLine();
      labelEvidence(reported);
    }
  }

  private void labelReportedLine() {
    finding.origin().notes().forEach(note -> label(note.line(), note.text()));
    if (finding.origin().proved()) {
      label(finding.line(), "the violation depends on this line");
    }
    for (Finding.Step step : finding.steps()) {
      if (!step.blamed() && step.line() != null) {
        label(step.line(), describe(step));
      }
    }
    if (LineLabel.isTaskViolation(finding)) {
      label(finding.line(), "the simulator stopped the run here");
    }
  }

  private void labelEvidence(Place reported) {
    List<Integer> ids = new ArrayList<>(finding.evidence());
    ids.sort(
        Comparator.comparing((Integer id) -> finding.marks().contains(id))
            .thenComparing(id -> id)
            .reversed());
    if (finding.origin().proved()) {
      ids.remove(Integer.valueOf(finding.at())); // The cause says more than the line of its effect.
    }
    for (int id : ids) {
      TraceEvent event = eventText.index.event(id).orElse(null);
      if (event == null || event.at() == null) {
        continue;
      }
      // In a stall, and at other nodes, most events only show how correct code reacted.
      boolean isOwnAction =
          event.peer() == finding.peer()
              && finding.facts().tasks().isEmpty()
              && labels.size() < MAX_LINES - 1;
      if (isOwnAction || reported.equals(event.at())) {
        label(event.at(), describe(event));
      }
    }
    finding.blamed().ifPresent(step -> label(finding.line(), describe(step)));
    eventText
        .index
        .eventsBefore(finding.at() + 1, TraceEvent.class)
        .filter(event -> event.peer() == finding.peer() && reported.equals(event.at()))
        .reduce((_, later) -> later)
        .ifPresent(event -> label(event.at(), describe(event)));
  }

  private void label(@Nullable Location line, String reason) {
    Place.of(line)
        .filter(place -> !code.apply(place).isEmpty())
        .ifPresent(place -> labels.putIfAbsent(place, reason));
  }

  private boolean isReported(Place place) {
    return Place.of(finding.line()).filter(reported -> reported.equals(place)).isPresent();
  }

  private static String describe(Finding.Step step) {
    return atEvent(step.label().isEmpty() ? step.text() : step.label(), step.event());
  }

  private String describe(TraceEvent event) {
    String action;
    if (event instanceof TraceEvent.Reply reply) {
      String outcome = Step.label(reply, eventText);
      action = Step.isBareValue(outcome) ? "replied " + outcome : outcome;
    } else if (event instanceof TraceEvent.Send send) {
      action = "sent " + Step.label(send, eventText);
    } else if (event instanceof TraceEvent.Call call) {
      action = "called " + eventText.call(call);
    } else if (event instanceof TraceEvent.Result result) {
      action = "returned " + eventText.answer(result);
    } else {
      return atEvent(eventText.sentence(event), event.id());
    }
    String node = event.peer() == finding.peer() ? "" : eventText.index.name(event.peer()) + ": ";
    return atEvent(node + action, event.id());
  }

  private static String atEvent(String action, int event) {
    return Brief.fitWords(Brief.oneLine(action), MAX_ACTION_LENGTH) + ", event " + event;
  }

  /** Formats the most important lines. Those in the reported line's file come first, without it. */
  String text() {
    String reportedFile = Place.of(finding.line()).map(Place::file).orElse("");
    List<Place> places =
        labels.keySet().stream()
            .sorted(Comparator.comparing(place -> !isReported(place)))
            .limit(MAX_LINES)
            .sorted(
                Comparator.comparing((Place place) -> !place.file().equals(reportedFile))
                    .thenComparing(Place::file)
                    .thenComparing(Place::line))
            .toList();
    StringBuilder text = new StringBuilder();
    for (Place place : places) {
      String gutter =
          "%s%4s | "
              .formatted(
                  StoryTable.INDENT, place.file().equals(reportedFile) ? place.line() : place);
      // The bug may be at the end of a long line, so it is wrapped rather than cut.
      String line = Brief.fit(Brief.oneLine(code.apply(place)), MAX_CODE_LENGTH);
      String quote = wrap(gutter, line);
      String label = Objects.requireNonNull(labels.get(place));
      if ((quote + ARROW + label).length() <= Block.WIDTH) {
        text.append(quote).append(ARROW).append(label);
      } else {
        text.append(quote).append('\n').append(wrap(EMPTY_GUTTER + "^ ", label));
      }
      text.append('\n');
    }
    return text.toString();
  }

  /** Puts a text behind a gutter, and indents its further rows. */
  private static String wrap(String gutter, String text) {
    return LineWrap.behind(gutter, EMPTY_GUTTER + "  ", text, Block.WIDTH);
  }
}
