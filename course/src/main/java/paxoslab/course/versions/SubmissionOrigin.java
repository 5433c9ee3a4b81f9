package paxoslab.course.versions;

import org.jspecify.annotations.Nullable;

/**
 * Where a submission's files came from. A shard saves the components under their names.
 *
 * @param repairOf if the staff put the files into {@code handed-in}, the digest of the upload that
 *     they replace
 * @param isPunctual true if Canvas, which marks late files, didn't mark these
 * @param isExempt see {@link SubmittedVersion#isExempt}
 */
public record SubmissionOrigin(@Nullable String repairOf, boolean isPunctual, boolean isExempt) {
  public static final SubmissionOrigin PLAIN = new SubmissionOrigin(null, false, false);
  public static final SubmissionOrigin PUNCTUAL = new SubmissionOrigin(null, true, false);

  public SubmissionOrigin asRepairOf(String digest) {
    return new SubmissionOrigin(digest, isPunctual, isExempt);
  }
}
