package paxoslab.visualizer.playback.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Header;
import paxoslab.wire.Place;

/**
 * The source code that a run was recorded with.
 *
 * @param files the lines by file name, such as {@code PaxosPeer.java}; empty if unavailable
 * @param changed true if the sources have changed since the run
 * @param isReference true for the reference solution, which students must not see, even if it has a
 *     seeded (deliberate) bug
 * @param seededBug null if the run has none, or this tree doesn't know it
 * @param missing true if the run names sources that can't be found
 */
public record RunSources(
    Map<String, List<String>> files,
    boolean changed,
    boolean isReference,
    @Nullable BugDiff seededBug,
    boolean missing) {
  public static final RunSources NONE = new RunSources(Map.of(), false, false);

  /** Sources without a seeded bug. */
  public RunSources(Map<String, List<String>> files, boolean changed, boolean isReference) {
    this(files, changed, isReference, /* seededBug= */ null, /* missing= */ false);
  }

  /** Looks for the sources that a run names. */
  public static RunSources find(Header header) {
    return read(header, header.solution());
  }

  /** The same, but if they have moved or changed, takes those that {@code --solution} names. */
  public static RunSources find(Header header, @Nullable String solutionOption) {
    RunSources recorded = find(header);
    if (solutionOption == null || !(recorded.missing || recorded.changed)) {
      return recorded;
    }
    return read(header, solutionOption);
  }

  private static RunSources read(Header header, @Nullable String solution) {
    Path root = ProjectRoot.ofProcess();
    if (solution == null) {
      Labs.tryLoadForDisplay(header, root);
      return NONE;
    }
    Labs.tryLoad(header, root);
    Sources sources;
    Optional<String> bug = Optional.empty();
    try {
      // When servers run on another solution's peers, only the servers are the student's.
      SolutionName solutionName = SolutionName.parse(solution);
      // A moved copy of the reference with a seeded bug must stay hidden.
      String recorded = Objects.requireNonNullElse(header.solution(), solution);
      bug =
          SeededBugLines.nameIn(SolutionName.parse(recorded).servers())
              .or(() -> SeededBugLines.nameIn(solutionName.servers()));
      sources =
          header.lab().isEmpty()
              ? SolutionFinder.sources(solutionName.servers(), root)
              : Assignment.of(header, root)
                  .sources(solutionName.servers(), solutionName.base() == null, root);
    } catch (SolutionException _) {
      // A run can be viewed without its sources.
      BugDiff described =
          bug.map(name -> SeededBugLines.find(name, Map.of(), header, root)).orElse(null);
      return new RunSources(Map.of(), false, bug.isPresent(), described, /* missing= */ true);
    }
    Map<String, List<String>> files = new TreeMap<>();
    sources.files().forEach((name, text) -> files.put(name, text.lines().toList()));
    String recordedDigest = header.solutionSha256();
    boolean changed = recordedDigest != null && !sources.wereIn(recordedDigest);
    Map<String, String> runFiles = changed ? Map.of() : sources.files();
    // The demo's peer plays a student's solution, so its code is shown like one.
    BugDiff seededBug =
        bug.isPresent()
            ? SeededBugLines.find(bug.get(), runFiles, header, root)
            : SeededBugLines.findInDemo(solution, runFiles, root);
    boolean isReference = bug.isPresent() || !sources.packageName().startsWith("paxoslab.student");
    return new RunSources(files, changed, isReference, seededBug, /* missing= */ false);
  }

  public Optional<String> text(Place line) {
    List<String> lines = files.getOrDefault(line.file(), List.of());
    boolean exists = line.line() >= 1 && line.line() <= lines.size();
    return exists ? Optional.of(lines.get(line.line() - 1)) : Optional.empty();
  }

  /** True if the sources are available and aren't the reference solution's. */
  public boolean isStudents() {
    return !files.isEmpty() && !isReference;
  }

  /** The sources that an export may contain. Students may get it, so it must omit the reference. */
  public RunSources withoutReference() {
    if (!isReference) {
      return this;
    }
    BugDiff hidden = seededBug == null ? null : seededBug.withoutReference();
    return new RunSources(Map.of(), changed, true, hidden, missing);
  }
}
