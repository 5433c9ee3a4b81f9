package paxoslab.course.download;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.course.DownloadEntry;
import paxoslab.course.download.DownloadFormat.ParsedEntry;

/**
 * Splits the file names in a Canvas download into the name, the user's id, the attachment's number
 * and the original file name. Groups and files can have numbers in their names too, so {@code
 * team_1_4711_9001_Peer.java} has two <i>readings</i>: user 4711 of Team_1, and user 1 with a file
 * {@code 9001_Peer.java}. The rosters and the download's other names decide between them.
 */
public final class CanvasNames {
  private static final String UPLOAD = "(?:_(?<attachment>\\d+)_(?<file>.+)|_(?:text|link)\\.html)";

  /** Canvas writes names in lower case, so only the mark is in capitals. */
  private static final Pattern AFTER_NAME =
      Pattern.compile("(?:_LATE)?_(?<id>\\d+)" + UPLOAD, Pattern.DOTALL);

  private static final Pattern ANONYMOUS =
      Pattern.compile("(?:LATE_)?anon(?:_LATE)?_(?<id>\\w+?)" + UPLOAD, Pattern.DOTALL);

  /** Canvas removes the underscores around a number within a name. */
  private static final Pattern BEYOND_NAME = Pattern.compile("_LATE(?:_|$)|_\\d+_\\d+_");

  /** Without other evidence, a number with so few digits is a group's and not a user's. */
  private static final int MAX_GROUP_DIGITS = 2;

  // How much each kind of evidence counts.
  private static final int SAME_AS_CLEAR_NAME = 2;
  private static final int PER_KNOWN_PART = 4;
  private static final int IMPOSSIBLE = -100;

  private final ToIntFunction<DownloadEntry> knownParts;

  /** The submissions that have a file with only one reading. */
  private final Set<String> clearSubmissions = new HashSet<>();

  /** For each user and attachment, the number of files that may be read that way. */
  private final Map<String, Integer> filesByAttachment = new HashMap<>();

  /**
   * Prepares to read a download's top-level names.
   *
   * @param knownParts counts how many of a reading's id and name the rosters have
   */
  CanvasNames(List<String> names, ToIntFunction<DownloadEntry> knownParts) {
    this.knownParts = knownParts;
    for (String name : names) {
      List<ParsedEntry> readings = readings(name);
      if (readings.size() == 1) {
        clearSubmissions.add(readings.getFirst().student().submission());
      }
      readings.stream()
          .map(reading -> reading.student().replyTo())
          .distinct()
          .forEach(attachment -> filesByAttachment.merge(attachment, 1, Integer::sum));
    }
  }

  /** The reading with the most evidence; empty if the name isn't Canvas's. */
  Optional<ParsedEntry> parse(String name) {
    List<ParsedEntry> readings = readings(name);
    if (readings.size() < 2) {
      return readings.stream().findFirst();
    }
    ParsedEntry best = likeliest(readings);
    for (ParsedEntry reading : readings) {
      // If both numbers are students' ids, the first is more likely a group's than the second is an
      // attachment's. So the longer name wins a tie.
      boolean isTied = evidence(reading) > 0 && evidence(reading) == evidence(best);
      if (evidence(reading) > evidence(best) || isTied) {
        best = reading;
      }
    }
    return Optional.of(best);
  }

  private int evidence(ParsedEntry reading) {
    DownloadEntry uploader = reading.student();
    if (reading.isUpload() && filesByAttachment.getOrDefault(uploader.replyTo(), 0) > 1) {
      return IMPOSSIBLE;
    }
    return PER_KNOWN_PART * knownParts.applyAsInt(uploader)
        + (clearSubmissions.contains(uploader.submission()) ? SAME_AS_CLEAR_NAME : 0);
  }

  /** True if this number is taken for a user's id when there is no other evidence. */
  private static boolean looksLikeUserId(String number) {
    return number.length() > MAX_GROUP_DIGITS;
  }

  /** Reads a name without any other evidence. */
  static Optional<ParsedEntry> parseAlone(String name) {
    List<ParsedEntry> readings = readings(name);
    return readings.isEmpty() ? Optional.empty() : Optional.of(likeliest(readings));
  }

  private static ParsedEntry likeliest(List<ParsedEntry> readings) {
    ParsedEntry likeliest = readings.getFirst();
    for (ParsedEntry next : readings.subList(1, readings.size())) {
      String id = likeliest.student().id();
      boolean mayBeAttachment =
          !next.isUpload() || next.student().canvasAttachment().length() > id.length();
      if (id.isEmpty() || looksLikeUserId(id) || !mayBeAttachment) {
        break;
      }
      likeliest = next;
    }
    return likeliest;
  }

  /** All readings, from the shortest name to the longest. */
  private static List<ParsedEntry> readings(String fileName) {
    List<ParsedEntry> readings = new ArrayList<>();
    Matcher anonymous = ANONYMOUS.matcher(fileName);
    if (anonymous.matches()) {
      // In anonymous grading the number is not a gradebook id.
      String submission = "anon_" + anonymous.group("id");
      readings.add(reading(submission, submission, /* id= */ "", anonymous));
    }
    Matcher rest = AFTER_NAME.matcher(fileName);
    for (int end = fileName.indexOf('_'); end >= 0; end = fileName.indexOf('_', end + 1)) {
      String name = fileName.substring(0, end);
      if (BEYOND_NAME.matcher(name).find()) {
        break;
      }
      if (rest.region(end, fileName.length()).matches()) {
        readings.add(reading(name + "_" + rest.group("id"), name, rest.group("id"), rest));
      }
    }
    return readings;
  }

  private static ParsedEntry reading(String submission, String name, String id, Matcher upload) {
    String attachment = upload.group("attachment");
    String replyTo = attachment == null ? "" : submission + "_" + attachment;
    return new ParsedEntry(
        DownloadFormat.student(submission, name, id, /* login= */ "", replyTo),
        /* attemptTime= */ "",
        upload.group("file"),
        /* isUpload= */ attachment != null);
  }
}
