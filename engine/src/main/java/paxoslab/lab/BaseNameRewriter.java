package paxoslab.lab;

import java.util.List;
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
    String anyTitle =
        protocols.stream()
            .map(protocol -> Pattern.quote(protocol.title()))
            .collect(Collectors.joining("|", "(?:", ")"));
    return page.replaceAll(anyTitle + MARKER, Matcher.quoteReplacement(base.title()));
  }
}
