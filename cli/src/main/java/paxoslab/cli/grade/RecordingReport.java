package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.course.versions.RecordingNotice;

/** Reports the authors that a command corrected, and the authors and dates that it kept. */
final class RecordingReport {
  private RecordingReport() {}

  static void print(PrintWriter out, List<RecordingNotice> notices) {
    Map<RecordingNotice.Kind, List<RecordingNotice>> byKind =
        notices.stream()
            .collect(
                Collectors.groupingBy(RecordingNotice::kind, TreeMap::new, Collectors.toList()));
    byKind.forEach(
        (kind, ofKind) -> {
          out.println(heading(kind));
          for (RecordingNotice notice : ofKind) {
            String lab = notice.lab().isEmpty() ? "" : notice.lab() + ", ";
            out.println(
                "  " + PrintableNames.sanitize(lab + notice.subject() + ": " + notice.detail()));
          }
        });
  }

  private static String heading(RecordingNotice.Kind kind) {
    return switch (kind) {
      case WORKSHEET_IGNORED ->
          "This worksheet is for another Moodle assignment; check it, and --lab:";
      case AUTHORS_CORRECTED -> "The roster corrects the authors of these submissions:";
      case AUTHORS_KEPT ->
          "These authors stay; to change them, give your own table alone with --lab:";

      case TIME_KEPT -> "These times stay; to change one, give your own table alone with --lab:";

      case DEADLINE_KEPT ->
          "These deadlines stay; to change one, give your own table alone with --lab:";
    };
  }
}
