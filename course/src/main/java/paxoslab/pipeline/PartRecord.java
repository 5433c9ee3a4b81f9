package paxoslab.pipeline;

import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.InstantJson;
import paxoslab.course.Student;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.InspectedSubmission;
import paxoslab.os.HeldFiles;
import paxoslab.trace.files.WholeFile;

/**
 * What a shard's folder says about itself, in {@value #FILE}.
 *
 * @param lab the lab of a folder for one lab; empty for a course
 * @param isReused true if the folder had the results of another grading before
 * @param listed when the shard first saw these submissions, so that a merge knows the newest list
 * @param submissions those of all shards
 * @param students their authors, as the download names them
 * @param share the names of the submissions that this shard grades
 * @param roster the name of the roster's copy; empty if the shard had none
 */
public record PartRecord(
    int version,
    String lab,
    Shard shard,
    boolean isFinished,
    boolean isReused,
    Instant listed,
    List<InspectedSubmission> submissions,
    List<Student> students,
    Set<String> share,
    String roster) {
  private static final String FILE = ".part.json";
  private static final String ROSTER = ".part-roster";
  private static final int VERSION = 1;

  /** The record for a shard that starts or resumes in a course's folder. It isn't written yet. */
  static PartRecord plan(
      Course course,
      Shard shard,
      List<InspectedSubmission> submissions,
      List<Student> students,
      @Nullable Path roster)
      throws IOException {
    Set<String> share = new TreeSet<>();
    shard.of(submissions).forEach(one -> share.add(one.name()));
    Instant listed = Instant.now();
    String copy = "";
    boolean isReused = course.hasResults(course.results());
    PartRecord old = read(course.results()).orElse(null);
    if (old != null && old.shard.equals(shard) && old.isSameDownload(submissions)) {
      // A late file shifts all shares, but the shards that have finished rely on the old ones.
      share.addAll(old.share);
      copy = old.roster;
      isReused = old.isReused;
      if (old.submissions.equals(submissions) && old.students.equals(students)) {
        listed = old.listed;
      }
    }
    if (roster != null && Files.isRegularFile(roster)) {
      copy = roster.getFileName().toString();
    }
    String lab = course.hasTotal() ? "" : course.labs().get(0).name();
    return new PartRecord(
        VERSION, lab, shard, false, isReused, listed, submissions, students, share, copy);
  }

  /** Writes the record, and a copy of the shard's roster. */
  void begin(ResultFolder folder, @Nullable Path rosterFile) throws IOException {
    if (rosterFile != null) {
      WholeFile.writeSafely(
          folder.root().resolve(ROSTER).resolve(roster), Files.readAllBytes(rosterFile));
    }
    write(folder);
  }

  /** False for another download, in which most submissions differ. */
  boolean isSameDownload(List<InspectedSubmission> now) {

    Map<String, InspectedSubmission> byName = new HashMap<>();
    now.forEach(submission -> byName.put(submission.name(), submission));
    int same = 0;
    for (InspectedSubmission listed : submissions) {
      InspectedSubmission other = byName.get(listed.name());
      // An archive becomes a folder when the staff repair it.
      if (other != null && (other.equals(listed) || other.isFolder() != listed.isFolder())) {
        same++;
      }
    }
    return 2 * same >= submissions.size();
  }

  void finish(ResultFolder folder) throws IOException {
    new PartRecord(
            version, lab, shard, true, isReused, listed, submissions, students, share, roster)
        .write(folder);
  }

  private void write(ResultFolder folder) throws IOException {
    WholeFile.writeSafely(
        folder.root().resolve(FILE),
        InstantJson.GSON.toJson(this).getBytes(StandardCharsets.UTF_8));
  }

  /** Makes a shard's folder an ordinary results folder. */
  static void delete(ResultFolder folder) throws IOException {
    HeldFiles.delete(folder.root().resolve(FILE));
  }

  /** Empty for an ordinary results folder, a part of an earlier version, or a damaged record. */
  public static Optional<PartRecord> read(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(FILE);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    PartRecord read;
    try {
      read = InstantJson.GSON.fromJson(Files.readString(file), PartRecord.class);
    } catch (JsonParseException | DateTimeException | CharacterCodingException e) {
      read = null;
    }
    if (read != null && read.version > VERSION) {
      throw new CourseException(file + " was written by a newer version; update Paxos Lab");
    } else if (read == null || !read.isWhole()) {
      folder.userFiles().addDamaged(file);
      return Optional.empty();
    }
    return Optional.of(read);
  }

  private boolean isWhole() {
    return Stream.of(lab, shard, listed, submissions, students, share, roster)
        .allMatch(Objects::nonNull);
  }

  Optional<Path> rosterIn(ResultFolder folder) {
    return Optional.of(folder.root().resolve(ROSTER).resolve(roster)).filter(Files::isRegularFile);
  }

  List<String> names() {
    return submissions.stream().map(InspectedSubmission::name).toList();
  }
}
