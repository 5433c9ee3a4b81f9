package paxoslab.cli.term;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A random {@code course.json}, which may lack its zone or deadlines at first. */
final class TermCourse {
  static final int PERCENT_PER_DAY = 10;
  private static final int DEFAULT_UNSAFE_SHARE = 70;
  private static final int SECOND_LABS_UNSAFE_SHARE = 30;
  private static final int DEFAULT_MAXIMUM = 1000;
  private static final int NO_LAST_DAY = 1000;

  /** Leaves few tests in each lab, because every command reads their settings. */
  private static final List<String> LEFT_OUT =
      List.of("A03 A04 A05 A06 A07 A08 A09 A1 B C D E F G", "L M N O S", "Q R");

  /** The number of labs, or of stages. */
  final int assignments;

  final boolean hasStages;
  final boolean hasPenalty;
  final boolean isVisible;

  /** The last late day that earns points, if the penalty leaves any. */
  final int mostDays;

  boolean hasZone;
  boolean hasDeadlines;

  /** The points of each lab. */
  int maximum = DEFAULT_MAXIMUM;

  private final TermFiles term;
  private final boolean limitsUnsafe;

  TermCourse(TermFiles term, Random random, int assignments, boolean hasStages) throws IOException {
    this.term = term;
    this.assignments = assignments;
    this.hasStages = hasStages;
    hasPenalty = random.nextInt(8) > 0;
    isVisible = random.nextInt(4) > 0;
    hasZone = random.nextInt(6) > 0;
    hasDeadlines = random.nextInt(8) > 0;
    limitsUnsafe = random.nextInt(6) > 0;
    mostDays = random.nextBoolean() ? random.nextInt(3) : NO_LAST_DAY;
    write();
  }

  @Nullable Instant due(int assignment) {
    return hasDeadlines ? term.deadline(assignment) : null;
  }

  int unsafeShare(int lab) {
    if (lab == 1) {
      return SECOND_LABS_UNSAFE_SHARE;
    }
    return limitsUnsafe ? DEFAULT_UNSAFE_SHARE : 100;
  }

  void complete() throws IOException {
    hasZone = true;
    hasDeadlines = true;
    write();
  }

  void write() throws IOException {
    List<String> entries = new ArrayList<>();
    for (int assignment = 0; assignment < assignments; assignment++) {
      String due = hasDeadlines ? ", 'due': '" + writtenDue(assignment) + "'" : "";
      entries.add("{" + (hasStages ? stage(assignment) : lab(assignment)) + due + "}");
    }
    List<String> fields = new ArrayList<>(List.of("'assignment': 'Systems'"));
    fields.add((hasStages ? "'stages': " : "'labs': ") + entries);
    fields.add("'visibility': '" + (isVisible ? "visible'" : "after_published'"));
    if (hasZone) {
      fields.add("'zone': '" + TermPlatform.ZONE + "'");
    }
    if (hasPenalty) {
      fields.add(
          "'late': {'percentPerDay': " + PERCENT_PER_DAY + ", 'mostDays': " + mostDays + "}");
    }
    if (!limitsUnsafe) {
      fields.add("'unsafe': {'share': 100}");
    }
    if (maximum != DEFAULT_MAXIMUM) {
      fields.add("'lessons': [{'id': 'A01', 'seeds': 7, 'points': " + maximum + "}]");
    }
    Files.writeString(
        term.root.resolve("course.json"),
        ("{" + String.join(", ", fields) + "}").replace('\'', '"'));
  }

  /** With a zone, a deadline has its offset or none. */
  private String writtenDue(int assignment) {
    Instant due = term.deadline(assignment);
    if (!hasZone) {
      return due.toString();
    }
    return TermPlatform.time(
        due, assignment % 2 == 0 ? "yyyy-MM-dd HH:mm" : "yyyy-MM-dd'T'HH:mmxxx");
  }

  private static String stage(int stage) {
    return "'stage': 'week%d', 'lessons': 'A0%d'".formatted(stage, stage + 1);
  }

  private static String lab(int lab) {
    return "'lab': '%s', 'weight': 1000".formatted(TermFiles.LABS.get(lab))
        + (lab < LEFT_OUT.size() ? ", 'leaveOut': '" + LEFT_OUT.get(lab) + "'" : "")
        + (lab == 1 ? ", 'unsafe': {'share': " + SECOND_LABS_UNSAFE_SHARE + "}" : "");
  }
}
