package paxoslab.lab;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites a lab's handout to name the consensus protocol (the base) that a course has chosen.
 *
 * @param protocols those that the handout may name
 */
record BaseNames(List<ConsensusProtocol> protocols, ConsensusProtocol base) {
  /** Follows a protocol's title where the base is meant. Markdown doesn't display it. */
  private static final String MARKER = "<!--base-->";

  String in(String page) {
    String marked = page.contains(MARKER) ? page : withMarkers(page);
    return marked.replaceAll(
        any(ConsensusProtocol::title) + MARKER, Matcher.quoteReplacement(base.title()));
  }

  /** The adapter for existing handouts, which rely on fixed phrases and on old option names. */
  private String withMarkers(String page) {
    return page.replaceAll(
            "\\b(?:your|reference|staff's)\\s+" + any(ConsensusProtocol::title) + "\\b",
            "$0" + MARKER)
        .replaceAll("--" + any(ConsensusProtocol::name) + "\\b", "--base");
  }

  private String any(Function<ConsensusProtocol, String> word) {
    return protocols.stream()
        .map(word)
        .map(Pattern::quote)
        .collect(Collectors.joining("|", "(?:", ")"));
  }
}
