package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the processors to which a grading worker can be pinned. Java has no API for that. */
final class Processors {
  private static final String ALLOWED = "Cpus_allowed_list:";
  private static final Pattern RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?");

  private Processors() {}

  /** The numbers of the processors that this process may use; empty except on Linux. */
  static List<Integer> allowed() throws IOException {
    Path status = Path.of("/proc/self/status");
    if (Files.isReadable(status)) {
      for (String line : Files.readAllLines(status)) {
        if (line.startsWith(ALLOWED)) {
          return numbers(line);
        }
      }
    }
    return List.of();
  }

  /** All numbers of a list such as {@code 0-3,8}. */
  static List<Integer> numbers(String list) {
    List<Integer> numbers = new ArrayList<>();
    Matcher range = RANGE.matcher(list);
    while (range.find()) {
      int first = Integer.parseInt(range.group(1));
      int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
      for (int number = first; number <= last; number++) {
        numbers.add(number);
      }
    }
    return numbers;
  }
}
