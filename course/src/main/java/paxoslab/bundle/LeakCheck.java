package paxoslab.bundle;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import paxoslab.lab.HarnessCompiler;

/** Searches a file for the staff's material: by its content, whatever the file's name. */
final class LeakCheck {
  private static final Pattern TRACE = Pattern.compile("\\A\\s*\\{\"format\":\"paxoslab-trace\"");
  private static final byte[] CLASS = {(byte) 0xCA, (byte) 0xFE, (byte) 0xBA, (byte) 0xBE};
  private static final byte[] ZIP = {'P', 'K', 3, 4};
  private static final byte[] GZIP = {0x1f, (byte) 0x8b};

  private static final byte[] BZIP2 = {'B', 'Z', 'h'};

  /** The part of a compressed file that is checked; one that holds more is refused. */
  private static final int MOST_UNPACKED = 64 << 20;

  private final StaffTexts staff;
  private final SortedSet<String> unreadable = new ConcurrentSkipListSet<>();

  /**
   * Text that must not occur.
   *
   * @param isPossible a cheap test that is true for every file that the pattern is found in
   * @param reason for the message; {@code %s} is the text that was found
   */
  private record Forbidden(Predicate<String> isPossible, Pattern pattern, String reason) {
    /** A pattern whose every match contains the literal. */
    static Forbidden with(String literal, Pattern pattern, String reason) {
      return new Forbidden(text -> text.contains(literal), pattern, reason);
    }
  }

  private final List<Forbidden> everywhere = new ArrayList<>();

  private static final List<Forbidden> IN_TRACES =
      List.of(
          new Forbidden(
              text -> true,
              Pattern.compile("\"(?:solution|solutionSha256|at|where)\"(?=:\")"),
              "a trace that reveals its solution by %s; leave it out"));

  LeakCheck(StaffTexts staff) {
    this.staff = staff;
    // Compiled and qualified names alike; PaxosPeer is the one that the lab itself has to know.
    everywhere.add(
        Forbidden.with(
            "reference",
            Pattern.compile("paxoslab[./]reference[./](?!PaxosPeer\\b)[A-Z]\\w*"),
            "%s is a class of the reference solution"));
    everywhere.add(
        Forbidden.with(
            "reference",
            Pattern.compile("package\\s+paxoslab\\.reference\\b"),
            "a source of the reference solution's package"));
    everywhere.add(
        Forbidden.with(
            "reference",
            Pattern.compile("\"solution\"\\s*:\\s*\"reference\""),
            "recorded with the reference solution"));
    if (!staff.types().isEmpty()) {
      everywhere.add(
          Forbidden.with(
              ".java:",
              Pattern.compile("\\b(?:" + String.join("|", staff.types()) + ")\\.java:\\d+"),
              "%s is a line of the reference solution"));
    }
    if (!staff.hidden().isEmpty()) {
      everywhere.add(
          Forbidden.with(
              "hidden",
              Pattern.compile("hidden[./](?:" + String.join("|", staff.hidden()) + ")\\b"),
              "%s is a hidden test"));
    }
    if (!staff.faults().isEmpty()) {
      Map<Character, List<String>> names =
          staff.faults().stream()
              .collect(Collectors.groupingBy(name -> name.charAt(firstDash(name) - 1)));
      everywhere.add(
          new Forbidden(
              text -> hasName(text, names),
              Pattern.compile("(?=[a-z]+-)(?:" + String.join("|", staff.faults()) + ")"),
              "%s is the name of a seeded bug"));
    }
  }

  /** The problems with a file's content, one of each sort. */
  List<Problem> check(String path, byte[] content) {
    if (startsWith(content, CLASS)) {
      return List.of(new Problem(path, 0, "a compiled class; hand out sources"));
    } else if (path.endsWith("/" + HarnessCompiler.COMPILED_JAR)) {
      return jar(path, content);
    } else if (startsWith(content, ZIP)) {
      return List.of(new Problem(path, 0, "an archive, which can't be checked; unpack it"));
    } else if (startsWith(content, GZIP) || startsWith(content, BZIP2)) {
      return compressed(path, content);
    } else if (!FileTexts.isText(content)) {
      unreadable.add(path);
    }
    return FileTexts.possibleDecodings(content).stream()
        .map(text -> text(path, text))
        .filter(problems -> !problems.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** The files so far that aren't text: only what they hold as plain text was searched. */
  SortedSet<String> unreadable() {
    return unreadable;
  }

  /** The same for a file in one of the lab's jars, where compiled classes belong. */
  List<Problem> checkInJar(String path, byte[] content) {
    // The names and texts in a class file are as readable as in its source.
    return startsWith(content, CLASS)
        ? text(path, new String(content, StandardCharsets.UTF_8))
        : check(path, content);
  }

  private List<Problem> jar(String path, byte[] content) {
    List<Problem> problems = new ArrayList<>();
    try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(content))) {
      for (ZipEntry file = jar.getNextEntry(); file != null; file = jar.getNextEntry()) {
        problems.addAll(checkInJar(path + "/" + file.getName(), jar.readNBytes(MOST_UNPACKED)));
      }
      return problems;
    } catch (IOException e) {
      return List.of(new Problem(path, 0, "a jar that can't be read"));
    }
  }

  private List<Problem> compressed(String path, byte[] content) {
    InputStream bytes = new ByteArrayInputStream(content);
    try (InputStream in =
        startsWith(content, GZIP)
            ? new GZIPInputStream(bytes)
            : new BZip2CompressorInputStream(bytes, true)) {
      byte[] unpacked = in.readNBytes(MOST_UNPACKED);
      return in.read() < 0
          ? check(path, unpacked)
          : List.of(new Problem(path, 0, "too big to check"));
    } catch (IOException e) {
      return List.of(new Problem(path, 0, "compressed data that can't be read"));
    }
  }

  private List<Problem> text(String path, String text) {
    List<Problem> problems = new ArrayList<>();
    staff
        .runs()
        .find(text)
        .ifPresent(hit -> problems.add(new Problem(path, hit.line(), hit.what())));
    search(path, text, everywhere, problems);
    if (TRACE.matcher(text).find()) {
      search(path, text, IN_TRACES, problems);
    }
    return problems;
  }

  private static void search(
      String path, String text, List<Forbidden> all, List<Problem> problems) {
    for (Forbidden one : all) {
      Matcher found = one.pattern.matcher(text);
      if (one.isPossible.test(text) && found.find()) {
        int line = lineOf(text, found.start());
        problems.add(new Problem(path, line, one.reason.formatted(found.group())));
      }
    }
  }

  /** True if the text contains one of the names, which are given by their letter before a dash. */
  private static boolean hasName(String text, Map<Character, List<String>> names) {
    for (int dash = text.indexOf('-', 1); dash > 0; dash = text.indexOf('-', dash + 1)) {
      if (Character.isLowerCase(text.charAt(dash - 1))) {
        for (String name : names.getOrDefault(text.charAt(dash - 1), List.of())) {
          if (text.startsWith(name, dash - firstDash(name))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static int firstDash(String name) {
    int dash = name.indexOf('-', 1);
    return dash < 0 ? name.length() : dash;
  }

  private static int lineOf(String text, int index) {
    return 1 + (int) text.substring(0, index).chars().filter(c -> c == '\n').count();
  }

  private static boolean startsWith(byte[] content, byte[] magic) {
    return Arrays.equals(Arrays.copyOf(content, magic.length), magic);
  }
}
