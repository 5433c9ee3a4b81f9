package paxoslab.course.download;

import java.io.IOException;
import java.io.StringReader;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import paxoslab.course.DateColumn;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;

/**
 * Reads names, groups and times from Gradescope's {@code submission_metadata.yml}. It streams the
 * parser's events because the file also holds earlier autograder results, which can be long.
 */
record GradescopeMetadata(Iterator<Event> events) {
  static final String FILE = "submission_metadata.yml";

  /**
   * Parses the file into the students of each submission.
   *
   * @throws IOException if the file is malformed; the message names the line
   */
  static Map<String, List<DownloadEntry>> parse(String text) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    Map<String, List<DownloadEntry>> submissions = new LinkedHashMap<>();
    try {
      var reader =
          new GradescopeMetadata(new Yaml(options).parse(new StringReader(text)).iterator());
      while (reader.events.hasNext()) {
        if (reader.events.next() instanceof MappingStartEvent) {
          reader.readSubmissions(submissions);
        }
      }
    } catch (MarkedYAMLException e) {
      throw new IOException(
          "%s:%d: %s".formatted(FILE, e.getProblemMark().getLine() + 1, e.getProblem()), e);
    }
    return submissions;
  }

  private void readSubmissions(Map<String, List<DownloadEntry>> studentsBySubmission) {
    for (String submission = nextKey(); submission != null; submission = nextKey()) {
      List<Map<String, String>> submitters = List.of(Map.of());
      String created = "";
      if (events.next() instanceof MappingStartEvent) {
        for (String field = nextKey(); field != null; field = nextKey()) {
          switch (field) {
            case "submitters" -> submitters = readSubmitters();
            case "created_at" -> created = nextValue();
            default -> nextValue();
          }
        }
      }
      List<DownloadEntry> students = new ArrayList<>();
      for (Map<String, String> fields : submitters) {
        String studentName = fields.getOrDefault("name", "");
        String shownName = studentName.isEmpty() ? submission : studentName;
        String email = fields.getOrDefault("email", "");
        String sid = fields.getOrDefault("sid", "");
        DownloadEntry student =
            new DownloadEntry(submission, shownName, email, "", sid, "", null, "", DateNotes.NONE);
        String cell = "%s: \"%s\" as created_at of %s".formatted(FILE, created, submission);
        students.add(
            created.isEmpty()
                ? student
                : student.withPlatformTime(parseTime(created), cell, /* lacksZone= */ false));
      }
      studentsBySubmission.put(submission, students);
    }
  }

  /** The fields of each submitter, or a single empty map if there are no submitters. */
  private List<Map<String, String>> readSubmitters() {
    List<Map<String, String>> submitters = new ArrayList<>();
    if (events.next() instanceof SequenceStartEvent) {
      while (events.next() instanceof MappingStartEvent) {
        Map<String, String> fields = new HashMap<>();
        for (String field = nextKey(); field != null; field = nextKey()) {
          fields.put(field, nextValue());
        }
        submitters.add(fields);
      }
    }
    return submitters.isEmpty() ? List.of(Map.of()) : submitters;
  }

  /** The next key of a map, without a Ruby symbol's colon; null at the end of the map. */
  private @Nullable String nextKey() {
    return events.next() instanceof ScalarEvent key ? key.getValue().replaceFirst("^:", "") : null;
  }

  /** The next value; empty if it is a list or a map, which is skipped. */
  private String nextValue() {
    Event value = events.next();
    int depth = depthChange(value);
    while (depth > 0) {
      depth += depthChange(events.next());
    }
    return value instanceof ScalarEvent text ? text.getValue() : "";
  }

  private static int depthChange(Event event) {
    if (event.is(Event.ID.MappingStart) || event.is(Event.ID.SequenceStart)) {
      return 1;
    }
    return event.is(Event.ID.MappingEnd) || event.is(Event.ID.SequenceEnd) ? -1 : 0;
  }

  /** Parses a time. In YAML, a time without an offset is UTC. */
  private static @Nullable Instant parseTime(String text) {
    return DateColumn.parseWithOffset(text)
        .or(() -> DateColumn.parseWithOffset(text + "Z"))
        .map(time -> time.toInstant().truncatedTo(ChronoUnit.SECONDS))
        .orElse(null);
  }
}
