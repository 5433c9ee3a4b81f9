package paxoslab.cli.term;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Each team's latest upload for an assignment, and the platform's table at that time. */
record TermDownload(String folder, List<Delivered> submissions, Sheet sheet) {
  /**
   * The files that students handed in at one time. Students, assignments and labs are numbered from
   * 0.
   *
   * @param group the group, or a name that the student chose; else empty
   * @param isTeam true if the submission is named after the group
   * @param isLate true if it came after the assignment's deadline
   * @param content a number that is equal for equal files, and greater for newer ones
   * @param points what the tests give it in each lab that it contains, of 1000
   * @param isRejected true if it uses a forbidden API, and so earns nothing
   */
  record Upload(
      int assignment,
      List<Integer> authors,
      String group,
      boolean isTeam,
      Instant time,
      boolean isLate,
      int content,
      SortedMap<Integer, Integer> points,
      boolean isRejected) {
    Upload withFiles(int newContent, SortedMap<Integer, Integer> newPoints, boolean rejected) {
      return new Upload(
          assignment, authors, group, isTeam, time, isLate, newContent, newPoints, rejected);
    }

    Upload named(String name) {
      return new Upload(
          assignment, authors, name, isTeam, time, isLate, content, points, isRejected);
    }
  }

  /**
   * A student as a table or a download names them.
   *
   * @param id the number within the student's section, which somebody in the other one has too
   * @param isGarbled true if the extension, or else the time, is written so that nobody can read it
   */
  record Line(
      int who,
      String name,
      String mail,
      String id,
      String group,
      @Nullable Instant time,
      @Nullable Instant extension,
      boolean isGarbled) {
    Line inGroupOf(Line partner) {
      return new Line(who, name, mail, id, partner.group, partner.time, extension, isGarbled);
    }

    Line beforeSubmitting() {
      return new Line(who, name, mail, id, group, /* time= */ null, extension, isGarbled);
    }

    Line garbled() {
      return new Line(who, name, mail, id, group, time, extension, true);
    }
  }

  /** An upload, and the members that its team has at the time of the download. */
  record Delivered(Upload upload, List<Line> members) {
    /** Files that aren't named after their team come once for each member. */
    List<Delivered> copies() {
      return upload.isTeam
          ? List.of(this)
          : members.stream().map(member -> new Delivered(upload, List.of(member))).toList();
    }
  }

  record Sheet(int assignment, Instant due, List<Line> lines) {
    boolean hasGroups() {
      return lines.stream().anyMatch(line -> !line.group().isEmpty());
    }
  }

  int assignment() {
    return sheet.assignment;
  }

  String roster() {
    return folder + ".csv";
  }

  /** The submissions without the repositories that are unchanged since an earlier assignment. */
  List<Delivered> ownSubmissions() {
    return submissions.stream()
        .filter(submission -> submission.upload.assignment == assignment())
        .toList();
  }

  List<Delivered> lateSubmissions() {
    return submissions.stream().filter(submission -> submission.upload.isLate).toList();
  }

  /** A copy with only some of the students, or with other details for them. */
  TermDownload edited(String newFolder, Predicate<Line> isKept, UnaryOperator<Line> edit) {
    List<Delivered> kept = new ArrayList<>();
    for (Delivered submission : submissions) {
      if (submission.members.stream().anyMatch(isKept)) {
        kept.add(new Delivered(submission.upload, submission.members.stream().map(edit).toList()));
      }
    }
    return new TermDownload(
        newFolder,
        kept,
        new Sheet(assignment(), sheet.due, sheet.lines.stream().filter(isKept).map(edit).toList()));
  }
}
