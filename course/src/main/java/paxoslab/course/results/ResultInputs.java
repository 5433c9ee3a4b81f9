package paxoslab.course.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that a result depends on. A saved result is valid only while they stay the same.
 *
 * @param lab the grader's version and a digest of its classes
 * @param rubric a digest of the rubric's tests and points
 * @param secret the secret's fingerprint; empty if there is no secret
 * @param lessons the ids of the tests that were run, separated by spaces
 * @param submission a digest of the submission
 * @param base a {@link paxoslab.course.rubric.Base}, or the solution whose consensus protocol the
 *     servers ran on; null for the submission's own
 */
public record ResultInputs(
    String lab,
    String rubric,
    String secret,
    String lessons,
    String submission,
    @Nullable String base) {

  public ResultInputs withTests(List<String> ids, String digest) {
    return new ResultInputs(lab, digest, secret, String.join(" ", ids), submission, base);
  }

  public List<String> lessonIds() {
    return List.of(lessons.split(" "));
  }

  public List<String> differencesTo(ResultInputs other) {
    List<String> differences = new ArrayList<>();
    if (!Objects.equals(base, other.base)) {
      differences.add("another base");
    } else if (!lab.equals(other.lab)) {
      differences.add("another version of Paxos Lab");
    }
    // The rubric's digest also covers the tests and their defaults, so it is comparable only if the
    // version and tests are the same.
    if (lab.equals(other.lab) && lessons.equals(other.lessons) && !rubric.equals(other.rubric)) {
      differences.add("another rubric");
    }
    if (!secret.equals(other.secret)) {
      if (other.secret.isEmpty()) {
        differences.add("no secret seed");
      } else if (secret.isEmpty()) {
        differences.add("a secret seed");
      } else {
        differences.add("another secret seed");
      }
    }
    if (!lessons.equals(other.lessons)) {
      differences.add("other tests");
    }
    return differences;
  }
}
