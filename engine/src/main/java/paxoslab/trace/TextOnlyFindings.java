package paxoslab.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding.Kind;
import paxoslab.trace.Finding.Step;

/**
 * Infers the structured {@link Facts} and the {@link Summary} of a violation from its English text,
 * using regular expressions.
 *
 * <p>Only {@link TraceReader} may use it, for a violation that an earlier version stored without
 * them. No other class may parse a violation's text.
 */
public final class TextOnlyFindings {
  /** A lookahead that succeeds outside quoted values, where an even number of quotes follows. */
  private static final String OUTSIDE_QUOTES = "(?=[^\"]*(\"[^\"]*\"[^\"]*)*$)";

  /** The headline is the text up to the first semicolon, colon or full stop. */
  private static final Pattern HEADLINE_END =
      Pattern.compile("([;:.] |(?<!\\.)\\.$)" + OUTSIDE_QUOTES);

  /** A headline that is too long is cut at a comma that begins another clause. */
  private static final Pattern CLAUSE_END =
      Pattern.compile(", (?=but|although|and|when|whose|which|because)" + OUTSIDE_QUOTES);

  /**
   * Matches one clause of a comma-separated list. A comma in parentheses or quotes doesn't end the
   * clause.
   */
  private static final Pattern CAPTION =
      Pattern.compile("(?:and )?((?:\\([^()]*\\)|\"[^\"]*\"|[^,\"().])++)(?:, |$)");

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

  /** Words that probably name a message's field, such as "prevLogIndex", "terms" or "voted". */
  private static final Pattern FIELD_NAME =
      Pattern.compile("\\b([a-z]+[A-Z]\\w*|term|committed|vote)(?:s|d)?\\b");

  private static final Pattern LOG_INDEX = Pattern.compile("(?i)entry (\\d{1,9})");
  private static final Pattern MENTIONS_VOTES = Pattern.compile("majority|votes|only");

  /** Details that only the terminal shows, such as " (event 12)" or " A change at …". */
  private static final Pattern ASIDE =
      Pattern.compile(
          " \\(event \\d+\\)|(?<='s )operation \\d+, (?=.*, is still )"
              + "| (A change at|Its answer changed at|The lab ended the run there:) .*");

  private static final Pattern EVENT_ID = Pattern.compile("\\bevent (\\d{1,9})\\b");
  private static final Pattern WAITED = Pattern.compile(" after ([\\d.]+) (m?s) of virtual time");

  /** Finds {@code 1 or 2} in {@code it would be 1 or 2, for example.} */
  private static final Pattern EXPECTED_RESULTS =
      Pattern.compile("it would be (.*?)(?:, for example)?(?:: |\\.$)" + OUTSIDE_QUOTES);

  private static final String NOTHING_ACCEPTED = " accepted nothing for instance ";

  /** Ids of invariants about duplicates, such as "same-number", but not "swap-at-once". */
  private static final Pattern DUPLICATE_RULE_ID = Pattern.compile(".*(?<!-at)-(once|number)");

  private TextOnlyFindings() {}

  /**
   * Returns the violation with inferred facts and summary. If its text mentions events, the last
   * one is taken as the event at which the blamed line ran.
   */
  public static Finding inferFactsAndSummary(Finding finding, Header header, RunIndex run) {
    Finding adapted = inferSummary(finding, header, run).with(inferFacts(finding, header));
    return lastNumber(EVENT_ID, finding.text()).map(adapted::lineRanAt).orElse(adapted);
  }

  private static Finding inferSummary(Finding finding, Header header, RunIndex run) {
    String text = finding.text();
    String headline = headline(text);
    Summary summary =
        new Summary(
            /* headline= */ "",
            /* brief= */ "",
            /* symptom= */ "",
            distinctMatches(ASIDE, /* group= */ 0, text),
            captions(finding, header, run));
    boolean isBuiltInRule = !finding.isDeclared();
    boolean hasStandardHeadline =
        isBuiltInRule && Set.of(Kind.OTHER, Kind.PROGRESS).contains(finding.kind());
    if (!hasStandardHeadline) {
      String brief =
          headline.length() <= Summary.MAX_BRIEF_LENGTH
              ? headline
              : CLAUSE_END.split(headline, 2)[0];
      summary = summary.withHeadlines(headline, brief);
    } else if (headline.contains(NOTHING_ACCEPTED)) {
      // The text's first word is the node's name.
      String falseReportHeadline = headline.split(" ")[0] + " reported what it hadn't accepted";
      summary = summary.withHeadlines(falseReportHeadline, falseReportHeadline);
    }
    return finding.with(summary);
  }

  private static String headline(String text) {
    return HEADLINE_END.split(ASIDE.matcher(text).replaceAll(""), 2)[0];
  }

