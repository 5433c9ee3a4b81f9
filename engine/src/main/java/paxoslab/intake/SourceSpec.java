package paxoslab.intake;

import java.util.List;

/**
 * Describes the sources to look for in a submission.
 *
 * @param packageName the solution's package; its sources may be in any folder
 * @param files the files whose classes are loaded by name; the first is the required main source
 * @param api the package of the lab's messages and interfaces
 */
public record SourceSpec(String packageName, List<String> files, String api) {
  public SourceSpec {
    files = List.copyOf(files);
  }

  /** The sources of a Paxos peer and its store. */
  static SourceSpec paxos(String packageName) {
    List<String> files = List.of("PaxosPeer.java", "KvServer.java", "KvStoreClient.java");
    return new SourceSpec(packageName, files, "paxoslab.api");
  }

  String mainFile() {
    return files.getFirst();
  }

  boolean isMain(CandidateSource candidate) {
    return candidate.fileName().equals(mainFile());
  }

  /** The remedy for a submission that is too big. */
  String sizeRemedy() {
    return "hand in only " + mainFile() + " and the files that it needs";
  }

  /** True if an imported name is in the API or in the solution's own package. */
  boolean providesImport(String imported) {
    return List.of("paxoslab.api", api, packageName).stream()
        .anyMatch(available -> imported.startsWith(available + "."));
  }
}
