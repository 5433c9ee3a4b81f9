package paxoslab.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.csv.CSVRecord;
import paxoslab.cli.TermWorld.Line;
import paxoslab.cli.TermWorld.Sheet;
import paxoslab.cli.common.TermGrading;
import paxoslab.cli.common.TermGrading.Row;

/**
 * Compares what a command has written with what is true in a random term.
 *
 * @param isAsking true while questions may be open: then these students have no grades
 */
record TermCheck(TermWorld world, TermGrading grading, TermPlatform platform, boolean isAsking) {
  private static final Pattern HEADLINE = Pattern.compile("<h1>(.*) of \\d+ points");

  /** The invariants that are broken. */
  List<String> wrong() throws IOException {
    List<String> wrong = new ArrayList<>();
    List<Row> rows = grading.rows();
    checkTable(rows, wrong);
    if (!isAsking) {
      checkPages(rows, wrong);
    }
    for (Map.Entry<Integer, Sheet> sheet : grading.sheets.entrySet()) {
      checkUpload(sheet.getKey(), sheet.getValue(), wrong);
    }
    return wrong;
  }

  /**
   * After a command with garbled dates: these people have no points, and the others have theirs.
   */
  List<String> wrongWhileOpen(int lab, Set<Integer> garbled) throws IOException {
    List<String> wrong = new ArrayList<>();
    String name = grading.labs.get(lab);
    List<Row> rows = grading.rows();
    Sheet sheet = grading.sheets.get(lab);
    Map<String, String> uploaded = sheet == null ? Map.of() : uploaded(upload(lab));
    for (int who = 0; who < world.people(); who++) {
      int person = who;
      List<Row> personRows = rows.stream().filter(row -> isOf(person, row)).toList();
      Integer points = garbled.contains(who) ? null : world.expected(who).get(name);
      if (!world.mayBeAsked(who)
          && personRows.stream().anyMatch(row -> !Objects.equals(row.points().get(name), points))) {
        wrong.add(
            "%s should have %s in %s: %s"
                .formatted(world.names.get(who), points, name, personRows));
      } else if (garbled.contains(who) && uploaded.containsKey(platform.id(lab, who))) {
        wrong.add("the upload has a grade for " + world.names.get(who));
      }
    }
    if (!grading.said().contains("Nivose")) {
      wrong.add("the date that can't be read isn't named");
    }
    return wrong;
  }

  private static int sum(Map<String, Integer> points) {
    return points.values().stream().mapToInt(labPoints -> labPoints).sum();
  }

  /** Checks that each person has one row, with their points and their total. */
  private void checkTable(List<Row> rows, List<String> wrong) {
    List<Row> left = new ArrayList<>(rows);
    for (int who = 0; who < world.people(); who++) {
      int person = who;
      Map<String, Integer> expected = world.expected(who);
      List<Row> personRows = left.stream().filter(row -> isOf(person, row)).toList();
      boolean isOpen = personRows.stream().anyMatch(row -> row.total().equals("open"));
      String total = String.valueOf(sum(expected));
      List<Row> right =
          personRows.stream()
              .filter(row -> row.points().equals(expected) && row.total().equals(total))
              .toList();
      if (isOpen && !(isAsking && world.mayBeAsked(who))) {
        wrong.add("no total: " + personRows);
      } else if (!right.isEmpty()) {
        left.remove(right.get(0));
      } else if (!isOpen && !expected.isEmpty()) {
        wrong.add(
            "%s should have a row with %s: %s"
                .formatted(world.names.get(who), expected, personRows));
      }
    }
    left.stream()
        .filter(row -> !Set.of("open", "").contains(row.total()))
        .forEach(row -> wrong.add("nobody's points: " + row));
  }

  /** Blackboard's table has the surname first. */
  private boolean isOf(int who, Row row) {
    Set<String> words = Set.of(row.name().split(",? "));
    return world.names.get(who).stream().anyMatch(name -> Set.of(name.split(" ")).equals(words))
        && (row.mail().isEmpty() || world.mails.get(who).contains(row.mail()));
  }

