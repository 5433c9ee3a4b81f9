package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.List;
import paxoslab.course.versions.RecordingNotice;

/** Reports the authors that a command corrected, and the authors and dates that it kept. */
final class RecordingReport {
  private RecordingReport() {}

  static void print(PrintWriter out, List<RecordingNotice> notices) {
    for (RecordingNotice.Kind kind : RecordingNotice.Kind.values()) {
      List<RecordingNotice> ofKind = notices.stream().filter(each -> each.kind() == kind).toList();
      if (!ofKind.isEmpty()) {
        out.println(heading(kind));
      }
      for (RecordingNotice notice : ofKind) {
        String subject = (notice.lab().isEmpty() ? "" : notice.lab() + ", ") + notice.subject();
        out.println("  " + PrintableNames.sanitize(subject + ": " + notice.detail()));
      }
    }
  }

  private static String heading(RecordingNotice.Kind kind) {
    return switch (kind) {
      case TABLE_REPEATED ->
          "This table was given before, so it changes nothing; under a new name it would:";
      case AUTHORS_CORRECTED -> "The roster corrects the authors of these submissions:";
      case AUTHORS_KEPT ->
          "These authors stay; to change them, give a table with a new name alone, with --lab:";

      case TIME_KEPT ->
          "These times stay; to change one, give a table with a new name alone, with --lab:";

      case DEADLINE_KEPT ->
          "These deadlines stay; to change one, give a table with a new name alone, with --lab:";
    };
  }
}
