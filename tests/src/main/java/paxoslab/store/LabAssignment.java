package paxoslab.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.ExplorationTests;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.solution.Solution;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/** The assignment of a lab in the folder {@code labs}. */
public record LabAssignment(InstalledLab lab) implements Assignment {
  /** The labs of those assignments that aren't parts of Paxos, in the same order. */
  public static List<InstalledLab> labsAmong(List<Assignment> assignments) {
    return assignments.stream()
        .<InstalledLab>mapMulti((assignment, labs) -> {
          if (assignment instanceof LabAssignment(InstalledLab lab)) {
            labs.accept(lab);
          }
        })
        .toList();
  }

  @Override
  public String name() {
    return lab.name();
  }

  @Override
  public String recordedName() {
    return lab.name();
  }

  @Override
  public String label() {
    return "lab " + name();
  }

  @Override
  public String title() {
    return lab.title();
  }

  @Override
  public List<LessonMethod> lessons() {
    return LessonMethod.of(lab);
  }

  /** Also finds the lab's ungraded explorations and lecture scenes, and the user's own tests. */
  @Override
  public Optional<LessonMethod> declaredLesson(String id, Path root) {
    return Stream.of(lessons(), ExplorationTests.all(lab), LessonMethod.withScenes(lab))
        .flatMap(List::stream)
        .filter(lesson -> lesson.id().equalsIgnoreCase(id))
        .findFirst()
        .or(() ->
            OwnLessons.find(id, root).filter(own -> Assignment.of(own).sharesSolutionWith(this)));
  }

  @Override
  public Consumer<TraceEvent> ownChecks(Header header, Consumer<Finding> sink) {
    return lab.checks(header, sink);
  }

  @Override
  public boolean hasClients() {
    return true;
  }

  @Override
  public boolean hasBase() {
    return lab.kit().hasReplicatedServers();
  }

  @Override
  public ConsensusProtocol baseProtocol() {
    return ConsensusProtocol.baseOf(lab);
  }

  @Override
  public boolean runsOnReferenceBase(Path courseFile) {
    return Labs.runsOnReferenceBase(lab, courseFile);
  }

  @Override
  public boolean handsOutReferenceBase(Path courseFile) {
    return Labs.handsOutReferenceBase(lab, courseFile);
  }

  @Override
  public Solution compileBase(String spec, Path root) {
    return lab.compileBase(spec, root);
  }

  @Override
  public Sources sources(String spec, Path root) {
    return lab.sources(spec, root);
  }

  @Override
  public Sources sourcesWithoutPeers(String spec, Path root) {
    return lab.sourcesWithoutBase(spec, root);
  }

  @Override
  public Sources referenceInStudentPackage(Path root) {
    return lab.referenceInStudentPackage(root);
  }

  @Override
  public Path seededBugFolder(Path root) {
    return lab.seededBugFolder();
  }
}
