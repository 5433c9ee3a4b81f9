package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.DownloadEntry;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.Delivery;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.course.versions.SubmissionOrigin;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.WholeFile;

/**
 * The contents of {@value #FILE}, which marks a results folder as one part of a sharded grading.
 * With {@code --shard I/N}, each of N machines grades a share of the same download. This record
 * lets {@code --merge} group their folders and detect missing results. The components' names are
 * the file's JSON keys.
 *
 * @param version the version of the file format
 * @param lab the lab's name if the folder is for a single lab; empty if it is for a whole course
 * @param isReused true if the folder already had results from another grading
 * @param listed when the shard first saw these submissions, so that a merge can pick the newest
 *     list
 * @param submissions all submissions in the download, including the other shards' shares
 * @param students their authors, as the download names them
 * @param share the names of the submissions that this shard grades
 * @param rosters the paths of the rosters' copies in {@value #ROSTER_FOLDER}
 * @param origins by submission name
 */
public record PartRecord(
    int version,
    String lab,
    Shard shard,
    boolean isReused,
    Instant listed,
    List<InspectedSubmission> submissions,
    List<DownloadEntry> students,
    Set<String> share,
    List<String> rosters,
    Map<String, SubmissionOrigin> origins) {
  static final String FILE = ".part.json";
  private static final String ROSTER_FOLDER = ".part-roster";
  private static final int VERSION = 2;

  /** Creates the record for a shard that starts or resumes, without writing it. */
  static PartRecord plan(Course course, Shard shard, Delivery whole) throws IOException {
    List<InspectedSubmission> submissions = whole.submissions();
    List<DownloadEntry> students = whole.students();

    Set<String> share = new TreeSet<>();
    shard.select(submissions).forEach(submission -> share.add(submission.name()));
    Instant listed = Instant.now();
    List<String> rosters = List.of();
    boolean isReused = course.hasResults(course.results());
    PartRecord previous = read(course.results()).orElse(null);
    if (previous != null && previous.shard.equals(shard) && previous.isSameDownload(submissions)) {
      // The shard resumes. A newly arrived submission shifts all shares, so keep the old share too:
      // the shards that have already finished won't grade it.
      share.addAll(previous.share);
      rosters = previous.rosters;
      isReused = previous.isReused;
      if (previous.submissions.equals(submissions) && previous.students.equals(students)) {
        listed = previous.listed;
      }
    }
    if (!whole.rosters().isEmpty()) {
      // Two rosters may have the same file name.
      rosters =
          IntStream.range(0, whole.rosters().size())
              .mapToObj(i -> i + "/" + whole.rosters().get(i).getFileName())
              .toList();
    }
    String lab = course.hasTotal() ? "" : course.labs().getFirst().name();
    return new PartRecord(
        VERSION,
        lab,
        shard,
        isReused,
        listed,
        submissions,
        students,
        share,
        rosters,
        whole.origins());
  }

  public boolean isForSingleLab() {
    return !lab.isEmpty();
  }

  /** Writes the record, and copies of the shard's rosters. */
  void begin(ResultFolder folder, List<Path> rosterFiles) throws IOException {
    for (int i = 0; i < rosterFiles.size(); i++) {
      WholeFile.writeDurably(
          folder.root().resolve(ROSTER_FOLDER).resolve(rosters.get(i)),
          Files.readAllBytes(rosterFiles.get(i)));
    }
    new JsonRecord<>(folder, FILE, PartRecord.class).write(this);
  }

  /** True if at least half of this record's submissions appear unchanged in the other list. */
  boolean isSameDownload(List<InspectedSubmission> otherSubmissions) {
    Map<String, InspectedSubmission> byName = new HashMap<>();
    otherSubmissions.forEach(submission -> byName.put(submission.name(), submission));
    int unchanged = 0;
    for (InspectedSubmission submission : submissions) {
      InspectedSubmission other = byName.get(submission.name());
      // An archive becomes a folder when the staff repair it.
      if (other != null
          && (other.equals(submission) || other.isFolder() != submission.isFolder())) {
        unchanged++;
      }
    }
    return 2 * unchanged >= submissions.size();
  }

  /** Makes a shard's folder an ordinary results folder. */
  static void delete(ResultFolder folder) throws IOException {
    HeldFiles.delete(folder.root().resolve(FILE));
  }

  /** Reads a folder's record; empty if it is damaged or absent. */
  public static Optional<PartRecord> read(ResultFolder folder) throws IOException {
    JsonRecord<PartRecord> file = new JsonRecord<>(folder, FILE, PartRecord.class);
    Optional<PartRecord> saved = file.read(part -> part.version > VERSION || part.hasAllFields());
    if (saved.isPresent() && saved.get().version > VERSION) {
      throw new CourseException(file.path() + " was written by a newer version; update Paxos Lab");
    }
    return saved;
  }

  private boolean hasAllFields() {
    return Stream.of(lab, shard, listed, submissions, students, share, rosters, origins)
        .allMatch(Objects::nonNull);
  }

  List<Path> rostersIn(ResultFolder folder) {
    return rosters.stream().map(roster -> folder.fileToRead(ROSTER_FOLDER + "/" + roster)).toList();
  }

  List<String> names() {
    return submissions.stream().map(InspectedSubmission::name).toList();
  }
}
