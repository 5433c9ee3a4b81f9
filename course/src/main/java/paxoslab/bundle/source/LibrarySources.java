package paxoslab.bundle.source;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Selects the simulator's sources that tests call. Students get them as plain files too, to read
 * without an IDE; nothing compiles them.
 */
public final class LibrarySources {
  public static final String FOLDER = "lib/src/";

  /** The scripted peers implement Paxos, so students get only their {@link SourceOutline}. */
  private static final String SCRIPTED_PEERS = "paxoslab/graded/HonestPeers.java";

  private static final Pattern CALLED_BY_TESTS =
      Pattern.compile(
          "paxoslab/(?:(?:api|junit)/(?:\\w+/)?\\w+|graded/(?:Durations|HonestPeers|MessageFilter)"
              + "|rules/(?:RuleEntry|Rules)|sim/(?:Channel|Choices|Latency|Message|Rule|Verdict)"
              + "|wire/Messages)\\.java");

  private LibrarySources() {}

  /** Replaces the sources of a jar that would give away a solution by their outlines. */
  public static void withholdSolutions(Map<String, byte[]> jarSources) throws IOException {
    byte[] source = jarSources.get(SCRIPTED_PEERS);
    if (source != null) {
      jarSources.put(SCRIPTED_PEERS, SourceOutline.of(source));
    }
  }

  /** The files for some of a jar's sources, by their paths in a student's tree. */
  public static SortedMap<String, byte[]> select(Map<String, byte[]> jarSources) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    jarSources.forEach((path, content) -> {
      if (CALLED_BY_TESTS.matcher(path).matches()) {
        files.put(FOLDER + path, content);
      }
    });
    return files;
  }
}
