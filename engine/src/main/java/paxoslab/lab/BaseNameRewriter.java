package paxoslab.lab;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites a lab's handout to name the consensus protocol (the base) that a course has chosen.
 *
 * @param protocols the protocols that the handout may name
 */
record BaseNameRewriter(List<ConsensusProtocol> protocols, ConsensusProtocol base) {
  /** Follows a protocol's title where the base is meant. Markdown doesn't display it. */
  private static final String MARKER = "<!--base-->";

  String rewrite(String page) {
    String marked = page.contains(MARKER) ? page : withMarkers(page);
    return marked.replaceAll(
        anyProtocolRegex(ConsensusProtocol::title) + MARKER,
        Matcher.quoteReplacement(base.title()));
  }

  /** Converts an older handout: marks phrases such as "your Raft", and updates option names. */
  private String withMarkers(String page) {
    return page.replaceAll(
            "\\b(?:your|reference|staff's)\\s+"
                + anyProtocolRegex(ConsensusProtocol::title)
                + "\\b",
            "$0" + MARKER)
        .replaceAll("--" + anyProtocolRegex(ConsensusProtocol::name) + "\\b", "--base");
  }

  private String anyProtocolRegex(Function<ConsensusProtocol, String> spelling) {
    return protocols.stream()
        .map(spelling)
        .map(Pattern::quote)
        .collect(Collectors.joining("|", "(?:", ")"));
  }
}
