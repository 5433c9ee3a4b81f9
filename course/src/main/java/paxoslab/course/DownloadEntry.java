package paxoslab.course;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a download says about one author of a submission. A shard saves the components under their
 * names.
 */
public record DownloadEntry(
    String submission,
    String name,
    String email,
    String id,
    String sisId,
    String login,
    @Nullable Instant submitted,
    String replyTo,
    DateNotes dateNotes)
    implements StudentDetails {
  /**
   * Prefixes an id taken from a folder name in a Moodle download, because that number may be a
   * group's rather than the student's.
   */
  public static final String MOODLE_FOLDER_ID_PREFIX = "?";

  /** An entry with only the submission's name. */
  public static DownloadEntry of(String submission) {
    return named(submission, submission, /* id= */ "");
  }

  public static DownloadEntry named(String submission, String name, String id) {
    return new DownloadEntry(
        submission, name.isEmpty() ? submission : name, "", id, "", "", null, "", DateNotes.NONE);
  }

  /** True if the student comes from a Moodle download. */
  public boolean isFromMoodle() {
    return id.startsWith(MOODLE_FOLDER_ID_PREFIX);
  }

  /**
   * Returns this entry with a submission time.
   *
   * @param time null if it is unreadable
   * @param cell the location and text of that time
   */
  public DownloadEntry withPlatformTime(@Nullable Instant time, String cell, boolean lacksZone) {
    DateNotes notes =
        time == null
            ? new DateNotes(false, cell, "", cell, false)
            : new DateNotes(false, "", "", time.toString(), lacksZone);
    return new DownloadEntry(submission, name, email, id, sisId, login, time, replyTo, notes);
  }
}
