package paxoslab.intake;

/**
 * A note on a submitted file that was skipped, or adjusted before use.
 *
 * @param path its path, with slashes and safe to print; a directory ends in a slash, and stands for
 *     everything below it
 * @param counts true if the file was adjusted and is used, and false if it was skipped
 */
public record LeftOut(String path, String reason, boolean counts) {
  /** A note on a skipped file. */
  public LeftOut(String path, String reason) {
    this(path, reason, false);
  }

  /** A note on a source that is used after an adjustment. */
  static LeftOut adjusted(String path, String adjustment) {
    return new LeftOut(path, adjustment, true);
  }

  @Override
  public String toString() {
    return path + ": " + reason;
  }
}
