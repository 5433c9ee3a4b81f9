package paxoslab.course.download;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.course.DownloadEntry;
import paxoslab.course.download.DownloadFormat.ParsedEntry;
import paxoslab.util.TextDecoder;

/**
 * Extracts the students from a Blackboard download. Its files are named {@code
 * ASSIGNMENT_LOGIN_attempt_…}, and both parts may contain underscores, as in {@code
 * Paxos_Lab_j_doe}. The accompanying text file gives the login: {@code Name: Jane Doe (j_doe)}.
 *
 * @param students keyed by the part of the file name before {@code _attempt_}
 */
record BlackboardNames(Map<String, DownloadEntry> students) {
  private static final Pattern PERSON = Pattern.compile("(?m)^[^:\\n]*:(.*)\\(([^()\\s]+)\\)\\s*$");

  private static final int MAX_BYTES = 4_000;

  static BlackboardNames read(Download download) throws IOException {
    Map<String, DownloadEntry> students = new LinkedHashMap<>();
    Set<String> unresolved = new LinkedHashSet<>();
    String assignment = "";
    for (String name : download.names()) {
      ParsedEntry part = DownloadFormat.BLACKBOARD.parse(name).orElse(null);
      if (part == null) {
        continue;
      }
      String assignmentAndLogin = part.student().name();
      unresolved.add(assignmentAndLogin);
      if (part.fileName() == null && !download.isDirectory(name)) {
        Matcher person = PERSON.matcher(TextDecoder.decode(download.file(name).bytes(MAX_BYTES)));
        if (person.find() && assignmentAndLogin.endsWith("_" + person.group(2))) {
          String login = person.group(2);
          students.put(
              assignmentAndLogin,
              DownloadFormat.student(login, person.group(1).strip(), "", login, ""));
          assignment =
              assignmentAndLogin.substring(0, assignmentAndLogin.length() - login.length());
        }
      }
    }
    // Without a text file, the login is what remains after the assignment's name.
    unresolved.removeAll(students.keySet());
    for (String assignmentAndLogin : unresolved) {
      String prefix = assignment.isEmpty() ? commonPrefix(unresolved) : assignment;
      String login =
          assignmentAndLogin.startsWith(prefix)
              ? assignmentAndLogin.substring(prefix.length())
              : assignmentAndLogin;
      students.put(assignmentAndLogin, DownloadFormat.student(login, login, "", login, ""));
    }
    return new BlackboardNames(students);
  }

  /** The names' longest common prefix that ends in an underscore and is shorter than each name. */
  private static String commonPrefix(Iterable<String> names) {
    String prefix = names.iterator().next();
    for (String name : names) {
      while (!name.startsWith(prefix) || name.equals(prefix)) {
        prefix = prefix.substring(0, prefix.lastIndexOf('_', prefix.length() - 2) + 1);
      }
    }
    return prefix;
  }

  /**
   * Replaces the {@code ASSIGNMENT_LOGIN} that stands in for an entry's student with the actual
   * student.
   */
  ParsedEntry resolveStudent(ParsedEntry part) {
    DownloadEntry student = students.getOrDefault(part.student().name(), part.student());
    return new ParsedEntry(student, part.attemptTime(), part.fileName(), part.isUpload());
  }
}
