package paxoslab.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import paxoslab.check.restart.UndoneWriteHint;
import paxoslab.history.Model;
import paxoslab.history.ServiceChecks;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.SafetyRules;
import paxoslab.solution.LabKit;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.util.TextDecoder;
import paxoslab.wire.Decoder;

/**
 * A lab that has been compiled and loaded from its folder. It creates the checks for the lab's
 * runs, and finds the sources of its solutions.
 *
 * <p>A lab can depend on another in two ways:
 *
 * <ul>
 *   <li>Its servers may be replicated by a consensus protocol, which is called its <i>base</i>.
 *       That is either another lab, such as Raft, or the built-in Paxos assignment. A complete
 *       solution then includes a solution of the base.
 *   <li>It may {@linkplain Continuation continue} an earlier lab, its <i>origin</i>, whose classes
 *       students extend. Any other lab is its own origin.
 * </ul>
 *
 * <p>In the methods, {@code root} is the project's directory, and {@code spec} selects a solution:
 * {@code skeleton} for the student's working copy, {@code reference} for the instructor's, or the
 * path of a directory or an archive.
 *
 * @param name the name of its folder and of its package
 * @param title the first heading of its handout
 * @param kit the API that students get, and the classes that they write
 * @param model the sequential model of the service
 * @param client the interface of its clients
 * @param classes its compiled classes, including its tests
 * @param declaration the author's declaration
 * @param crashableServers the names of the server classes that a randomized search for bugs may
 *     crash; empty for all
 * @param baseLab the lab that is this lab's base; null if the base is Paxos, or the servers aren't
 *     replicated
 */
