package paxoslab.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.intake.Digest;
import paxoslab.intake.Intake;
import paxoslab.intake.LeftOut;
import paxoslab.intake.SourceSpec;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/**
 * The sources of a solution.
 *
 * @param files texts by file name, such as {@code PaxosPeer.java}
 * @param leftOut files beside them that don't count; those that the student may miss come first
 * @param kit the lab that they solve
 * @param peers what the same student wrote in part A, if the lab's servers stand on it; else null
 * @param scope the code that must be free of errors
 */
public record Sources(
    String name,
    String packageName,
    Map<String, String> files,
    List<LeftOut> leftOut,
    LabKit kit,
    @Nullable Sources peers,
    SourceScope scope) {

  /** Sources of a lab whose servers have no peers. */
  public Sources(
      String name,
      String packageName,
      Map<String, String> files,
      List<LeftOut> leftOut,
      LabKit kit) {
    this(name, packageName, files, leftOut, kit, null, SourceScope.EVERY_FILE);
  }

  /**
   * The same on the peers of part A.
   *
   * @param together true if both were found in one place: then a file counts if either needs it
   */
  public Sources on(Sources partA, boolean together) {
    List<String> unused = partA.leftOut.stream().map(LeftOut::path).toList();
    List<LeftOut> neither =
        leftOut.stream()
            .filter(file -> file.counts() || !together || unused.contains(file.path()))
            .toList();
    Sources base =
        new Sources(
            partA.name,
            partA.packageName,
            partA.files,
            List.of(),
            partA.kit,
            partA.peers,
            SourceScope.CONSENSUS);
    return new Sources(name, packageName, files, neither, kit, base, scope);
  }

  /** The same sources with another scope. Sources on a separate base never need their own peer. */
  public Sources scopedTo(SourceScope needed) {
    boolean isOnBase = peers != null && needed != SourceScope.EVERY_FILE;
    return new Sources(
        name, packageName, files, leftOut, kit, peers, isOnBase ? SourceScope.SERVICE : needed);
  }

  /** The files that the scope needs whether or not another file uses them. */
  List<String> entryFiles() {
    if (scope == SourceScope.EVERY_FILE) {
      return List.copyOf(files.keySet());
    }
    return scope.roles(kit).stream()
        .map(role -> role.simpleName() + ".java")
        .filter(files::containsKey)
        .toList();
  }

  /** True if a file imports a library that the grader doesn't have. */
  public boolean importsMissingLibrary() {
    SourceSpec spec = new SourceSpec(packageName, kit.files(), kit.apiPackage());
    return files.values().stream().anyMatch(text -> Intake.importsMissingLibrary(text, spec));
  }

  /** The same solution by another name, and with other texts. */
  public Sources with(String itsName, Map<String, String> texts) {
    return new Sources(itsName, packageName, texts, leftOut, kit, peers, scope);
  }

  /** The same in another package, with the files of a folder in place of those of their names. */
  public Sources continuedIn(Path folder, String itsPackage) {
    Map<String, String> texts = new TreeMap<>();
    files.forEach((file, text) -> texts.put(file, text.replace(packageName, itsPackage)));
    try {
      for (Path file : Folders.files(folder, 1)) {
        if (file.toString().endsWith(".java")) {
          texts.put(file.getFileName().toString(), TextDecoder.read(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Sources(name, itsPackage, texts, leftOut, kit, peers, scope);
  }

  /** What these sources were compiled to, on what their peers are compiled to. */
  public Solution onPeers(Solution servers, Function<Sources, Solution> compiler) {
    return peers == null ? servers : StoreOnOtherPeers.combineOwn(servers, compiler.apply(peers));
  }

  /**
   * True if a run that tells this digest was played with these sources, perhaps on staff's peers.
   */
  public boolean wereIn(String sha256) {
    return digests().contains(sha256);
  }

  /** The digest of these files alone and, if they have peers, the digest of both. */
  public List<String> digests() {
    String own = Digest.ofTexts(files);
    return peers == null ? List.of(own) : List.of(own, withPeers(own, Digest.ofTexts(peers.files)));
  }

  static String withPeers(String servers, String peers) {
    return Digest.ofTexts(Map.of("servers", servers, "peers", peers));
  }

  /** The texts that a report may quote; of two files of one name, the lab's own. */
  public Map<String, String> quoted() {
    Map<String, String> all = new TreeMap<>(peers == null ? Map.of() : peers.files);
    all.putAll(files);
    return all;
  }

  /** Sources of Paxos and its store. */
  public Sources(
      String name, String packageName, Map<String, String> files, List<LeftOut> leftOut) {
    this(name, packageName, files, leftOut, LabKit.PAXOS);
  }
}
