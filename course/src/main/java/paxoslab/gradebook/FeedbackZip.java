package paxoslab.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import paxoslab.bundle.ZipFile;
import paxoslab.course.RosterRow;
import paxoslab.course.Student;
import paxoslab.course.people.GroupIndex;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.Worksheet;
import paxoslab.course.scores.Grade;

/** Collects feedback pages under the file names by which Moodle or Canvas finds their readers. */
public final class FeedbackZip {
  private final SortedMap<String, byte[]> pages = new TreeMap<>();

  FeedbackZip() {}

  /** Adds a page for a participant or a group. Moodle reads only the id. */
  void addForMoodle(String name, String id, String file, byte[] page) {
    pages.put(moodlePrefix(name, id) + file, page);
  }

  private static String moodlePrefix(String name, String id) {
    // Moodle skips a file that starts with a dot or a tilde.
    return ExportFiles.safeFileName(name).replaceFirst("^[.~ ]+", "")
        + "_"
        + id
        + "_assignfeedback_file_";
  }

  void addForMoodleGroups(
      MoodleGroups groups, List<Grade> grades, StudentPage renderer, String file)
      throws IOException {
    for (MoodleGroups.Group group : groups.groups()) {
      List<Grade> members =
          grades.stream()
              .filter(grade -> group.members().contains(grade.student().person()))
              .toList();
      if (members.size() == group.members().size() && canShareAPage(members)) {
        addForMoodle(
            group.name(), group.id(), file, renderer.renderForGroup(members).getBytes(UTF_8));
      }
    }
  }

  /** Canvas finds a student by a file that they submitted, and gives the page to their group. */
  void addForCanvas(List<Grade> grades, StudentPage renderer) throws IOException {
    Map<String, List<Grade>> byPrefix =
        grades.stream().collect(Collectors.groupingBy(grade -> grade.student().replyTo()));
    for (List<Grade> members : byPrefix.values()) {
      Student first = members.get(0).student();
      if (!first.replyTo().isEmpty() && canShareAPage(members)) {
        boolean isGroup = members.size() > 1 || first.isCanvasGroupMember();
        String page = isGroup ? renderer.renderForGroup(members) : renderer.render(members);
        pages.put(first.replyTo() + "_feedback.html", page.getBytes(UTF_8));
      }
    }
  }

  private static boolean canShareAPage(List<Grade> members) {
    return members.stream()
        .allMatch(member -> member.isFinal() && member.name().equals(members.get(0).name()));
  }

  /** Writes the zip. Without pages it removes the last one, which could reach the wrong people. */
  Optional<Path> write(ExportFiles files, String name) throws IOException {
    if (pages.isEmpty()) {
      files.removeFile(name);
      return Optional.empty();
    }
    return Optional.of(files.writeFile(name, ZipFile.pack(pages, Set.of())));
  }

  /** The students in a filled Moodle worksheet who get no page from a zip, which may be missing. */
  public static List<RosterRow> studentsWithoutPage(Worksheet filled, Path zip) throws IOException {
    List<RosterRow> students = new ArrayList<>(filled.people());
    if (Files.isRegularFile(zip)) {
      GroupIndex<RosterEntry> rows =
          new GroupIndex<>(filled.peopleWithGroups(), RosterEntry::groups);
      try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
        List<String> files = new ArrayList<>();
        for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
          files.add(entry.getName());
        }
        students.removeIf(
            student -> {
              String prefix = moodlePrefix(student.name(), student.id());
              return files.stream().anyMatch(file -> file.startsWith(prefix));
            });
        for (String file : files) {
          rows.find(file.split("_", 2)[0]).forEach(row -> students.remove(row.student()));
        }
      }
    }
    return students;
  }
}
