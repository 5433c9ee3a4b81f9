package paxoslab.course.download;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import paxoslab.course.CourseException;
import paxoslab.intake.DecodedText;
import paxoslab.intake.Intake;

/**
 * Decides whether a folder with top-level source files is one submission or a folder of
 * submissions. The staff may have put one student's file beside the other students' folders.
 */
record SubmissionFolderDetector(Download files) {
  private static final Pattern PEER_FILE =
      Pattern.compile("PaxosPeer.*\\.java(\\.txt)?", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  private static final Pattern PEER = Pattern.compile("\\bclass\\s+PaxosPeer\\b");

  /** The top-level source files. */
  List<String> sources() {
    return files.names().stream()
        .filter(name -> !files.isDirectory(name) && isSource(name))
        .toList();
  }

  static boolean isSource(String name) {
    return name.equals("pom.xml") || Intake.isSource(name);
  }

  /**
   * True if at least two entries contain their own peer. A top-level {@code PaxosPeer.java} doesn't
   * count, because the same student's older version may be next to it.
   */
  boolean holdsSeveral() throws IOException {
    int peers = 0;
    for (String name : files.names()) {
      if (!PEER_FILE.matcher(name).matches() && holdsPeer(name)) {
        peers++;
      }
    }
    return peers > 1 && !files.names().contains("pom.xml");
  }

  private boolean holdsPeer(String name) throws IOException {
    for (Map.Entry<String, Download.Content> file : files.files(name).entrySet()) {
      String path = name + "/" + file.getKey();
      String last = path.replaceFirst("(?s)/$", "").replaceFirst("(?s).*/", "");
      if (PEER_FILE.matcher(last).matches() || Intake.isArchive(last)) {
        return true;
      } else if (file.getKey().isEmpty() && Intake.isSource(last)) {
        return PEER.matcher(DecodedText.of(file.getValue().bytes(Intake.MOST_BYTES)).text()).find();
      }
    }
    return false;
  }

  /** The error that explains why the folder is treated as one submission. */
  CourseException refusal(String path) {
    List<String> peers =
        sources().stream().filter(name -> PEER_FILE.matcher(name).matches()).toList();
    return new CourseException(
        peers.size() > 1
            ? "%s has %s and %s in it; put each student's file into a folder with the student's name"
                .formatted(path, peers.get(0), peers.get(1))
            : "%s has %s in it, so it is one submission, not a directory of them; leave out --in"
                .formatted(path, sources().get(0)));
  }
}
