package paxoslab.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalizes and checks the paths inside a submission. */
final class EntryPath {
  private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:.*", Pattern.DOTALL);

  private static final Pattern HIDDEN = Pattern.compile("(?<![^/])(?:\\.[^/]*|__MACOSX)(?:/|\\z)");

  private EntryPath() {}

  /**
   * Normalizes a path: forward slashes, and no {@code .} or empty parts. Some Windows programs
   * write backslashes into zips.
   *
   * @throws RefusedException if the path could lead out of the submission
   */
  static String of(String raw) {
    String slashed = raw.replace('\\', '/');
    if (slashed.startsWith("/") || DRIVE.matcher(raw).matches()) {
      throw refused(raw, "is an absolute path");
    }
    List<String> parts = new ArrayList<>();
    for (String part : slashed.split("/", -1)) {
      if (part.equals("..")) {
        throw refused(raw, "climbs out of the submission");
      }
      if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return String.join("/", parts);
  }

  private static RefusedException refused(String raw, String what) {
    return new RefusedException(Printable.of(raw) + " " + what + "; pack it with ./lab submit");
  }

  static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * The path up to its first hidden part, which ends in a slash unless it is the last; empty if no
   * part is hidden. The files that macOS adds to archives count as hidden.
   */
  static Optional<String> hidden(String path, boolean isDirectory) {
    String whole = isDirectory ? path + "/" : path;
    Matcher hidden = HIDDEN.matcher(whole);
    return hidden.find() ? Optional.of(whole.substring(0, hidden.end())) : Optional.empty();
  }
}
