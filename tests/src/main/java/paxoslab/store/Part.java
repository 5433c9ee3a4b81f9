package paxoslab.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import paxoslab.graded.GradedSuite;
import paxoslab.restart.RestartSuite;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;

/** The graded parts of the Paxos lab. */
public enum Part {
  /** Paxos. */
  A,
  /** A store on top of Paxos. */
  B,
  /** Paxos with crash recovery. Part C, which runs real processes, has no tests. */
  D;

  /** Cached, because a course looks up the tests once for each of its labs. */
  private static final Map<Part, List<LessonMethod>> LESSONS = new ConcurrentHashMap<>();

  /** Its tests, ordered by stage and id. */
  public List<LessonMethod> lessons() {
    return LESSONS.computeIfAbsent(this, Part::read);
  }

  private List<LessonMethod> read() {
    return switch (this) {
      case A -> GradedSuite.lessons();
      case B -> StoreSuite.lessons();
      case D -> RestartSuite.lessons();
    };
  }

  /** The part that a test of the Paxos lab belongs to. */
  public static Part of(LessonMethod lesson) {
    if (RestartSuite.has(lesson)) {
      return D;
    }
    return lesson.isStore() ? B : A;
  }

  /** The tests of all parts, without those of {@link OwnLessons}. */
  public static List<LessonMethod> all() {
    List<LessonMethod> all = new ArrayList<>(A.lessons());
    all.addAll(B.lessons());
    all.addAll(D.lessons());
    return List.copyOf(all);
  }

  /**
   * Finds a test by id, among the course's own tests or else in any part.
   *
   * @param root the project's directory
   */
  public static Optional<LessonMethod> find(String id, Path root) {
    Optional<LessonMethod> builtIn = find(id, all());
    return builtIn.isEmpty() || OwnLessons.declares(id, root)
        ? find(id, OwnLessons.load(root)).or(() -> builtIn)
        : builtIn;
  }

  private static Optional<LessonMethod> find(String id, List<LessonMethod> lessons) {
    return lessons.stream().filter(lesson -> lesson.id().equalsIgnoreCase(id)).findFirst();
  }
}