  private static Facts inferFacts(Finding finding, Header header) {
    String text = finding.text();
    String headline = headline(text);
    String steps = finding.steps().stream().map(Step::text).collect(Collectors.joining(". "));
    String explanation = headline + ". " + steps;
    List<Integer> nodes =
        IntStream.range(0, header.nodes().size())
            .filter(node -> wholeWord(header.nodes().get(node).name()).matcher(explanation).find())
            .boxed()
            .toList();
    List<String> values =
        distinctMatches(QUOTED, /* group= */ 1, text).stream()
            .filter(value -> !value.isEmpty())
            .toList();
    List<String> expected =
        distinctMatches(EXPECTED_RESULTS, /* group= */ 1, text).stream()
            .flatMap(results -> Stream.of(results.split(" or " + OUTSIDE_QUOTES)))
            .toList();
    List<String> fields = distinctMatches(FIELD_NAME, /* group= */ 1, explanation);
    int logIndex =
        finding
            .blamed()
            .flatMap(step -> lastNumber(LOG_INDEX, step.text()))
            .orElse(Facts.NONE.logIndex());
    boolean countsVotes = MENTIONS_VOTES.matcher(headline).find();
    boolean duplicate =
        finding.isDeclared() && DUPLICATE_RULE_ID.matcher(finding.ruleId()).matches();
    return new Facts(
        groupingKey(finding),
        nodes,
        values,
        expected,
        fields,
        logIndex,
        waitedMicros(text),
        countsVotes,
        duplicate);
  }

  /**
   * Returns the {@link Facts#key}, by which violations are grouped into one bug. A lab's invariant
   * uses its id. A test's expectation uses the question that its report asks the student, or else
   * its text without the numbers and values, which vary between runs.
   */
  private static String groupingKey(Finding finding) {
    RuleEntry labRule =
        finding.rule() instanceof ViolatedRule.Declared(RuleEntry words) ? words : null;
    boolean isExpectation = finding.violates(Rules.LESSON);
    if (!isExpectation) {
      return labRule == null ? Facts.NONE.key() : labRule.id();
    }
    return labRule != null ? labRule.question() : maskNumbersAndValues(finding.text());
  }

  /** Turns {@code got "a" after 1.5 s} into {@code got "" after # s}. */
  private static String maskNumbersAndValues(String text) {
    return QUOTED.matcher(text).replaceAll("\"\"").replaceAll("-?\\d+([.,]\\d+)*", "#");
  }

  private static long waitedMicros(String text) {
    Matcher duration = WAITED.matcher(text);
    if (!duration.find()) {
      return 0;
    }
    double microsPerUnit = duration.group(2).equals("s") ? 1e6 : 1e3;
    return Math.round(Double.parseDouble(duration.group(1)) * microsPerUnit);
  }

  /**
   * Splits the text after the colon into one caption for each key event ({@link Finding#marks}), as
   * in {@code c1 read b = "", c0 made it "1", and c1 overwrote that}. Returns no captions unless
   * the rule is a lab's own, clauses and events correspond one to one, and each clause begins with
   * a participant of its event.
   */
  private static List<Step> captions(Finding finding, Header header, RunIndex run) {
    String text = finding.sentence().text();
    int colon = text.indexOf(": ");
    if (!finding.isDeclared() || colon < 0) {
      return List.of();
    }
    // Another sentence may follow, with the result of these events.
    int fullStop = text.indexOf(". ", colon);
    int end = fullStop < 0 ? text.length() : fullStop;
    Matcher clause = CAPTION.matcher(text).region(colon + 2, end);
    List<Step> captions = new ArrayList<>();
    for (int keyEvent : finding.marks()) {
      if (!clause.lookingAt()
          || run.event(keyEvent)
              .filter(event -> beginsWithParticipant(clause.group(1), event, header))
              .isEmpty()) {
        return List.of();
      }
      captions.add(new Step(keyEvent, clause.group(1)));
      clause.region(clause.end(), end);
    }
    return clause.regionStart() == end ? captions : List.of();
  }

  /**
   * True if a clause begins with the name of the event's node, its message's receiver, or the
   * replica group of either.
   */
  private static boolean beginsWithParticipant(String clause, TraceEvent event, Header header) {
    int receiver = TraceEvent.NONE;
    if (event instanceof TraceEvent.Send send) {
      receiver = send.to();
    } else if (event instanceof TraceEvent.Reply reply) {
      receiver = reply.to();
    }
    List<Integer> nodes = Stream.of(event.peer(), receiver).filter(node -> node >= 0).toList();
    List<String> names = new ArrayList<>();
    nodes.forEach(node -> names.add(header.nodes().get(node).name()));
    for (Header.Group group : header.groups()) {
      if (nodes.stream().anyMatch(group.nodes()::contains)) {
        names.add(group.name());
      }
    }
    String subject = clause.replaceFirst("^only ", "");
    return names.stream().anyMatch(name -> wholeWord(name).matcher(subject).lookingAt());
  }

  private static Pattern wholeWord(String word) {
    return Pattern.compile("\\b" + Pattern.quote(word) + "\\b");
  }

  private static List<String> distinctMatches(Pattern pattern, int group, String text) {
    return pattern.matcher(text).results().map(match -> match.group(group)).distinct().toList();
  }

  /** Returns the number in group 1 of a pattern's last match. */
  private static Optional<Integer> lastNumber(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .reduce((_, later) -> later)
        .map(match -> Integer.valueOf(match.group(1)));
  }
}
