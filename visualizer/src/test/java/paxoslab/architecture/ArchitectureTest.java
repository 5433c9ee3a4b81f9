package paxoslab.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.ChildMain;
import paxoslab.cli.common.Build;
import paxoslab.config.ProjectRoot;
import paxoslab.os.HeldFiles;
import paxoslab.solution.Sources;
import paxoslab.trace.TextOnlyFindings;
import paxoslab.trace.TraceEvent.Deaf;
import paxoslab.trace.TraceEvent.Heal;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.playback.Timeline;

/** Which package may import which, and what only some classes may do. */
@Tag("slow")
class ArchitectureTest {
  private static JavaClasses main;

  private static List<SourcePackage> packages;

  private static final Path PAGE = ProjectRoot.ofProcess().resolve("docs/architecture.md");

  /** Such as {@code run["<b>run</b>: one stimulus at a time<br/>sim · child"]}. */
  private static final Pattern LAYER =
      Pattern.compile("(?m)^ +(\\w+)\\[\"[^\"]*<br/>([^\"<]*)\"]$");

  private static final Pattern ARROW = Pattern.compile("(?m)^ +(\\w+) --> (\\w+(?: & \\w+)*)$");

  /** The types of the students' API that each protocol needs. */
  private static final Set<String> ENGINE =
      Set.of(
          "Disk",
          "Env",
          "Group",
          "NoReplyException",
          "OwnMessages",
          "Replicated",
          "Request",
          "RpcFuture",
          "StateMachine");

  /** The packages that serve only Paxos and its store. */
  private static final Set<String> PAXOS_PACKAGES =
      Set.of("check.ballots", "check.paxos", "check.store", "diagnose.paxos", "localize.paxos");

  /** The graded tests and tools of Paxos, and the visualizer, which has its own rule below. */
  private static final Set<String> EXEMPT =
      Set.of("bench", "graded", "net", "restart", "store", "visualizer");

  /** The classes of the other packages that use those packages or Paxos's part of the API. */
  private static final Set<String> KNOW_PAXOS =
      Set.of(
          "check.Checks",
          "check.GroupChecks",
          "check.restart.CrashMidRequest",
          "check.restart.ForgottenInstance",
          "child.EffectValidator",
          "child.HostCodecs",
          "child.PeerEffectCodecs",
          "cli.run.FindingsText",
          "course.results.Leaderboard",
          "diagnose.CallOutcome",
          "diagnose.EventText",
          "diagnose.Explanation",
          "diagnose.OperationHistory",
          "diagnose.GuidingQuestion",
          "diagnose.QuorumSummary",
          "diagnose.ServerLog",
          "diagnose.Step",
          "diagnose.StoreLogSection",
          "diagnose.StoreText",
          "diagnose.ViolationHeadline",
          "diagnose.resources.Account",
          "diagnose.resources.NodeHistory",
          "diagnose.resources.TaskLeak",
          "diagnose.resources.ValueLeak",
          "diagnose.service.NeedlessProposals",
          "diagnose.service.ClientRetries",
          "explore.RunCoverage",
          "explore.ScheduleRun",
          "explore.Strategy",
          "host.Effect",
          "host.local.LocalHost",
          "host.local.Marshal",
          "host.local.PeerEnv",
          "host.local.ValueAudit",
          "host.local.WatchedPaxos",
          "host.local.Watches",
          "host.node.GroupLog",
          "host.node.NodeFactory",
          "host.node.PaxosGroup",
          "host.node.StudentObjects",
          "junit.AcceptedCondition",
          "junit.Client",
          "junit.Cluster",
          "junit.Store",
          "junit.swarm.EdgeValues",
          "localize.CauseRanking",
          "localize.RunInspector",
          "localize.StallReport",
          "localize.StoppedRun",
          "recorder.ObjectReader",
          "scenario.PendingProposal",
          "scenario.Supervisor",
          "sim.Knowledge",
          "trace.EventDecoder",
          "trace.RecordType",
          "trace.TraceEvent",
          "wire.Messages");

