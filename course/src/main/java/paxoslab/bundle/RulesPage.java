package paxoslab.bundle;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.lab.InstalledLab;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.RuleWordings;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;

/**
 * Generates a lab's Markdown page for students, which lists all rules (invariants and API
 * requirements) that a failure report may name.
 */
final class RulesPage {
  /** The page's file name, next to the handout; a lab that has such a page keeps its own. */
  static final String NAME = "rules.md";

  private static final List<RuleEntry> CLIENT_RESULT_RULES =
      List.of(LabRules.ONCE, LabRules.LINEARIZABLE, LabRules.PROGRESS);

  /**
   * The rules that other labs' pages omit, because only a Paxos peer has these methods and
   * instances.
   */
  private static final List<RuleEntry> PAXOS_ONLY_RULES =
      List.of(HostRules.START_RETURNS, HostRules.STATUS_LOCAL, HostRules.TASK_LEAK);

  /** The anchors of the main handout's sections on the API requirements. */
  private static final Map<String, String> SECTIONS =
      Map.of(
          "§5", "5-env-and-tasks",
          "§6", "6-the-network",
          "§11", "11-what-may-be-used");

  /** A source such as "Raft handout §3", or "the handout, section 3" for the lab's own. */
  private static final Pattern HANDOUT_SECTION =
      Pattern.compile("(\\w+) handout(?: §|, section )(\\d+)");

  private static final String INTRODUCTION =
      """
      # The rules of the lab "%s"

      A report names the violated rule. [The handout](%s) describes the tests.
      A solution that violates a safety rule is unsafe, and by default earns at most 70 %% of the points.
      """;

  private record Group(String title, String text, List<RuleEntry> rules) {}

  private RulesPage() {}

  /** Renders a lab's page. Sources link to the handouts of the {@code taught} labs. */
  static String render(InstalledLab lab, List<InstalledLab> taught) throws IOException {
    StringBuilder page =
        new StringBuilder(INTRODUCTION.formatted(lab.title(), InstalledLab.HANDOUT));
    Set<String> listedIds = new HashSet<>();
    for (Group group : groups(lab)) {
      // A lab's own invariant may have the id of a common rule, and then replaces it.
      List<RuleEntry> rules =
          group.rules().stream().filter(rule -> listedIds.add(rule.id())).toList();
      if (!rules.isEmpty()) {
        page.append("\n## %s\n\n%s\n".formatted(group.title(), group.text()));
      }
      for (RuleEntry rule : rules) {
        page.append(section(rule, lab, taught));
      }
    }
    return page.toString();
  }

  private static List<Group> groups(InstalledLab lab) {
    List<RuleEntry> requirements =
        HostRules.ALL.stream()
            .filter(rule -> !PAXOS_ONLY_RULES.contains(rule))
            // No code can violate it, because the simulator copies each message.
            .filter(rule -> !rule.equals(HostRules.MESSAGE_FROZEN))
            .toList();
    List<RuleEntry> optional =
        Stream.concat(
                LabRules.ALL.stream(), Stream.of(LabRules.SAVE_RESTORE_UNCHECKED, Rules.LESSON))
            .filter(rule -> !CLIENT_RESULT_RULES.contains(rule))
            .toList();
    return List.of(
        new Group(
            "Messages",
            "The simulator checks these invariants on every message, and reports the first violation.",
            lab.taughtLaws()),
        new Group("Results", "These check the results that clients get.", CLIENT_RESULT_RULES),
        new Group(
            "Programs", "These API requirements apply to every server and client.", requirements),
        new Group(
            "Checks of single tests", "These apply only in the tests that use them.", optional));
  }

  /** The heading is the rule's id, so that the rule has a stable address. */
  private static String section(RuleEntry rule, InstalledLab lab, List<InstalledLab> taught)
      throws IOException {
    String source = rule.isOfApi() ? link(rule) : linkedSource(rule.source(), lab, taught);
    String facts =
        Stream.of(severity(rule, lab.safetyRules()), oneLine(source))
            .filter(fact -> !fact.isEmpty())
            .collect(Collectors.joining(" · "));
    String otherSentences =
        RuleWordings.inLabs(rule).stream().map("- %s\n"::formatted).collect(Collectors.joining());
    return "\n### %s\n\n**%s**\n\n%s\n".formatted(rule.id(), oneLine(rule.sentence()), facts)
        + (otherSentences.isEmpty() ? "" : "\nA report may also say:\n\n" + otherSentences);
  }

  private static String linkedSource(String source, InstalledLab lab, List<InstalledLab> taught)
      throws IOException {
    Matcher cited = HANDOUT_SECTION.matcher(source);
    for (InstalledLab other : cited.matches() ? taught : List.<InstalledLab>of()) {
      if (other
          .name()
          .equalsIgnoreCase(cited.group(1).equals("the") ? lab.name() : cited.group(1))) {
        return FileTexts.read(other.folder().resolve(InstalledLab.HANDOUT))
            .lines()
            .filter(line -> line.startsWith("## " + cited.group(2) + ". "))
            .map(heading -> ExcludedLabFiles.anchor(heading.substring("## ".length())))
            .map(anchor ->
                "[%s](../%s/%s#%s)".formatted(source, other.name(), InstalledLab.HANDOUT, anchor))
            .findFirst()
            .orElse(source);
      }
    }
    return source;
  }

  private static String severity(RuleEntry rule, Set<String> safetyRules) {
    if (rule.severity() == Severity.ADVICE) {
      return "warning";
    }
    return safetyRules.contains(rule.id()) ? "safety rule" : "requirement";
  }

  private static String link(RuleEntry rule) {
    if (rule.citesLimitsPage()) {
      return "[limits](../../%s)".formatted(RuleEntry.LIMITS_PAGE);
    }
    String section = SECTIONS.get(rule.handout());
    return section == null
        ? ""
        : "[main handout %s](../../handout.md#%s)".formatted(rule.handout(), section);
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
