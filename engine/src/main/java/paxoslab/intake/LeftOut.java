package paxoslab.intake;

/**
 * A note on a submitted file that was skipped, or adjusted before use.
 *
 * @param path its path, with slashes and safe to print; a directory ends in a slash, and stands for
 *     everything below it
 * @param counts true if the file is used anyway
 */
public record LeftOut(String path, String reason, boolean counts) {
  /** A note on a skipped file. */
  public LeftOut(String path, String reason) {
    this(path, reason, false);
  }

  @Override
  public String toString() {
    return path + ": " + reason;
  }
}