public record InstalledLab(
    String name,
    String title,
    Path folder,
    LabKit kit,
    Model model,
    Class<?> client,
    List<Class<?>> classes,
    Lab declaration,
    Set<String> crashableServers,
    @Nullable InstalledLab baseLab) {
  /** The folder of the messages and interfaces that students see; its package is NAME.api. */
  public static final String API = "api";

  /** The folder of the stubs that students start from. */
  public static final String STUB = "stub";

  /** The folder of the reference solution. */
  public static final String REFERENCE = "reference";

  /** The folder of example tests that students get to edit. */
  public static final String OWN_LESSONS = "own-lessons";

  /** The handout's file name. */
  public static final String HANDOUT = "handout.md";

  public InstalledLab {
    classes = List.copyOf(classes);
    crashableServers = Set.copyOf(crashableServers);
  }

  /** The first heading of a handout, or else the name of the lab. */
  public static String title(Path folder, String name) {
    Path handout = folder.resolve(HANDOUT);
    if (!Files.isRegularFile(handout)) {
      return name;
    }
    return Uncheck.apply(TextDecoder::read, handout)
        .lines()
        .filter(line -> line.startsWith("# "))
        .map(line -> line.substring(2).strip())
        .findFirst()
        .orElse(name);
  }

  /** A copy of this lab in which a search may crash servers of these kinds. */
  public InstalledLab withCrashableServers(Set<String> kinds) {
    return new InstalledLab(
        name, title, folder, kit, model, client, classes, declaration, kinds, baseLab);
  }

  /** Whether a search may crash this server, given the number of servers. */
  public boolean mayCrash(int server, int serverNodes) {
    return crashableServers.isEmpty()
        || crashableServers.contains(kit.role(server, serverNodes).simpleName());
  }

  // ---- Checking runs ----

  /** The descriptions of the lab's invariants, in the author's order. */
  public List<RuleEntry> laws() {
    return declaration.laws().stream().map(Law::rule).toList();
  }

  /** As {@link #laws}, without those that a later lab teaches. */
  public List<RuleEntry> taughtLaws() {
    return declaration.laws().stream().filter(law -> law.isTaughtIn(name)).map(Law::rule).toList();
  }

  /** The ids of the rules that protect safety in its runs, including those of its base. */
  public Set<String> safetyRules() {
    Set<String> ids = new HashSet<>(baseLab == null ? SafetyRules.BUILT_IN : baseLab.safetyRules());
    for (Law law : declaration.laws()) {
      if (law.protectsSafety()) {
        ids.add(law.rule().id());
      } else {
        ids.remove(law.rule().id());
      }
    }
    return ids;
  }

  /** All rules that its runs can violate, with its invariants first. */
  public List<RuleEntry> rules() {
    return Stream.concat(laws().stream(), LabRules.commonRules().stream()).toList();
  }

  /**
   * Creates the checks for one run. Each event goes first to the invariants, because they name
   * causes, and then to the linearizability check.
   */
  public Consumer<TraceEvent> checks(Header header, Consumer<Finding> sink) {
    return checks(header, sink, _ -> {});
  }

  /**
   * As {@link #checks(Header, Consumer)}, and reports the linearizability check's work to a meter.
   */
  public Consumer<TraceEvent> checks(Header header, Consumer<Finding> sink, LongConsumer meter) {
    List<TraceEvent> run = new ArrayList<>();
    LawChecks lawChecks = newLawChecks(header, run, sink);
    ServiceChecks resultChecks = new ServiceChecks(header, new RunIndex(run), model, sink, meter);
    List<Consumer<TraceEvent>> baseChecks =
        baseLab == null
            ? List.of()
            : kit.groups(header.peers()).stream()
                .map(group -> baseLab.checksForGroup(header, group, run, sink))
                .toList();
    return event -> {
      run.add(event);
      for (int i = 0; i < baseChecks.size(); i++) {
        baseChecks.get(i).accept(event);
      }
      lawChecks.on(event);
      resultChecks.on(event);
    };
  }

  /** Applies the invariants of this lab, as a base, to one replica group of another lab's run. */
  private Consumer<TraceEvent> checksForGroup(
      Header header, List<Integer> group, List<TraceEvent> run, Consumer<Finding> sink) {
    // Nodes outside the group are presented as clients, so that they don't count for a majority.
    List<Node> nodes = new ArrayList<>();
    for (Node node : header.nodes()) {
      boolean isMember = group.contains(nodes.size());
      nodes.add(isMember ? node : new Node(node.name(), Node.CLIENT));
    }
    LawChecks laws = newLawChecks(header.with(nodes), run, sink);
    return event -> {
      if (group.contains(event.peer())) {
        laws.on(event);
      }
    };
  }

  /**
   * Replaces each violation that reports a wrong result or a stall by the invariant violation that
   * caused it, if there is one. To find that, the finished run is passed through the invariants
   * again. Facts about rejected requests and about writes lost in a crash are added.
   */
  public List<Finding> withCauses(List<Finding> findings, Header header, List<TraceEvent> run) {
    boolean allAreInvariantViolations = findings.stream().allMatch(finding -> finding.isDeclared());
    if (allAreInvariantViolations) {
      return findings;
    }
    List<Law> laws = declaration.laws();
    FailureCauses causes =
        new FailureCauses(header, laws, newDecoder(), kit.hasReplicatedServers(), run);
    return findings.stream()
        .map(causes::causeOf)
        .map(finding -> RejectionContext.addTo(finding, laws, header, run))
        .map(finding -> UndoneWriteHint.addTo(finding, header, run))
        .toList();
  }

  private LawChecks newLawChecks(Header header, List<TraceEvent> run, Consumer<Finding> sink) {
    return new LawChecks(
        header, declaration.laws(), newDecoder(), kit.hasReplicatedServers(), run, sink);
  }

  private Decoder newDecoder() {
    return new Decoder(client.getClassLoader(), kit.apiPackage());
  }

  // ---- Adapting the lab's files to a course ----

  /**
   * Adapts a page for students to the base that their course has chosen for this lab.
   *
   * @param protocols the protocols that the page may name
   */
  public String adaptPageToCourse(String page, List<ConsensusProtocol> protocols) {
    return kit.hasReplicatedServers()
        ? new BaseNameRewriter(protocols, ConsensusProtocol.baseOf(this)).rewrite(page)
        : page;
  }

  /** Rewrites calls such as {@code .on("raft", 3)} in a source file to name the course's base. */
  public String adaptSourceToCourse(String source) {
    String callFormat = ".on(\"%s\",";
    return LabLoader.declaredBase(declaration)
        .map(callFormat::formatted)
        .map(declaredCall ->
            source.replace(
                declaredCall, callFormat.formatted(ConsensusProtocol.baseOf(this).name())))
        .orElse(source);
  }

  // ---- Finding solutions ----

  /** The folder in which the student writes this lab's classes. */
  public Path studentFolder(Path root) {
    return root.resolve(SolutionFinder.SKELETON_SOURCES).resolve(originName());
  }

  /** The package of the student's own classes. */
  public String studentPackage() {
    return "paxoslab.student." + originName();
  }

  /** The reference solution, moved into the package of the student's files. */
  public Sources referenceInStudentPackage(Path root) {
    Sources reference = sources(REFERENCE, root);
    Map<String, String> files = new TreeMap<>();
    reference
        .files()
        .forEach((file, text) ->
            files.put(file, text.replace(reference.packageName(), studentPackage())));
    return new Sources(
        reference.name(),
        studentPackage(),
        files,
        reference.leftOut(),
        kit,
        reference.peers(),
        SourceScope.EVERY_FILE);
  }

  /** The folder of the seeded bugs, each of which patches the reference solution. */
  public Path seededBugFolder() {
    return folder.resolve("faults");
  }

  /**
   * Finds the sources of a solution, including those of its base. The base comes from the same
   * {@code spec}, unless the course gives students the reference base instead of teaching it.
   *
   * @throws SolutionException if there is none, or it is rejected
   */
  public Sources sources(String spec, Path root) {
    Sources service = sourcesWithoutBase(spec, root);
    if (!kit.hasReplicatedServers()) {
      return service;
    }
    // service.on(base, together) adds the base's sources; "together" if one submission has both.
    Optional<Sources> referenceBase = Labs.referenceBase(this, root);
    if (referenceBase.isPresent()) {
      return service.on(referenceBase.get(), /* together= */ false);
    }
    boolean inSameSubmission = !List.of("skeleton", REFERENCE).contains(spec);
    if (baseLab != null) {
      return service.on(baseLab.sourcesAsBase(spec, root), inSameSubmission);
    }
    try {
      return service.on(SolutionFinder.sources(paxosSpec(spec, root), root), inSameSubmission);
    } catch (SolutionException e) {
      throw new SolutionException(
          "lab %s builds on the Paxos of part A: %s".formatted(name, e.getMessage()));
    }
  }

  /** Compiles the consensus protocol that replicates this lab's servers: Paxos or another lab. */
  public Solution compileBase(String spec, Path root) {
    if (baseLab == null) {
      return SolutionFinder.find(paxosSpec(spec, root), SourceScope.CONSENSUS, root);
    } else if (spec.equals(REFERENCE) && !Files.isDirectory(baseLab.folder.resolve(REFERENCE))) {
      // The reference's sources aren't in this project, so use its precompiled classes.
      return ReferencePeers.loadLab(baseLab.kit, ConsensusProtocol.baseOf(this).title(), root);
    }
    return SolutionFinder.compile(
        baseLab.sourcesAsBase(spec, root).scopedTo(SourceScope.CONSENSUS), root);
  }

  /**
   * Returns the spec of the Paxos solution to use as the base. Paxos has a second reference
   * solution that survives crashes, which is needed if servers may restart.
   */
  public String paxosSpec(String spec, Path root) {
    boolean needsDurableReference =
        spec.equals(REFERENCE) && !durableServers().isEmpty() && SolutionFinder.hasDurable(root);
    return needsDurableReference ? SolutionFinder.DURABLE : spec;
  }

  /** The names of the server classes whose base must survive crashes. */
  public Set<String> durableServers() {
    return declaration.servers().stream()
        .filter(Role::durable)
        .map(Role::className)
        .collect(Collectors.toSet());
  }

  /** As {@link #sources}, but without the sources of the base. */
  public Sources sourcesWithoutBase(String spec, Path root) {
    Path studentFolder = studentFolder(root);
    return switch (spec) {
      case "skeleton" ->
          Files.isDirectory(studentFolder)
              ? SolutionFinder.read(spec, studentFolder, studentPackage(), kit)
              : SolutionFinder.read(
                  spec, originFolder().resolve(STUB), originName() + "." + STUB, kit);
      case "reference" -> readReference(folder);
      default -> SolutionFinder.read(spec, Path.of(spec), studentPackage(), kit);
    };
  }

  /** The folder of this lab's origin, which holds the stubs and the API. */
  public Path originFolder() {
    return folder.resolveSibling(originName());
  }

  private String originName() {
    return kit.apiLab();
  }

  /** Reads a lab's reference solution. A continuing lab's files replace those of its origin. */
  private Sources readReference(Path labFolder) {
    String originPackage = originName() + "." + REFERENCE;
    Sources originSources =
        SolutionFinder.read(REFERENCE, originFolder().resolve(REFERENCE), originPackage, kit);
    return labFolder.equals(originFolder())
        ? originSources
        : originSources.continuedIn(
            labFolder.resolve(REFERENCE), labFolder.getFileName() + "." + REFERENCE);
  }

  /**
   * This lab's solution as a base for other labs. The reference solution comes from the last lab
   * that continues this one.
   */
  public Sources sourcesAsBase(String spec, Path root) {
    return spec.equals(REFERENCE)
        ? readReference(Continuation.lastLabFolder(folder))
        : sources(spec, root);
  }
}
