package paxoslab.bundle;

import java.io.IOException;
import java.util.HashMap;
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

  private RulesPage() {}

  /** Renders a lab's page. Sources link to the handouts of the {@code taught} labs. */
  static String render(InstalledLab lab, List<InstalledLab> taught) throws IOException {
    Map<String, String> links = new HashMap<>();
    for (RuleEntry law : lab.taughtLaws()) {
      links.put(law.source(), linkedSource(law.source(), lab, taught));
    }
    String invariantsSection =
        lab.taughtLaws().isEmpty()
            ? ""
            : """
            ## Messages

            The simulator checks these invariants on every message, and reports the first violation.

            %s
            """
                .formatted(table(lab.taughtLaws(), lab.safetyRules(), links));
    return """
    # The rules of the lab "%s"

    A report names the violated rule. [The handout](%s) describes the tests.
    A solution that violates a safety rule is unsafe, and by default earns at most 70 %% of the points.

    %s## Answers

    These check the results that clients get.

    %s
    ## Programs

    These API requirements apply to every server and client.

    | id | the rule | handout |
    |---|---|---|
    %s\
    """
        .formatted(
            lab.title(),
            InstalledLab.HANDOUT,
            invariantsSection,
            table(CLIENT_RESULT_RULES, lab.safetyRules(), links),
            HostRules.ALL.stream()
                .filter(rule -> !PAXOS_ONLY_RULES.contains(rule))
                // No code can violate it, because the simulator copies each message.
                .filter(rule -> !rule.equals(HostRules.MESSAGE_FROZEN))
                .map(RulesPage::requirementRow)
                .collect(Collectors.joining()));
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

  private static String table(
      List<RuleEntry> rules, Set<String> safetyRules, Map<String, String> links) {
    return Stream.concat(
            Stream.of("| id | the rule | source |\n|---|---|---|\n"),
            rules.stream()
                .map(rule ->
                    "| `%s`%s | %s | %s |\n"
                        .formatted(
                            rule.id(),
                            mark(rule, safetyRules),
                            cell(rule.sentence()),
                            cell(links.getOrDefault(rule.source(), rule.source())))))
        .collect(Collectors.joining());
  }

  private static String mark(RuleEntry rule, Set<String> safetyRules) {
    if (rule.severity() == Severity.ADVICE) {
      return " (warning)";
    }
    return safetyRules.contains(rule.id()) ? " (safety)" : "";
  }

  private static String requirementRow(RuleEntry rule) {
    return "| `%s` | %s | %s |\n".formatted(rule.id(), cell(rule.sentence()), link(rule));
  }

  private static String link(RuleEntry rule) {
    if (rule.citesLimitsPage()) {
      return "[limits](../../%s)".formatted(RuleEntry.LIMITS_PAGE);
    }
    String section = SECTIONS.get(rule.handout());
    return section == null ? "" : "[%s](../../handout.md#%s)".formatted(rule.handout(), section);
  }

  private static String cell(String text) {
    return text.replace("|", "\\|").replaceAll("\\s+", " ");
  }
}
