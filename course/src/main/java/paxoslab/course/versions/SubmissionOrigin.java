package paxoslab.course.versions;

import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a submission's files came from. A shard saves the components under their names.
 *
 * @param path the absolute path of the folder or download that has the submission
 * @param repairOf if the staff put the files into {@code handed-in}, the digest of the upload that
 *     they replace
 * @param isPunctual true if Canvas, which marks late files, didn't mark these
 */
public record SubmissionOrigin(String path, @Nullable String repairOf, boolean isPunctual) {
  /** The origin in parts and folders that didn't record one. */
  public static final SubmissionOrigin UNKNOWN = new SubmissionOrigin("", null, false);

  public SubmissionOrigin asRepairOf(String digest) {
    return new SubmissionOrigin(path, digest, isPunctual);
  }

  /** This origin as seen from a results folder, so that both can be moved together. */
  SubmissionOrigin relativeTo(Path results) {
    Path absolute = results.toAbsolutePath().normalize();
    if (!Objects.equals(Path.of(path).getRoot(), absolute.getRoot())) {
      return this;
    }
    return new SubmissionOrigin(
        absolute.relativize(Path.of(path)).toString().replace(File.separatorChar, '/'),
        repairOf,
        isPunctual);
  }
}
