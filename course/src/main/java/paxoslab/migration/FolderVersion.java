package paxoslab.migration;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;

/**
 * The contents of {@value #FILE}, which a results folder and each of its labs' folders have.
 *
 * @param version 0 for the releases that didn't write this file
 * @param assumed the settings that an earlier release had applied although no file stated them
 */
record FolderVersion(int version, List<Assumption> assumed) {
  static final int CURRENT = 3;

  private static final String FILE = ".folder.json";

  /**
   * Reads a folder's version.
   *
   * @throws CourseException if the file is damaged, or the version is newer than {@link #CURRENT}
   */
  static FolderVersion of(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(FILE);
    if (!Files.isRegularFile(file)) {
      return new FolderVersion(0, List.of());
    }
    record Header(int version) {}
    Header header =
        new JsonRecord<>(folder, FILE, Header.class).read().orElseThrow(() -> damaged(file));
    if (header.version > CURRENT) {
      throw new CourseException(
          "%s is a results folder of version %d, and this Paxos Lab reads up to version %d; update it"
              .formatted(folder.root(), header.version, CURRENT));
    }
    return new JsonRecord<>(folder, FILE, FolderVersion.class)
        .read(FolderVersion::isComplete)
        .orElseThrow(() -> damaged(file));
  }

  private boolean isComplete() {
    return assumed != null
        && assumed.stream().allMatch(Objects::nonNull)
        && assumed.stream()
            .flatMap(each -> Stream.of(each.lab(), each.test(), each.kind()))
            .allMatch(Objects::nonNull);
  }

  private static CourseException damaged(Path file) {
    return new CourseException(
        "%s is damaged; take it from a backup, or replace its text with %s"
            .formatted(file, new Gson().toJson(new FolderVersion(CURRENT, List.of()))));
  }

  void save(ResultFolder folder) throws IOException {
    new JsonRecord<>(folder, FILE, FolderVersion.class).write(this);
  }
}
