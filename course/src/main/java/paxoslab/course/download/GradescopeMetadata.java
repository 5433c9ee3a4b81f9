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
import paxoslab.course.Student;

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
  static Map<String, List<Student>> of(String text) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    Map<String, List<Student>> submissions = new LinkedHashMap<>();
    try {
      var read = new GradescopeMetadata(new Yaml(options).parse(new StringReader(text)).iterator());
      while (read.events.hasNext()) {
        if (read.events.next() instanceof MappingStartEvent) {
          read.submissions(submissions);
        }
      }
    } catch (MarkedYAMLException e) {
      throw new IOException(
          "%s:%d: %s".formatted(FILE, e.getProblemMark().getLine() + 1, e.getProblem()), e);
    }
    return submissions;
  }

  private void submissions(Map<String, List<Student>> found) {
    for (String name = key(); name != null; name = key()) {
      List<Map<String, String>> people = List.of(Map.of());
      String created = "";
      if (events.next() instanceof MappingStartEvent) {
        for (String field = key(); field != null; field = key()) {
          switch (field) {
            case "submitters" -> people = people();
            case "created_at" -> created = text();
            default -> text();
          }
        }
      }
      List<Student> students = new ArrayList<>();
      for (Map<String, String> is : people) {
        String own = is.getOrDefault("name", "");
        String known = own.isEmpty() ? name : own;
        String email = is.getOrDefault("email", "");
        String sid = is.getOrDefault("sid", "");
        Student student = new Student(name, known, email, "", sid, "", "", null, null, null, "");
        String cell = "%s: \"%s\" as created_at of %s".formatted(FILE, created, name);
        students.add(created.isEmpty() ? student : student.deliveredAt(time(created), cell));
      }
      found.put(name, students);
    }
  }

  /** The fields of each submitter, or a single empty map if there are no submitters. */
  private List<Map<String, String>> people() {
    List<Map<String, String>> people = new ArrayList<>();
    if (events.next() instanceof SequenceStartEvent) {
      while (events.next() instanceof MappingStartEvent) {
        Map<String, String> is = new HashMap<>();
        for (String field = key(); field != null; field = key()) {
          is.put(field, text());
        }
        people.add(is);
      }
    }
    return people.isEmpty() ? List.of(Map.of()) : people;
  }

  /** The next key of a map, without a Ruby symbol's colon; null at the end of the map. */
  private @Nullable String key() {
    return events.next() instanceof ScalarEvent key ? key.getValue().replaceFirst("^:", "") : null;
  }

  /** The next value; empty if it is a list or a map, which is skipped. */
  private String text() {
    Event value = events.next();
    int depth = depth(value);
    while (depth > 0) {
      depth += depth(events.next());
    }
    return value instanceof ScalarEvent text ? text.getValue() : "";
  }

  private static int depth(Event event) {
    if (event.is(Event.ID.MappingStart) || event.is(Event.ID.SequenceStart)) {
      return 1;
    }
    return event.is(Event.ID.MappingEnd) || event.is(Event.ID.SequenceEnd) ? -1 : 0;
  }

  /** Parses a time. In YAML, a time without an offset is UTC. */
  private static @Nullable Instant time(String text) {
    return DateColumn.withOffset(text)
        .or(() -> DateColumn.withOffset(text + "Z"))
        .map(time -> time.toInstant().truncatedTo(ChronoUnit.SECONDS))
        .orElse(null);
  }
}
