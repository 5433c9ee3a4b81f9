package paxoslab.visualizer.playback.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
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
 * @param bugLines by file name, the lines that a seeded bug adds or changes, which students may see
 */
public record RunSources(
    Map<String, List<String>> files,
    boolean changed,
    boolean isReference,
    Map<String, Snippet> bugLines) {
  public static final RunSources NONE = new RunSources(Map.of(), false, false);

  /** Sources without a seeded bug. */
  public RunSources(Map<String, List<String>> files, boolean changed, boolean isReference) {
    this(files, changed, isReference, Map.of());
  }

  /** Looks for the sources that a run names. */
  public static RunSources find(Header header) {
    Path root = ProjectRoot.ofProcess();
    String solution = header.solution();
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
      bug = SeededBugLines.nameIn(solutionName.servers());
      sources =
          header.lab().isEmpty()
              ? SolutionFinder.sources(solutionName.servers(), root)
              : Assignment.of(header, root)
                  .sources(solutionName.servers(), solutionName.base() == null, root);
    } catch (SolutionException e) {
      // A run can be viewed without its sources.
      return new RunSources(Map.of(), false, bug.isPresent());
    }
    Map<String, List<String>> files = new TreeMap<>();
    sources.files().forEach((name, text) -> files.put(name, text.lines().toList()));
    String recordedDigest = header.solutionSha256();
    boolean changed = recordedDigest != null && !sources.wereIn(recordedDigest);
    if (bug.isPresent()) {
      InstalledLab lab = header.lab().isEmpty() ? null : Assignment.of(header, root).lab();
      return new RunSources(
          files,
          changed,
          true,
          changed ? Map.of() : SeededBugLines.find(bug.get(), sources, lab, root));
    }
    return new RunSources(files, changed, !sources.packageName().startsWith("paxoslab.student"));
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
    return isReference ? new RunSources(Map.of(), changed, true, bugLines) : this;
  }
}