  /** The classes that describe, draw or repeat a single heal or deafness, and keep no state. */
  private static final Set<String> REACT_TO_ONE_FAULT_EVENT =
      Set.of(
          "check.GroupChecks",
          "check.ballots.LivelockDetector",
          "diagnose.EventText",
          "visualizer.branch.OutcomeEventSelector",
          "visualizer.cluster.ClusterHeadlines",
          "visualizer.cluster.live.Reenactment",
          "visualizer.drawing.EventMarks",
          "visualizer.drawing.layout.BallotAxis",
          "visualizer.gallery.EventSelector",
          "visualizer.gallery.ExhibitRecorder",
          "visualizer.playback.EventMessages",
          "visualizer.playback.selection.ViolationDiagramEvents");

  /** The packages that a child JVM has, and annotations, which it doesn't need. */
  private static final Pattern IN_CHILD_JVM =
      Pattern.compile(
          "(paxoslab\\.api|javax?|jdk|com\\.sun|org\\.objectweb\\.asm|org\\.jspecify)\\.");

  /** A child JVM loads these classes, but doesn't call the methods that have these dependencies. */
  private static final Set<String> USED_ONLY_BY_THE_PARENT =
      Set.of(
          "intake.Intake → intake.SubmissionCollector",
          "intake.Intake → intake.SubmissionEntries",
          "solution.Sources → util.TextDecoder");

  /** The simulator and the checks, whose results must depend only on the seed. */
  private static final String[] DETERMINISTIC = {
    "paxoslab.host..",
    "paxoslab.sim..",
    "paxoslab.guard..",
    "paxoslab.check..",
    "paxoslab.lab..",
    "paxoslab.history.."
  };

  @BeforeAll
  static void read() throws IOException {
    packages = SourcePackage.all();
    Set<String> sources = new HashSet<>();
    for (SourcePackage one : packages) {
      one.classes().forEach(type -> sources.add(one.qualified().replace('.', '/') + "/" + type));
    }
    // Maven gives other modules as folders or as jars, and the helpers of their tests likewise.
    main =
        new ClassFileImporter()
            .withImportOption(place ->
                sources.contains(
                    place.asURI().toString().replaceAll(".*/(?=paxoslab/)|(\\$.*)?\\.class$", "")))
            .importPackages("paxoslab");
  }

  /** These are many objects, and each collection of garbage in a later test would visit them. */
  @AfterAll
  static void forget() {
    main = null;
  }

  /** The student API and the general helpers are free to all. */
  @Test
  void packagesImportWhatTheirPackageInfoSays() throws IOException {
    List<String> all = packages.stream().map(SourcePackage::name).toList();
    assertThat(all).doesNotHaveDuplicates();
    for (SourcePackage one : packages) {
      assertThat(all).as(one.name()).containsAll(one.imports());
      Set<String> used = new TreeSet<>();
      main.getPackage(one.qualified())
          .getClassDependenciesFromThisPackage()
          .forEach(use -> used.add(use.getTargetClass().getPackageName()));
      used.removeIf(
          target -> !target.startsWith("paxoslab.") || target.matches("paxoslab\\.(api|util)"));
      assertThat(one.imports().stream().map("paxoslab."::concat)).as(one.name()).containsAll(used);
    }
  }

  /** The layers of docs/architecture.md hold the engine, and its imports follow their arrows. */
  @Test
  void importsFollowTheArrowsOfTheDiagram() throws IOException {
    String page = section("## Packages");
    Map<String, String> layers = new TreeMap<>();
    Matcher layer = LAYER.matcher(page);
    while (layer.find()) {
      for (String name : layer.group(2).split(" · ")) {
        assertThat(layers.put(name, layer.group(1))).as(name).isNull();
      }
    }
    Map<String, Set<String>> below = new TreeMap<>();
    layers.values().forEach(name -> below.put(name, new TreeSet<>(Set.of(name))));
    Matcher arrow = ARROW.matcher(page);
    while (arrow.find()) {
      below.get(arrow.group(1)).addAll(List.of(arrow.group(2).split(" & ")));
    }
    // An arrow's end has arrows of its own: as many passes as there are layers follow all of them.
    layers.forEach((name, of) ->
        below.values().forEach(ends -> List.copyOf(ends).forEach(e -> ends.addAll(below.get(e)))));

    List<SourcePackage> engine =
        packages.stream().filter(one -> one.module().equals("engine")).toList();
    assertThat(layers.keySet()).isEqualTo(topLevels(engine));
    for (SourcePackage one : engine) {
      for (String imported : one.imports()) {
        assertThat(below.get(layers.get(SourcePackage.topLevel(one.name()))))
            .as(one.name() + " → " + imported)
            .contains(layers.get(SourcePackage.topLevel(imported)));
      }
    }
  }

