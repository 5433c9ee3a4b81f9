package paxoslab.bundle;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import paxoslab.intake.LeftOut;
import paxoslab.intake.SubmissionLimits;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * A student's submission: the sources that will be graded with their lengths, and nothing else.
 *
 * @param warnings notes on errors outside the checked scope, and on code that slows down the tests
 * @param stubs the files among the three of the lab that are missing or as the student got them
 */
@SuppressWarnings("ArrayRecordComponent") // the bytes are written, never compared
public record SubmissionArchive(
    Solution solution,
    SortedMap<String, Integer> files,
    List<LeftOut> leftOut,
    List<String> warnings,
    List<String> stubs,
    byte[] zip) {
  private static final String PEER = "PaxosPeer.java";
  private static final List<String> STORE = List.of("KvServer.java", "KvStoreClient.java");

  /**
   * Reads, checks and packs a solution.
   *
   * @param scope the code that is checked; the zip holds every file regardless
   */
  public static SubmissionArchive of(
      Assignment assignment, String spec, SourceScope scope, Path root) {
    return of(assignment, spec, assignment.sources(spec, root).scopedTo(scope), root);
  }

  /** The same without the protocol that the assignment builds on. */
  public static SubmissionArchive withoutBase(Assignment assignment, String spec, Path root) {
    Sources service = assignment.sourcesWithoutPeers(spec, root).scopedTo(SourceScope.SERVICE);
    return of(assignment, spec, service, root);
  }

  private static SubmissionArchive of(
      Assignment assignment, String spec, Sources sources, Path root) {
    String wanted =
        switch (assignment) {
          case Part _ -> SolutionCompiler.STUDENT_PACKAGE;
          case LabAssignment(InstalledLab lab) -> lab.studentPackage();
        };
    if (!sources.packageName().equals(wanted)) {
      throw new SolutionException(spec + ": a submission belongs to package " + wanted);
    }
    Solution solution = SolutionFinder.compile(sources, root);
    if (!solution.refusals().isEmpty()) {
      StringBuilder refusals = new StringBuilder(spec + ": this submission would be rejected");
      solution.refusals().forEach(refusal -> refusals.append("\n  ").append(refusal));
      throw new SolutionException(refusals.toString());
    }
    ConsensusProtocol base = assignment.baseProtocol();
    return pack(sources, solution, base.isPaxos() ? Part.A.label() : base.name());
  }

  /** Packs it; {@code base} is the lab on which its servers stand, if they do on any. */
  private static SubmissionArchive pack(Sources sources, Solution solution, String base) {
    SortedMap<String, Integer> sizes = new TreeMap<>();
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (Sources part = sources; part != null; part = part.peers()) {
      String folder = part.packageName().replace('.', '/') + "/";
      String shown = part == sources ? "" : base + ": ";
      part.files()
          .forEach((name, text) -> {
            byte[] content = text.getBytes(StandardCharsets.UTF_8);
            sizes.put(shown + name, content.length);
            files.put(folder + name, content);
          });
    }
    byte[] zip = ZipFile.pack(files);
    if (zip.length > SubmissionLimits.MAX_SOURCE_BYTES) {
      throw new SolutionException(
          sources.name() + ": the zip would be bigger than a submission may be; shorten it");
    }
    List<String> wanted = new ArrayList<>(sources.kit().files());
    if (sources.kit().isPaxos()) {
      wanted.add(PEER);
      wanted.addAll(STORE);
    }
    List<String> stubs = wanted.stream().filter(file -> isStub(sources, file)).toList();
    return new SubmissionArchive(
        solution, sizes, sources.leftOut(), solution.buildNotes(sources), stubs, zip);
  }

  public boolean untouched() {
    return solution.kit().isPaxos()
        ? stubs.contains(PEER)
        : stubs.containsAll(solution.kit().files());
  }

  public boolean storeUntouched() {
    return stubs.containsAll(STORE);
  }

  /** What a store that was begun still lacks: its server, or its client. */
  public Optional<String> storeLacks() {
    return storeUntouched() ? Optional.empty() : STORE.stream().filter(stubs::contains).findFirst();
  }

  /** True also if there is no such file. */
  private static boolean isStub(Sources sources, String file) {
    return StubCheck.isStub(sources.files().getOrDefault(file, ""));
  }
}
