package paxoslab.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.check.restart.UndoneWrite;
import paxoslab.history.Model;
import paxoslab.history.ServiceChecks;
import paxoslab.intake.DecodedText;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.solution.LabKit;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Decoder;

/**
 * A lab that has been compiled and loaded from its folder.
 *
 * @param name the name of its folder and of its package
 * @param title the first heading of its handout
 * @param kit the API that students get, and the classes that they write
 * @param model the sequential model of the service
 * @param client the interface of its clients
 * @param classes its compiled classes, including its tests
 * @param declaration the author's declaration
 * @param crashing the kinds of server that a search may crash; empty for all
 * @param below the consensus lab that replicates this lab's servers; null if there is none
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
    Set<String> crashing,
    @Nullable InstalledLab below) {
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
    crashing = Set.copyOf(crashing);
  }

  /** The first heading of a handout, or else the name of the lab. */
  public static String title(Path folder, String name) {
    Path handout = folder.resolve(HANDOUT);
    if (!Files.isRegularFile(handout)) {
      return name;
    }
    try {
      return DecodedText.of(Files.readAllBytes(handout))
          .text()
          .lines()
          .filter(line -> line.startsWith("# "))
          .map(line -> line.substring(2).strip())
          .findFirst()
          .orElse(name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A copy of this lab in which a search may crash servers of these kinds. */
  public InstalledLab crashing(Set<String> kinds) {
    return new InstalledLab(
        name, title, folder, kit, model, client, classes, declaration, kinds, below);
  }

  /** Whether a search may crash this server, given the number of servers. */
  public boolean mayCrash(int server, int serverNodes) {
    return crashing.isEmpty() || crashing.contains(kit.role(server, serverNodes).simpleName());
  }

  /** Its invariants as rules, in the author's order. */
  public List<RuleEntry> laws() {
    return declaration.laws().stream().map(Law::rule).toList();
  }

  /** As {@link #laws}, without those that a later lab teaches. */
  public List<RuleEntry> taughtLaws() {
    return declaration.laws().stream()
        .filter(law -> law.taughtIn.isEmpty() || law.taughtIn.equals(name))
        .map(Law::rule)
        .toList();
  }

  /** All rules that its runs can violate, with its invariants first. */
  public List<RuleEntry> rules() {
    return Stream.concat(laws().stream(), LabRules.ofEachLab().stream()).toList();
  }

  /**
   * Creates the checks for one run. Each event goes first to the invariants, because they name
   * causes, and then to the linearizability check.
   */
  public Consumer<TraceEvent> checks(Header header, Consumer<Finding> sink) {
    return checks(header, sink, configurations -> {});
  }

  /** The same with a meter for the configurations that the linearizability check examines. */
  public Consumer<TraceEvent> checks(Header header, Consumer<Finding> sink, LongConsumer meter) {
    List<TraceEvent> run = new ArrayList<>();
    LawChecks messages = checksOf(declaration.laws(), header, run, sink);
    ServiceChecks answers = new ServiceChecks(header, new RunIndex(run), model, sink, meter);
    List<Consumer<TraceEvent>> groups =
        below == null
            ? List.of()
            : kit.groups(header.peers()).stream()
                .map(group -> below.lawsOfGroup(header, group, run, sink))
                .toList();
    return event -> {
      run.add(event);
      for (int i = 0; i < groups.size(); i++) {
        groups.get(i).accept(event);
      }
      messages.on(event);
      answers.on(event);
    };
  }

  /** This lab's invariants, applied to a group of another lab's servers that it replicates. */
  private Consumer<TraceEvent> lawsOfGroup(
      Header header, List<Integer> group, List<TraceEvent> run, Consumer<Finding> sink) {
    List<Node> nodes = new ArrayList<>();
    for (Node node : header.nodes()) {
      boolean votes = group.contains(nodes.size());
      nodes.add(votes ? node : new Node(node.name(), Node.CLIENT));
    }
    LawChecks laws = checksOf(declaration.laws(), header.with(nodes), run, sink);
    return event -> {
      if (group.contains(event.peer())) {
        laws.on(event);
      }
    };
  }

  /**
   * Replaces each violation that reports a wrong result or a stall by the invariant violation that
   * explains it, if there is one.
   */
  public List<Finding> explained(List<Finding> findings, Header header, List<TraceEvent> run) {
    if (findings.stream().allMatch(finding -> finding.law() != null)) {
      return findings;
    }
    List<TraceEvent> seen = new ArrayList<>();
    List<Law> laws = declaration.laws();
    LawChecks messages = checksOf(laws, header, seen, finding -> {});
    for (TraceEvent event : run) {
      seen.add(event);
      messages.on(event);
    }
    return findings.stream()
        .map(messages::explained)
        .map(finding -> RejectionContext.addedTo(finding, laws, header, run))
        .map(finding -> UndoneWrite.addedTo(finding, header, run))
        .toList();
  }

  private LawChecks checksOf(
      List<Law> laws, Header header, List<TraceEvent> run, Consumer<Finding> sink) {
    Decoder decoder = new Decoder(client.getClassLoader(), kit.apiPackage());
    return new LawChecks(header, laws, decoder, kit.needsPeers(), run, sink);
  }

  /**
   * Adapts a page for students to the base that their course has chosen for this lab.
   *
   * @param protocols those that the page may name
   */
  public String inCourse(String page, List<ConsensusProtocol> protocols) {
    return kit.needsPeers()
        ? new BaseNames(protocols, ConsensusProtocol.below(this)).in(page)
        : page;
  }

  /** Adapts a source file of this lab, so that its roles name the course's base. */
  public String sourceInCourse(String source) {
    String call = ".on(\"%s\",";
    return LabLoader.declaredBase(declaration)
        .map(call::formatted)
        .map(own -> source.replace(own, call.formatted(ConsensusProtocol.below(this).name())))
        .orElse(source);
  }

  /** The folder of the student's own classes, below the project's. */
  public Path students(Path root) {
    return root.resolve(SolutionFinder.SKELETON_SOURCES).resolve(kit.origin());
  }

  /** The package of the student's own classes. */
  public String studentPackage() {
    return "paxoslab.student." + kit.origin();
  }

  /** The reference solution, moved into the package of the student's files. */
  public Sources referenceAsStudents(Path root) {
    Sources staff = sources(REFERENCE, root);
    Map<String, String> files = new TreeMap<>();
    staff
        .files()
        .forEach(
            (file, text) -> files.put(file, text.replace(staff.packageName(), studentPackage())));
    return new Sources(staff.name(), studentPackage(), files, staff.leftOut(), kit, staff.peers());
  }

  /** The folder of the seeded bugs, each of which patches the reference solution. */
  public Path faults() {
    return folder.resolve("faults");
  }

  /**
   * Finds the sources of a solution.
   *
   * @param spec {@code skeleton}, {@code reference}, a directory or an archive
   * @throws SolutionException if there is none, or it is rejected
   */
  public Sources sources(String spec, Path root) {
    Sources own = withoutPeers(spec, root);
    if (!kit.needsPeers()) {
      return own;
    }
    Optional<Sources> staffs = Labs.referenceBase(this, root);
    if (staffs.isPresent()) {
      return own.on(staffs.get(), false);
    }
    boolean together = !List.of("skeleton", REFERENCE).contains(spec);
    if (below != null) {
      return own.on(below.asCarrier(spec, root), together);
    }
    try {
      return own.on(SolutionFinder.sources(peers(spec, root), root), together);
    } catch (SolutionException e) {
      throw new SolutionException(
          "lab %s builds on the Paxos of part A: %s".formatted(name, e.getMessage()));
    }
  }

  /** Compiles the consensus protocol that replicates this lab's servers: Paxos or another lab. */
  public Solution carrier(String spec, Path root) {
    if (below == null) {
      return SolutionFinder.find(peers(spec, root), root);
    } else if (spec.equals(REFERENCE) && !Files.isDirectory(below.folder.resolve(REFERENCE))) {
      return ReferencePeers.of(below.kit, ConsensusProtocol.below(this).title(), root);
    }
    return SolutionFinder.compile(below.asCarrier(spec, root), root);
  }

  /**
   * The name of the solution that provides the peers. Durable servers need the durable reference.
   */
  public String peers(String spec, Path root) {
    boolean others =
        spec.equals(REFERENCE) && !durable().isEmpty() && SolutionFinder.hasDurable(root);
    return others ? SolutionFinder.DURABLE : spec;
  }

  /** The kinds of server that need a durable base, such as the peers of part D. */
  public Set<String> durable() {
    return declaration.servers().stream()
        .filter(Role::durable)
        .map(Role::className)
        .collect(Collectors.toSet());
  }

  /** As {@link #sources}, but without the consensus protocol, which another solution provides. */
  public Sources withoutPeers(String spec, Path root) {
    Path own = students(root);
    return switch (spec) {
      case "skeleton" ->
          Files.isDirectory(own)
              ? SolutionFinder.read(spec, own, studentPackage(), kit)
              : SolutionFinder.read(spec, origin().resolve(STUB), kit.origin() + "." + STUB, kit);
      case "reference" -> reference(folder);
      default -> SolutionFinder.read(spec, Path.of(spec), studentPackage(), kit);
    };
  }

  /** The folder of the lab in which students begin these classes. */
  public Path origin() {
    return folder.resolveSibling(kit.origin());
  }

  /** The reference in a folder. A lab that continues another has only the files that differ. */
  private Sources reference(Path of) {
    String begun = kit.origin() + "." + REFERENCE;
    Sources first = SolutionFinder.read(REFERENCE, origin().resolve(REFERENCE), begun, kit);
    return of.equals(origin())
        ? first
        : first.continuedIn(of.resolve(REFERENCE), of.getFileName() + "." + REFERENCE);
  }

  /**
   * This lab's solution as a base for other labs. The reference solution comes from the last lab
   * that continues this one.
   */
  public Sources asCarrier(String spec, Path root) {
    return spec.equals(REFERENCE) ? reference(Continuation.furthest(folder)) : sources(spec, root);
  }
}
