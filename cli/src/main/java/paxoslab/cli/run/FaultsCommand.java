package paxoslab.cli.run;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Json;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.LabNames;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.config.Nearest;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultRound;
import paxoslab.faults.FaultTrial;
import paxoslab.faults.FaultVerdict;
import paxoslab.lab.InstalledLab;
import paxoslab.report.ResultsFile;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.util.LineWrap;
import paxoslab.util.Phrases;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WrittenFiles;
import paxoslab.wire.Brief;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "faults",
    description = "Check that the tests detect each seeded bug (mutation testing).",
    footer = {
      "",
      "Examples:",
      "  ./lab faults",
      "  ./lab faults --only acceptor           all bugs whose names start with it",
      "  ./lab faults --only proposer,learner --all",
      "  ./lab faults --lab counter             the bugs of another lab",
      "  ./lab faults --list                    list the bugs without running them",
      "",
      "Exit status: 0 every bug is detected by its rule, 1 some bug is not, 2 some",
      "bug no longer applies to the reference's sources, or there is none."
    })
public final class FaultsCommand extends LabCommand {
  /** Where a row's text begins, behind its verdict. */
  private static final int TEXT_COLUMN = 9;

  private static final int MAX_NAME_WIDTH = 43;

  private static final int LONGEST = 130;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      split = ",",
      description = "Only these bugs; a prefix selects every name that starts with it.")
  private List<String> only = List.of();

  @Option(
      names = "--lab",
      paramLabel = "LAB",
      description =
          "Only the bugs of this part (A, B or D), or of this lab in the folder labs. Default: A, B and D.")
  private @Nullable String lab;

  @Option(
      names = "--all",
      description = "Run all tests instead of stopping when the rule detects the bug.")
  private boolean all;

  @Option(names = "--json", description = "Print the verdicts as JSON.")
  private boolean json;

  @Option(names = "--list", description = "Run nothing, and describe each bug.")
  private boolean list;

  @Override
  public Integer call() throws IOException, InterruptedException {
    // Without --lab, any part stands for Paxos.
    Assignment asked =
        lab == null ? Part.A : Assignment.of(LabNames.canonical(lab, root()), root());
    boolean isOnePart = lab != null && asked instanceof Part;
    List<FaultFile> faults =
        chosen(
            known(asked, root()).stream()
                .filter(fault -> !isOnePart || fault.part().equals(asked.name()))
                .toList());
    if (list) {
      print(json ? json(faults, FaultsCommand::json) : names(faults));
      return ExitStatus.PASSED;
    }
    if (faults.isEmpty()) {
      throw new UserError(
          "there is no seeded bug to check; add a .fault file to " + asked.seededBugFolder(root()));
    }
    List<FaultVerdict> verdicts =
        switch (asked) {
          case Part _ -> ofPaxos(faults);
          case LabAssignment(InstalledLab installed) -> ofLab(installed, faults);
        };
    print(json ? json(verdicts, FaultsCommand::json) : summary(verdicts));
    return verdicts.stream().allMatch(FaultVerdict::asDemanded)
        ? ExitStatus.PASSED
        : ExitStatus.FAILED;
  }

  private static String names(List<FaultFile> faults) {
    return faults.stream()
        .map(fault -> "%s\n    %s\n".formatted(fault.name(), fault.title()))
        .collect(Collectors.joining());
  }

  private List<FaultVerdict> ofLab(InstalledLab its, List<FaultFile> faults)
      throws InterruptedException {
    return run(new FaultTrial(its.referenceInStudentPackage(root()), LessonMethod.of(its)), faults);
  }

  private List<FaultVerdict> ofPaxos(List<FaultFile> faults)
      throws IOException, InterruptedException {
    List<FaultVerdict> verdicts = new ArrayList<>();
    for (Part part : Part.values()) {
      List<FaultFile> its =
          faults.stream().filter(fault -> fault.part().equals(part.name())).toList();
      if (!its.isEmpty()) {
        verdicts.addAll(run(new FaultTrial(correct(part, root()), part.lessons()), its));
      }
    }
    return verdicts;
  }

  /** The known faults of a lab, or of all parts of Paxos. */
  public static List<FaultFile> known(Assignment assignment, Path root) {
    List<RuleEntry> rules =
        switch (assignment) {
          case Part _ -> {
            sources(root);
            yield Rules.ALL;
          }
          case LabAssignment(InstalledLab lab) -> lab.rules();
        };
    return FaultFile.all(assignment.seededBugFolder(root), rules);
  }

  /** The reference's sources; only the staff's tree has them. */
  public static Path sources(Path root) {
    Path sources = root.resolve(SolutionFinder.REFERENCE_SOURCES);
    if (!Files.isDirectory(sources)) {
      throw new UserError(
          "there is no reference solution here ("
              + sources
              + "); only a clone of the repository has it");
    }
    return sources;
  }

  public static Path catalogue(Path root) {
    return Part.A.seededBugFolder(root);
  }

  /** The solution into which a part's faults are put: text by file name. */
  private static Map<String, String> correct(Part part, Path root) {
    return part.referenceInStudentPackage(root).files();
  }

  /** The fault with this name. */
  static FaultFile named(String name, Assignment lab, Path root) {
    List<FaultFile> known = known(lab, root);
    return known.stream()
        .filter(fault -> fault.name().equals(name))
        .findFirst()
        .orElseThrow(() -> none(name, known, lab instanceof Part ? null : lab.name()));
  }

  /** Writes the reference with a known fault in it, to be graded like any solution. */
  public static Path written(String name, Assignment lab, Surroundings surroundings)
      throws IOException {
    Path root = surroundings.root();
    FaultFile fault = named(name, lab, root);
    Path all = surroundings.output().resolve("faults");
    Path folder = all.resolve(name);
    Map<String, byte[]> contents = new TreeMap<>();
    withFault(fault, lab, root)
        .forEach((path, text) -> contents.put(path, text.getBytes(StandardCharsets.UTF_8)));
    new WrittenFiles(all, name).replace(folder, contents);
    // Any other source would be graded together with the bug.
    List<Path> own = contents.keySet().stream().map(folder::resolve).toList();
    for (Path file : Folders.files(folder)) {
      if (file.toString().endsWith(".java") && !own.contains(file)) {
        WrittenFiles.renameAsKept(file);
      }
    }
    return folder;
  }

  /** The reference's sources with a seeded bug, by path. */
  private static Map<String, String> withFault(FaultFile fault, Assignment assignment, Path root) {
    return switch (assignment) {
      case Part _ -> fault.apply(correct(Part.valueOf(fault.part()), root));
      case LabAssignment(InstalledLab lab) -> withFault(fault, lab, root);
    };
  }

  private static Map<String, String> withFault(FaultFile fault, InstalledLab lab, Path root) {
    Sources correct = lab.referenceInStudentPackage(root);
    Map<String, String> sources = new TreeMap<>(fault.apply(correct.files()));
    Sources peers = correct.peers();
    if (peers != null) {
      Map<String, String> base =
          lab.baseLab() == null
              ? FaultTrial.student(peers.files())
              : lab.baseLab().referenceInStudentPackage(root).files();
      // In a separate folder, because the lab may have files of the same names.
      base.forEach((file, text) -> sources.put("partA/" + file, text));
    }
    return sources;
  }

  /** Writes sources into a folder, which can then be graded. */
  public static Path write(Path folder, Map<String, String> sources) throws IOException {
    Files.createDirectories(folder);
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Files.writeString(folder.resolve(source.getKey()), source.getValue());
    }
    return folder;
  }

  private static UserError none(String name, List<FaultFile> known, @Nullable String lab) {
    List<String> longer =
        known.stream().map(FaultFile::name).filter(one -> one.startsWith(name)).toList();
    if (!longer.isEmpty()) {
      return new UserError(
          "no seeded bug %s; there are %s".formatted(name, String.join(", ", longer)));
    }
    String near = Nearest.of(name, known.stream().map(FaultFile::name).toList());
    return new UserError(
        "no seeded bug %s; did you mean %s? \"./lab faults %s--list\" names all"
            .formatted(name, near, lab == null ? "" : "--lab " + lab + " "));
  }

  private List<FaultFile> chosen(List<FaultFile> known) {
    if (only.isEmpty()) {
      return known;
    }
    for (String name : only) {
      if (known.stream().noneMatch(f -> f.name().startsWith(name))) {
        throw none(name, known, lab);
      }
    }
    return known.stream().filter(f -> only.stream().anyMatch(f.name()::startsWith)).toList();
  }

  private List<FaultVerdict> run(FaultTrial trial, List<FaultFile> faults)
      throws InterruptedException {
    try (Progress progress = progress()) {
      progress.now("compiling");
      AtomicInteger told = new AtomicInteger();
      return new FaultRound(trial)
          .run(
              faults,
              all,
              verdict -> {
                if (!json) {
                  progress.clear();
                  print(row(verdict));
                }
                progress.now(next(faults, told.incrementAndGet()));
              });
    }
  }

  private static String next(List<FaultFile> faults, int told) {
    return told == faults.size()
        ? ""
        : String.format(
            Locale.ROOT, "%d of %d  %s", told + 1, faults.size(), faults.get(told).name());
  }

  /** Two lines about a fault: whether it was noticed, and by which rule. */
  private String row(FaultVerdict verdict) {
    String mark = verdict.asDemanded() ? palette().good("noticed") : palette().bad("MISSED ");
    String seen = seen(verdict);
    String name = verdict.fault().name();
    int room = LineWrap.WIDTH - TEXT_COLUMN - seen.length() - 2;
    String reason = verdict.asDemanded() ? "" : indented(why(verdict)) + "\n";
    String said =
        verdict.finding() == null ? verdict.fault().title() : firstLine(verdict.finding().text());
    return "%s  %s  %s\n%s%s\n"
        .formatted(
            mark,
            StringUtils.rightPad(name, Math.min(MAX_NAME_WIDTH, room)),
            seen,
            reason,
            palette().faint(indented(said)));
  }

  private static String indented(String text) {
    return " ".repeat(TEXT_COLUMN) + LineWrap.hangingIndent(TEXT_COLUMN, text);
  }

  private String seen(FaultVerdict verdict) {
    if (verdict.finding() == null) {
      return "nowhere in " + verdict.runs() + " runs";
    }
    return "%s  %s (%d of %d runs)"
        .formatted(
            verdict.lesson(), verdict.finding().ruleId(), verdict.noticedRuns(), verdict.runs());
  }

  private static String why(FaultVerdict verdict) {
    String rule = verdict.fault().rule();
    return switch (verdict.noticed()) {
      case BY_ITS_RULE -> "";
      case BY_ANOTHER_RULE -> rule + " should have detected it; another rule did";
      case BY_A_BOUND_ONLY ->
          rule + " should have detected it; only a time or message limit was exceeded";
      case NO -> rule + " should have detected it";
    };
  }

  private static String firstLine(String text) {
    return Brief.fit(text.lines().findFirst().orElse(""), LONGEST);
  }

  private String summary(List<FaultVerdict> verdicts) {
    long missed = verdicts.stream().filter(v -> !v.asDemanded()).count();
    String text =
        missed == 0
            ? palette()
                .good(Phrases.count(verdicts.size(), "fault") + ", each detected by its rule")
            : palette()
                .bad(
                    "%d of %d seeded bugs not detected by their rule"
                        .formatted(missed, verdicts.size()));
    return "\n" + text + "\n";
  }

  private static <T> String json(List<T> faults, Function<T, JsonObject> one) {
    JsonObject all = Json.document("paxoslab-faults");
    all.add("faults", Json.array(faults, one));
    return Json.text(all);
  }

  private static JsonObject json(FaultFile fault) {
    JsonObject json = new JsonObject();
    json.addProperty("name", fault.name());
    json.addProperty("title", fault.title());
    json.addProperty("rule", fault.rule());
    return json;
  }

  private static JsonObject json(FaultVerdict verdict) {
    JsonObject json = json(verdict.fault());
    json.addProperty(
        "noticed", verdict.noticed().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    json.addProperty("lesson", verdict.lesson());
    json.addProperty("noticedRuns", verdict.noticedRuns());
    json.addProperty("runs", verdict.runs());
    if (verdict.finding() != null) {
      json.add("finding", ResultsFile.finding(verdict.finding()));
    }
    return json;
  }
}
