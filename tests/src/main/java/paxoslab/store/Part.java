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

/** The parts of the lab. */
public enum Part {
  /** Paxos. */
  A,
  /** A store on top of Paxos. */
  B,
  /** Paxos on peers that crash and come back; part C, running it, has no lessons. */
  D;

  /** Read once, because a course asks for them for each of its labs. */
  private static final Map<Part, List<LessonMethod>> LESSONS = new ConcurrentHashMap<>();

  /** Its lessons, by stage and id. */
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

  /** The part that a lesson of Paxos belongs to. */
  public static Part of(LessonMethod lesson) {
    return RestartSuite.has(lesson) ? D : lesson.isStore() ? B : A;
  }

  /** The lessons of all parts; those of {@link OwnLessons} belong to none. */
  public static List<LessonMethod> all() {
    List<LessonMethod> all = new ArrayList<>(A.lessons());
    all.addAll(B.lessons());
    all.addAll(D.lessons());
    return List.copyOf(all);
  }

  /**
   * A lesson of any part, or one of the project's own.
   *
   * @param root the project's directory
   */
  public static Optional<LessonMethod> find(String id, Path root) {
    return find(id, all()).or(() -> find(id, OwnLessons.of(root)));
  }

  private static Optional<LessonMethod> find(String id, List<LessonMethod> lessons) {
    return lessons.stream().filter(lesson -> lesson.id().equalsIgnoreCase(id)).findFirst();
  }
}
