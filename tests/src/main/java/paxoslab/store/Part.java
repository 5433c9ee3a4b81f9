package paxoslab.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.GradedSuite;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.restart.RestartSuite;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/** The graded parts of the Paxos lab. */
public enum Part implements Assignment {
  /** Paxos. */
  A,
  /** A store on top of Paxos. */
  B,
  /** Paxos with crash recovery. Part C, which runs real processes, has no tests. */
  D;

  /** The Paxos lab has no name in traces, or for {@link Labs#sources}. */
  static final String RECORDED_NAME = "";

  /** Cached, because a course looks up the tests once for each of its labs. */
  private static final Map<Part, List<LessonMethod>> LESSONS = new ConcurrentHashMap<>();

  @Override
  public String recordedName() {
    return RECORDED_NAME;
  }

  @Override
  public String label() {
    return "part " + name();
  }

  @Override
  public String title() {
    return "Paxos, " + label();
  }

  @Override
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

  /** Also finds the tests of the other parts, and the course's own. */
  @Override
  public Optional<LessonMethod> declaredLesson(String id, Path root) {
    return find(id, root);
  }

  /** None, because the rules of Paxos and its store are built in. */
  @Override
  public Consumer<TraceEvent> ownChecks(Header header, Consumer<Finding> sink) {
    return _ -> {};
  }

  @Override
  public boolean hasClients() {
    return this == B;
  }

  @Override
  public boolean hasBase() {
    return this == B;
  }

  @Override
  public ConsensusProtocol baseProtocol() {
    return ConsensusProtocol.PAXOS;
  }

  @Override
  public boolean runsOnReferenceBase(Path courseFile) {
    return Labs.runsOnReferenceBase(/* lab= */ null, courseFile);
  }

  @Override
  public boolean handsOutReferenceBase(Path courseFile) {
    return Labs.handsOutReferenceBase(/* lab= */ null, courseFile);
  }

  @Override
  public Solution compileBase(String spec, Path root) {
    return SolutionFinder.find(spec, SourceScope.CONSENSUS, root);
  }

  @Override
  public Sources sources(String spec, Path root) {
    boolean durable = this == D && spec.equals(InstalledLab.REFERENCE);
    return Labs.sources(RECORDED_NAME, durable ? SolutionFinder.DURABLE : spec, root);
  }

  /** The same as {@link #sources}, because the store and the peer share a package. */
  @Override
  public Sources sourcesWithoutPeers(String spec, Path root) {
    return sources(spec, root);
  }

  @Override
  public Sources referenceInStudentPackage(Path root) {
    return new Sources(
        InstalledLab.REFERENCE,
        SolutionCompiler.STUDENT_PACKAGE,
        FaultTrial.student(sources(InstalledLab.REFERENCE, root).files()),
        /* leftOut= */ List.of());
  }

  @Override
  public Path seededBugFolder(Path root) {
    return root.resolve("reference-solution/src/faults");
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
   * Finds a test by id, among the user's own tests or else in any part.
   *
   * @param root the project's directory
   */
  public static Optional<LessonMethod> find(String id, Path root) {
    Optional<LessonMethod> builtIn = find(id, all());
    return builtIn.isEmpty() || OwnLessons.declares(id, root)
        ? OwnLessons.find(id, root).or(() -> builtIn)
        : builtIn;
  }

  private static Optional<LessonMethod> find(String id, List<LessonMethod> lessons) {
    return lessons.stream().filter(lesson -> lesson.id().equalsIgnoreCase(id)).findFirst();
  }
}
