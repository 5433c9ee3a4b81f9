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
import paxoslab.trace.Finding.Kind;
import paxoslab.trace.Finding.Step;

/**
 * The adapter for violations that arrive as a sentence: from a {@code Law} that doesn't declare its
 * facts, a test's own expectation, or a trace file without {@code facts}. No other class may read a
 * violation's text.
 */
public final class TextOnlyFindings {
  /** Matches only outside the quotes of a value. */
  private static final String OUTSIDE = "(?=[^\"]*(\"[^\"]*\"[^\"]*)*$)";

  private static final Pattern HEADLINE_END = Pattern.compile("([;:.] |(?<!\\.)\\.$)" + OUTSIDE);
  private static final Pattern CLAUSE_END =
      Pattern.compile(", (?=but|although|and|when|whose|which|because)" + OUTSIDE);

  /** A comma in brackets or quotes ends nothing. */
  private static final Pattern CAPTION =
      Pattern.compile("(?:and )?((?:\\([^()]*\\)|\"[^\"]*\"|[^,\"().])++)(?:, |$)");

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");
  private static final Pattern FIELD =
      Pattern.compile("\\b([a-z]+[A-Z]\\w*|term|committed|vote)(?:s|d)?\\b");
  private static final Pattern ENTRY = Pattern.compile("(?i)entry (\\d{1,9})");
  private static final Pattern VOTES = Pattern.compile("majority|votes|only");

  // The sentences of earlier versions.

  private static final Pattern ASIDE =
      Pattern.compile(
          " \\(event \\d+\\)|(?<='s )operation \\d+, (?=.*, is still )"
              + "| (A change at|Its answer changed at|The lab ended the run there:) .*");
  private static final Pattern EVENT = Pattern.compile("\\bevent (\\d{1,9})\\b");
  private static final Pattern WAITED = Pattern.compile(" after ([\\d.]+) (m?s) of virtual time");
  private static final Pattern EXPECTED =
      Pattern.compile("it would be (.*?)(?:, for example)?(?:: |\\.$)" + OUTSIDE);
  private static final String NOTHING_ACCEPTED = " accepted nothing for instance ";
  private static final Pattern DUPLICATE = Pattern.compile(".*(?<!-at)-(once|number)");

  private TextOnlyFindings() {}

  /** The violation with the facts and the summary that its sentences imply. */
  public static Finding adapt(Finding finding, Header header, RunIndex run) {
    Finding adapted = summarized(finding, header, run).with(facts(finding, header));
    return last(EVENT, finding.text()).map(adapted::lineRanAt).orElse(adapted);
  }

  /** The violation with its text split at the punctuation, into a headline and captions. */
  public static Finding summarized(Finding finding, Header header, RunIndex run) {
    String text = finding.text();
    String headline = headline(text);
    Summary summary = new Summary("", "", "", all(ASIDE, 0, text), captions(finding, header, run));
    // The catalogue has the headlines of the other rules.
    if (finding.law() != null || !Set.of(Kind.OTHER, Kind.PROGRESS).contains(finding.kind())) {
      boolean fits = headline.length() <= Summary.BRIEF;
      summary = summary.headed(headline, fits ? headline : CLAUSE_END.split(headline, 2)[0]);
    } else if (headline.contains(NOTHING_ACCEPTED)) {
      String invented = headline.split(" ")[0] + " reported what it hadn't accepted";
      summary = summary.headed(invented, invented);
    }
    return finding.with(summary);
  }

  private static String headline(String text) {
    return HEADLINE_END.split(ASIDE.matcher(text).replaceAll(""), 2)[0];
  }

  private static Facts facts(Finding finding, Header header) {
    String text = finding.text();
    String headline = headline(text);
    String steps = finding.steps().stream().map(Step::text).collect(Collectors.joining(". "));
    String proof = headline + ". " + steps;
    return new Facts(
        key(finding),
        IntStream.range(0, header.nodes().size())
            .filter(node -> naming(header.nodes().get(node).name()).matcher(proof).find())
            .boxed()
            .toList(),
        all(QUOTED, 1, text).stream().filter(value -> !value.isEmpty()).toList(),
        all(EXPECTED, 1, text).stream()
            .flatMap(right -> Stream.of(right.split(" or " + OUTSIDE)))
            .toList(),
        all(FIELD, 1, proof).stream().distinct().toList(),
        finding.blamed().flatMap(step -> last(ENTRY, step.text())).orElse(0),
        waited(text),
        VOTES.matcher(headline).find(),
        finding.law() != null && DUPLICATE.matcher(finding.rule()).matches());
  }

  /** An expectation is the same in every run and test, apart from numbers and values. */
  private static String key(Finding finding) {
    RuleEntry law = finding.law();
    if (!finding.rule().equals(Rules.LESSON.id())) {
      return law == null ? "" : law.id();
    }
    return law != null
        ? law.question()
        : QUOTED.matcher(finding.text()).replaceAll("\"\"").replaceAll("-?\\d+([.,]\\d+)*", "#");
  }

  private static long waited(String text) {
    Matcher late = WAITED.matcher(text);
    if (!late.find()) {
      return 0;
    }
    double microsPerUnit = late.group(2).equals("s") ? 1e6 : 1e3;
    return Math.round(Double.parseDouble(late.group(1)) * microsPerUnit);
  }

  /**
   * The clauses after the colon, as in {@code c1 read b = "", c0 made it "1", and c1 overwrote
   * that}. Empty unless each key event ({@link Finding#marks}) has one, which begins with a node
   * that took part in that event.
   */
  private static List<Step> captions(Finding finding, Header header, RunIndex run) {
    String text = finding.sentence().words();
    int colon = text.indexOf(": ");
    if (finding.law() == null || colon < 0) {
      return List.of();
    }
    // Another sentence may follow, with the result of these events.
    int stop = text.indexOf(". ", colon);
    int end = stop < 0 ? text.length() : stop;
    Matcher clause = CAPTION.matcher(text).region(colon + 2, end);
    List<Step> captions = new ArrayList<>();
    for (int mark : finding.marks()) {
      if (!clause.lookingAt()
          || run.event(mark).filter(it -> beginsWith(clause.group(1), it, header)).isEmpty()) {
        return List.of();
      }
      captions.add(new Step(mark, clause.group(1)));
      clause.region(clause.end(), end);
    }
    return clause.regionStart() == end ? captions : List.of();
  }

  private static boolean beginsWith(String clause, TraceEvent event, Header header) {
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
    return names.stream().anyMatch(name -> naming(name).matcher(subject).lookingAt());
  }

  private static Pattern naming(String node) {
    return Pattern.compile("\\b" + Pattern.quote(node) + "\\b");
  }

  private static List<String> all(Pattern pattern, int group, String text) {
    return pattern.matcher(text).results().map(found -> found.group(group)).distinct().toList();
  }

  private static Optional<Integer> last(Pattern number, String text) {
    return number
        .matcher(text)
        .results()
        .reduce((earlier, later) -> later)
        .map(found -> Integer.valueOf(found.group(1)));
  }
}