  private static String section(String heading) throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf(heading);
    return page.substring(begin, page.indexOf("\n## ", begin));
  }

  private static Set<String> topLevels(List<SourcePackage> some) {
    return some.stream().map(one -> SourcePackage.topLevel(one.name())).collect(toSet());
  }

  @Test
  void onlyTheListedClassesOfGeneralPackagesKnowPaxos() {
    assertThat(packages).extracting(SourcePackage::name).containsAll(PAXOS_PACKAGES);
    Set<String> know = new TreeSet<>();
    for (JavaClass type : main) {
      boolean usesPaxos =
          type.getDirectDependenciesFromSelf().stream()
              .anyMatch(use -> isPaxos(use.getTargetClass().getBaseComponentType()));
      if (usesPaxos
          && !isPaxos(type)
          && !EXEMPT.contains(SourcePackage.topLevel(outerClass(type)))) {
        know.add(outerClass(type));
      }
    }
    assertThat(know).hasSameElementsAs(KNOW_PAXOS);
  }

  private static boolean isPaxos(JavaClass type) {
    String name = type.getPackageName().replaceFirst("^paxoslab\\.", "");
    if (name.equals("api")) {
      return !ENGINE.contains(type.getSimpleName());
    }
    return PAXOS_PACKAGES.contains(name);
  }

  private static String outerClass(JavaClass type) {
    return type.getName().replaceFirst("^paxoslab\\.", "").replaceFirst("\\$.*", "");
  }

  @Test
  void packagesHaveNoCycles() {
    assertThat(inCycles(name -> name)).isEmpty();
    assertThat(inCycles(name -> name.split("\\.", 3)[1])).as("top-level packages").isEmpty();
  }

  /**
   * The imports among the slices that are in a cycle, or lead to one. ArchUnit's own rule takes
   * seconds, as it describes every dependency of every class.
   *
   * @param slice gives the slice of a package
   */
  private static Map<String, Set<String>> inCycles(UnaryOperator<String> slice) {
    Map<String, Set<String>> imports = new TreeMap<>();
    for (JavaClass type : main) {
      String from = slice.apply(type.getPackageName());
      type.getDirectDependenciesFromSelf().stream()
          .map(use -> use.getTargetClass().getBaseComponentType().getPackageName())
          .filter(name -> name.startsWith("paxoslab."))
          .map(slice)
          .filter(to -> !to.equals(from))
          .forEach(imports.computeIfAbsent(from, any -> new TreeSet<>())::add);
    }
    for (int before = -1; before != imports.size(); ) {
      before = imports.size();
      imports.values().forEach(used -> used.retainAll(imports.keySet()));
      imports.values().removeIf(Set::isEmpty);
    }
    return imports;
  }

  /** Whoever tracks the network's state must handle heals, so only these may see one. */
  @Test
  void onlyTopologyDerivesTheFaultsInForce() {
    Set<String> users = new TreeSet<>();
    for (JavaClass type : main) {
      boolean seesFaultsEnd =
          type.getDirectDependenciesFromSelf().stream()
              .map(use -> use.getTargetClass().getName())
              .anyMatch(List.of(Heal.class.getName(), Deaf.class.getName())::contains);
      String topLevel = SourcePackage.topLevel(outerClass(type));
      if (seesFaultsEnd && !List.of("net", "sim", "topology", "trace").contains(topLevel)) {
        users.add(outerClass(type));
      }
    }
    assertThat(users).hasSameElementsAs(REACT_TO_ONE_FAULT_EVENT);
  }

  /** A child JVM's class path has no library but ASM, and a missing class would fail a student. */
  @Test
  void childJvmNeedsNoOtherLibrary() {
    // Rewritten student code calls the guard.
    Set<JavaClass> reached = new HashSet<>(main.getPackage("paxoslab.guard").getClasses());
    reached.add(main.get(ChildMain.class));
    Queue<JavaClass> pending = new ArrayDeque<>(reached);
    Set<String> missing = new TreeSet<>();
    while (!pending.isEmpty()) {
      JavaClass type = pending.remove();
      for (Dependency use : type.getDirectDependenciesFromSelf()) {
        JavaClass target = use.getTargetClass().getBaseComponentType();
        String edge = outerClass(type) + " → " + outerClass(target);
        if (main.contain(target.getName())) {
          if (!USED_ONLY_BY_THE_PARENT.contains(edge) && reached.add(target)) {
            pending.add(target);
          }
        } else if (!target.isPrimitive() && !IN_CHILD_JVM.matcher(target.getName()).lookingAt()) {
          missing.add(edge);
        }
      }
    }
    assertThat(reached).contains(main.get(Sources.class));
    assertThat(missing).isEmpty();
  }

  @Test
  void onlyTheWindowUsesJavaFx() {
    noClasses()
        .that()
        .resideOutsideOfPackages("paxoslab.visualizer.view..", "paxoslab.visualizer.commands..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("javafx..")
        .check(main);
  }

  @Test
  void diagramsAskTheProtocolAndNotWhichOneItIs() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "paxoslab.visualizer.drawing..",
            "paxoslab.visualizer.cluster..",
            "paxoslab.visualizer.playback.selection..")
        .should()
        .callMethod(Timeline.class, "isPaxos")
        .orShould()
        .callMethod(Timeline.class, "isPaxosAlone")
        .check(main);
  }

  @Test
  void onlyTheCommandLineAndPeersWriteToTheConsole() {
    noClasses()
        .that()
        .resideOutsideOfPackage("paxoslab.cli..")
        .and()
        .doNotHaveFullyQualifiedName("paxoslab.host.local.PeerPrint")
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .check(main);
  }

  @Test
  void simulatorAndChecksUseNoClockAndNoUnseededRandomness() {
    noClasses()
        .that()
        .resideInAnyPackage(DETERMINISTIC)
        .should()
        .callMethod(Thread.class, "sleep", long.class)
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "identityHashCode", Object.class)
        .orShould()
        .callMethod(Math.class, "random")
        .orShould()
        .callConstructor(Random.class)
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(ThreadLocalRandom.class, Clock.class, Instant.class)
        .check(main);
  }

  /** The launchers run Build as a single source file, so it can't use HeldFiles. */
  @Test
  void filesAreMovedAndDeletedThroughHeldFiles() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(HeldFiles.class, Build.class)
        .should()
        .callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
        .orShould()
        .callMethod(Files.class, "delete", Path.class)
        .orShould()
        .callMethod(Files.class, "deleteIfExists", Path.class)
        .check(main);
  }

  @Test
  void onlyTheTraceReaderInfersFromAViolationsText() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(TraceReader.class, TextOnlyFindings.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(TextOnlyFindings.class)
        .check(main);
  }

  @Test
  void onlyTheCarrierPoolStartsThreads() {
    noClasses()
        .that()
        .resideInAnyPackage(DETERMINISTIC)
        .and()
        .doNotHaveFullyQualifiedName("paxoslab.host.CarrierPool")
        .should()
        .callMethod(Thread.class, "start")
        .check(main);
  }

  @Test
  void virtualTimeIsIndependentOfFloatingPointLibraries() {
    noClasses()
        .that()
        .resideInAPackage("paxoslab.sim..")
        .should()
        .callMethod(Math.class, "exp", double.class)
        .orShould()
        .callMethod(Math.class, "log", double.class)
        .orShould()
        .callMethod(Math.class, "pow", double.class, double.class)
        .because("only StrictMath gives the same bits on every machine")
        .check(main);
  }

  @Test
  void importedClassesAreThoseOfAllModules() {
    for (SourcePackage one : packages) {
      assertThat(one.classes()).allMatch(type -> main.contain(one.qualified() + "." + type));
    }
  }
}
