package paxoslab.course.download;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat.Part;
import paxoslab.intake.DecodedText;

/**
 * Extracts the students from a Blackboard download. Its files are named {@code
 * ASSIGNMENT_LOGIN_attempt_…}, and both parts may contain underscores, as in {@code
 * Paxos_Lab_j_doe}. The accompanying text file gives the login: {@code Name: Jane Doe (j_doe)}.
 *
 * @param students keyed by the part of the file name before {@code _attempt_}
 */
record BlackboardNames(Map<String, Student> students) {
  private static final Pattern PERSON = Pattern.compile("(?m)^[^:\\n]*:(.*)\\(([^()\\s]+)\\)\\s*$");

  private static final int MAX_BYTES = 4_000;

  static BlackboardNames in(Download download) throws IOException {
    Map<String, Student> students = new LinkedHashMap<>();
    Map<String, String> open = new LinkedHashMap<>();
    String assignment = "";
    for (String name : download.names()) {
      Part part = DownloadFormat.BLACKBOARD.read(name).orElse(null);
      if (part == null) {
        continue;
      }
      String whole = part.student().name();
      open.put(whole, whole);
      if (part.fileName() == null && !download.isDirectory(name)) {
        Matcher person =
            PERSON.matcher(DecodedText.of(download.file(name).bytes(MAX_BYTES)).text());
        if (person.find() && whole.endsWith("_" + person.group(2))) {
          String login = person.group(2);
          students.put(
              whole, DownloadFormat.student(login, person.group(1).strip(), "", login, ""));
          assignment = whole.substring(0, whole.length() - login.length());
        }
      }
    }
    open.keySet().removeAll(students.keySet());
    for (String whole : open.keySet()) {
      String common = assignment.isEmpty() ? common(open.keySet()) : assignment;
      String login = whole.startsWith(common) ? whole.substring(common.length()) : whole;
      students.put(whole, DownloadFormat.student(login, login, "", login, ""));
    }
    return new BlackboardNames(students);
  }

  /** The names' longest common prefix that ends in an underscore and is shorter than each name. */
  private static String common(Iterable<String> names) {
    String common = names.iterator().next();
    for (String name : names) {
      while (!name.startsWith(common) || name.equals(common)) {
        common = common.substring(0, common.lastIndexOf('_', common.length() - 2) + 1);
      }
    }
    return common;
  }

  Part named(Part part) {
    Student student = students.getOrDefault(part.student().name(), part.student());
    return new Part(student, part.attempt(), part.fileName(), part.isFile());
  }
}
