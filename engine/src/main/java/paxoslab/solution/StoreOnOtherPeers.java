package paxoslab.solution;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.intake.LeftOut;
import paxoslab.solution.bytecode.CompiledClasses;
import paxoslab.solution.bytecode.Refusal;

/**
 * Combines the servers and clients of one solution, called the store, with the consensus peers of
 * another. This lets a student test their key-value store on the reference Paxos, for example.
 */
final class StoreOnOtherPeers {
  /** Who wrote the consensus peers. */
  private enum PeerAuthor {
    SAME_STUDENT,
    SOMEONE_ELSE
  }

  private StoreOnOtherPeers() {}

  /** Combines a store with someone else's peers, whose sources and line numbers stay hidden. */
  static Solution combine(Solution store, Solution peers) {
    if (packageOf(store).equals(packageOf(peers))) {
      throw new SolutionException(
          "%s and %s are both in package %s; choose peers of another package, such as --base reference"
              .formatted(store.name(), peers.name(), packageOf(store)));
    }
    String name = new SolutionName(store.name(), peers.name()).stored();
    return merge(store, peers, name, PeerAuthor.SOMEONE_ELSE);
  }

  /**
   * Combines two solutions of one student. Reports may show the peers' lines, and forbidden code in
   * the peers is rejected as it is in the store.
   */
  static Solution combineOwn(Solution store, Solution peers) {
    return merge(store, peers, store.name(), PeerAuthor.SAME_STUDENT);
  }

  private static Solution merge(Solution store, Solution peers, String name, PeerAuthor author) {
    Map<String, byte[]> classes = new LinkedHashMap<>(peers.classes());
    Map<String, String> sources = new LinkedHashMap<>();
    List<Refusal> forbiddenCode = new ArrayList<>(store.refusals());
    List<LeftOut> notes = new ArrayList<>(store.leftOut());
    String digest = store.sha256();
    if (author == PeerAuthor.SAME_STUDENT) {
      sources.putAll(peers.sources());
      forbiddenCode.addAll(peers.refusals());
      notes.addAll(0, peers.leftOut());
      digest = Sources.withPeers(store.sha256(), peers.sha256());
    } else {
      classes.replaceAll((_, classFile) -> CompiledClasses.withoutLines(classFile));
    }
    classes.putAll(store.classes());
    sources.putAll(store.sources());
    // The debugger needs a variant that can stop before any line, unless this is that variant.
    boolean isSteppable = store.form() == null;
    SteppableSolution steppableVariant =
        isSteppable
            ? null
            : new SteppableSolution(_ -> merge(store.stopping(), peers.stopping(), name, author));
    return new Solution(
        name,
        digest,
        peers.peerClass(),
        store.serverClass(),
        forbiddenCode,
        store.suspects(),
        notes,
        classes,
        sources,
        store.reuse().and(peers.reuse()),
        store.kit(),
        steppableVariant,
        new IdleClasses());
  }

  private static String packageOf(Solution solution) {
    String name = solution.peerClass();
    return name.substring(0, name.lastIndexOf('.'));
  }
}
