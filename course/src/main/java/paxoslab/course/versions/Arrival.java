package paxoslab.course.versions;

import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DownloadEntry;

/**
 * One submission of a command, with what the download and the rosters say about it for one lab.
 *
 * @param entries its authors as the download names them
 * @param authors the mentions of the authors that the download and the rosters name
 */
record Arrival(
    InspectedSubmission submission,
    List<DownloadEntry> entries,
    SubmissionOrigin origin,
    List<Integer> authors) {

  String name() {
    return submission.name();
  }

  DownloadEntry entry() {
    return entries.getFirst();
  }

  @Nullable BigInteger uploadNumber() {
    String number = entry().canvasAttachment();
    return number.isEmpty() ? null : new BigInteger(number);
  }
}
