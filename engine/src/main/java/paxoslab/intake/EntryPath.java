package paxoslab.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalizes and checks the paths inside a submission. */
final class EntryPath {
  private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:.*", Pattern.DOTALL);

  /** Matches a part of a path that begins with a dot, or is {@code __MACOSX}. */
  private static final Pattern HIDDEN = Pattern.compile("(?<![^/])(?:\\.[^/]*|__MACOSX)(?:/|\\z)");

  private EntryPath() {}

  /**
   * Normalizes a path: forward slashes, and no {@code .} or empty parts. Some Windows programs
   * write backslashes into zips.
   *
   * @throws RejectedSubmissionException if the path could lead out of the submission
   */
  static String normalize(String raw) {
    String slashed = raw.replace('\\', '/');
    if (slashed.startsWith("/") || DRIVE.matcher(raw).matches()) {
      throw rejection(raw, "is an absolute path");
    }
    List<String> parts = new ArrayList<>();
    for (String part : slashed.split("/", -1)) {
      if (part.equals("..")) {
        throw rejection(raw, "climbs out of the submission");
      }
      if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return String.join("/", parts);
  }

  private static RejectedSubmissionException rejection(String raw, String problem) {
    return new RejectedSubmissionException(
        Printable.escape(raw) + " " + problem + "; pack it with ./lab submit");
  }

  static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * Returns the path up to and including its first hidden part, such as {@code lab/.git/} for
   * {@code lab/.git/config}; empty if no part is hidden. The folder that macOS adds to archives
   * counts as hidden.
   */
  static Optional<String> hiddenPrefix(String path, boolean isDirectory) {
    String fullPath = isDirectory ? path + "/" : path;
    Matcher hidden = HIDDEN.matcher(fullPath);
    return hidden.find() ? Optional.of(fullPath.substring(0, hidden.end())) : Optional.empty();
  }
}