  /** Each row has a folder whose pages begin with its points; a team's page has all members'. */
  private void checkPages(List<Row> rows, List<String> wrong) throws IOException {
    List<Path> folders;
    try (Stream<Path> all = Files.list(grading.file("html/students"))) {
      folders = all.toList();
    }
    for (Row row : rows.stream().filter(candidate -> !candidate.points().isEmpty()).toList()) {
      boolean isFound = false;
      for (Path folder : folders) {
        boolean agrees =
            folder.getFileName().toString().startsWith(row.name())
                && shows(Files.readString(folder.resolve("total.html")), row.total());
        for (Map.Entry<String, Integer> lab : row.points().entrySet()) {
          Path page = folder.resolve(lab.getKey() + ".html");
          agrees =
              agrees
                  && Files.exists(page)
                  && shows(Files.readString(page), lab.getValue().toString());
        }
        isFound |= agrees;
      }
      if (!isFound) {
        wrong.add("no pages agree with " + row);
      }
    }
  }

  private static boolean shows(String page, String points) {
    Matcher headline = HEADLINE.matcher(page);
    return headline.find() && List.of(headline.group(1).split("\\D+")).contains(points);
  }

  /** A lab's table has its points as a share of 3000, and a page with them for Moodle. */
  private void checkUpload(int lab, Sheet sheet, List<String> wrong) throws IOException {
    boolean isTotal = lab == TermWorld.TOTAL;
    boolean isMoodle = platform == TermPlatform.MOODLE;
    String file = upload(lab);
    Map<String, String> grades = uploaded(file);
    Map<String, String> pages = isMoodle ? pages(grading.file(file + "-feedback.zip")) : Map.of();
    for (Line line : sheet.lines()) {
      Map<String, Integer> all = world.expected(line.who());
      int points = isTotal ? sum(all) : all.getOrDefault(grading.labs.get(lab), 0);
      int scaled = isTotal ? points : 3 * points;
      String expected = points == 0 ? "" : String.valueOf(scaled);
      String id = platform.id(sheet.lab(), line.who());
      String grade = grades.getOrDefault(id, "");
      if (!grade.equals(expected)
          && !(grade.isEmpty() && isAsking && world.mayBeAsked(line.who()))) {
        wrong.add("%s has '%s' for %s, and not '%s'".formatted(file, grade, line, expected));
      } else if (isMoodle
          && !grade.isEmpty()
          && !shows(pages.getOrDefault(id, ""), String.valueOf(points))) {
        wrong.add("%s has no page with %d points for %s".formatted(file, points, line));
      }
    }
  }

  private String upload(int lab) {
    return (lab == TermWorld.TOTAL ? "" : "labs/" + grading.labs.get(lab) + "/")
        + (platform == TermPlatform.MOODLE ? "moodle" : "canvas");
  }

  /** The grades in a filled table, by the platform's numbers. */
  private Map<String, String> uploaded(String file) throws IOException {
    boolean isMoodle = platform == TermPlatform.MOODLE;
    Map<String, String> grades = new HashMap<>();
    if (Files.exists(grading.file(file + ".csv"))) {
      for (CSVRecord row : grading.table(file + ".csv")) {
        grades.put(
            row.get(isMoodle ? 0 : 1).replaceFirst("\\D+", ""),
            row.get(isMoodle ? row.size() - 6 : 5));
      }
    }
    return grades;
  }

  /** The page with the grade that Moodle gives to each number. */
  private static Map<String, String> pages(Path file) throws IOException {
    Map<String, String> pages = new HashMap<>();
    if (Files.exists(file)) {
      try (ZipFile zip = new ZipFile(file.toFile())) {
        for (ZipEntry entry : Collections.list(zip.entries())) {
          if (entry.getName().matches(".*_(feedback|total)\\.html")) {
            byte[] page = zip.getInputStream(entry).readAllBytes();
            pages.put(entry.getName().split("_", -1)[1], new String(page, StandardCharsets.UTF_8));
          }
        }
      }
    }
    return pages;
  }
}
