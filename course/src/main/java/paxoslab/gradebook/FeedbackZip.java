package paxoslab.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import paxoslab.bundle.ZipFile;
import paxoslab.course.Student;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.Worksheet;
import paxoslab.course.scores.Grade;

/** Collects feedback pages under the file names by which Moodle or Canvas finds their readers. */
public final class FeedbackZip {
  private static final Pattern CANVAS_PREFIX = Pattern.compile("(.*)(_\\d+_\\d+)");

  private final SortedMap<String, byte[]> pages = new TreeMap<>();

  /** True if a page waits for its grade. The zip is then written even if it is empty. */
  private boolean lacksPage;

  FeedbackZip() {}

  /** Adds a page for a participant or a group. Moodle reads only the id. */
  void addForMoodle(String name, String id, byte[] page) {
    pages.put(moodlePrefix(name, id) + "feedback.html", page);
  }

  private static String moodlePrefix(String name, String id) {
    return moodleName(name) + "_" + id + "_assignfeedback_file_";
  }

  private static String moodleName(String name) {
    // Moodle skips a file that starts with a dot or a tilde.
    return ExportFiles.safeFileName(name).replaceFirst("^[.~ ]+", "");
  }

  void addForMoodleGroups(MoodleGroups groups, List<Grade> grades, StudentPage renderer)
      throws IOException {
    for (MoodleGroups.Group group : groups.groups()) {
      List<Grade> members =
          grades.stream()
              .filter(grade -> group.members().contains(grade.student().person()))
              .toList();
      if (members.size() == group.members().size() && canShareAPage(members)) {
        addForMoodle(group.name(), group.id(), renderer.renderForGroup(members).getBytes(UTF_8));
      }
    }
  }

  /**
   * Canvas finds a student by a file that they submitted, and gives the page to their group, even
   * if it grades the members individually. Their files then have different names, but one number.
   */
  void addForCanvas(List<Grade> grades, Predicate<Student> isShared, StudentPage renderer)
      throws IOException {
    Map<String, List<Grade>> byAttachment =
        grades.stream().collect(Collectors.groupingBy(grade -> grade.student().canvasAttachment()));
    for (List<Grade> members : byAttachment.values()) {
      Student first = members.getFirst().student();
      lacksPage |= !first.replyTo().isEmpty() && !canShareAPage(members);
      if (!first.replyTo().isEmpty() && canShareAPage(members)) {
        boolean isGroup = members.size() > 1 || isShared.test(first);
        String page = isGroup ? renderer.renderForGroup(members) : renderer.render(members);
        pages.put(canvasPrefix(first) + "_feedback.html", page.getBytes(UTF_8));
      }
    }
  }

  /**
   * Canvas takes a name's first two numbers for the user and the attachment. It skips a group's
   * name only if that has no spaces or punctuation, so the name must not look like either, or like
   * "anon".
   */
  private static String canvasPrefix(Student student) {
    Matcher prefix = CANVAS_PREFIX.matcher(student.replyTo());
    if (student.isAnonymous() || !prefix.matches()) {
      return student.replyTo();
    }
    String name = prefix.group(1).replace("_", "");
    return (name.matches("\\d*|anon") ? "group" : "") + name + prefix.group(2);
  }

  private static boolean canShareAPage(List<Grade> members) {
    return members.stream().allMatch(Grade::isFinal)
        && members.stream().map(Grade::resultKey).distinct().count() == 1;
  }

  /** Writes the zip. Without pages it removes the last one, which could reach the wrong people. */
  Optional<Path> write(ExportFiles files, String name) throws IOException {
    if (pages.isEmpty() && !lacksPage) {
      files.removeFile(name);
      return Optional.empty();
    }
    return Optional.of(files.writeFile(name, ZipFile.pack(pages)));
  }

  /**
   * The students in a filled Moodle worksheet who get no page from a zip, which may be missing.
   *
   * @param sheet the worksheet as exported, because the filled one escapes names that look like
   *     formulas
   */
  public static List<Student> studentsWithoutPage(Worksheet sheet, Worksheet filled, Path zip)
      throws IOException {
    Set<String> prefixes = new HashSet<>();
    Set<String> names = new HashSet<>();
    if (Files.isRegularFile(zip)) {
      try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
        for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
          String[] parts = entry.getName().split("_", 3);
          names.add(parts[0]);
          prefixes.add(moodlePrefix(parts[0], parts[1]));
        }
      }
    }
    Set<String> gradedIds = filled.people().stream().map(Student::id).collect(Collectors.toSet());
    List<Student> students = new ArrayList<>();
    for (RosterEntry row : sheet.peopleWithGroups()) {
      Student student = row.student();
      boolean hasPage =
          prefixes.contains(moodlePrefix(student.name(), student.id()))
              || row.groups().stream()
                  .anyMatch(group -> !group.isEmpty() && names.contains(moodleName(group)));
      if (gradedIds.contains(student.id()) && !hasPage) {
        students.add(student);
      }
    }
    return students;
  }
}
