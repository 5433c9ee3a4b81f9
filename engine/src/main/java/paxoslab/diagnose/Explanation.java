package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.StoryBuilder.LostRequests;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.StoreRules;
import paxoslab.rules.ViolatedRule;
import paxoslab.sim.DroppableMessages;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.util.Phrases;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Why a lesson failed: a finding, told from its trace. Methods that begin with "with" add what the
 * trace doesn't know, and return the same explanation.
 */
public final class Explanation {

  /** The lines that an explanation should fit into, with all that {@code ./lab why} adds. */
  public static final int MAX_LINES = 40;

  /** The rows that stay free for values which {@code ./lab why} has yet to record. */
  public static final int ROWS_FOR_VALUES = 5;

  private static final int COMMAND_LINES = 5;
  private static final int LONGEST_WHOLE_STORY = 24;

  /** A message's words have room for so many numbers. */
  private static final int TOLD_IN_WORDS = 2;

  final Heading heading;
  final Finding finding;
  final Trace trace;
  final boolean isSymptom;
  final TraceIndex index;
  private final EventText words;
  private final List<TraceEvent> evidence;
  private final List<String> quorums;
  private List<Step> story;
  private @Nullable OperationHistory operations;
  private @Nullable String diskText;

  /** False if the story has only the key events. */
  boolean whole;

  String run = "";
  @Nullable String source;
  List<String> watch = List.of();
  List<String> variables = List.of();
  List<String> debug = List.of();
  Hints hints = Hints.FULL;
  private Function<Location, String> code = location -> "";

  private Explanation(Finding finding, Trace trace, Heading heading) {
    this.finding = finding;
    this.trace = trace;
    this.heading = heading;
    this.isSymptom = isSymptom(finding, trace);
    this.index = new TraceIndex(trace);
    this.words = new EventText(index);
    this.evidence = finding.evidence().stream().flatMap(id -> index.event(id).stream()).toList();
    this.quorums = QuorumSummary.describe(finding, trace, words);
    this.story =
        StoryBuilder.rowsForKeyEvents(
            finding, KeyEventSelector.select(finding, evidence, trace), words);
  }

  /** Explains a finding by its evidence. Events that the trace lacks are left out of the story. */
  public static Explanation of(Finding finding, Trace trace, Heading heading) {
    return new Explanation(finding, trace, heading);
  }

  /** The steps of a run that broke no rule: a line for each, ended by a line feed. */
  public static String story(Trace trace) {
    Finding none =
        new Finding(
            new ViolatedRule.Unlisted(""),
            Severity.ADVICE,
            TraceEvent.NONE,
            TraceEvent.NONE,
            "",
            List.of(),
            null);
    Explanation told = new Explanation(none, trace, new Heading("", "", "", 0));
    List<Step> rows = told.rowsUpTo(TraceEvent.NONE, LostRequests.ONLY_EVIDENCE);
    return new StoryTable(told.withStory(rows).story(), "").text();
  }

  /**
   * Such as {@code 80 events (shortened from 501; 2 of 3 seeds fail)}.
   *
   * @param original the number of events before the run was shortened
   * @param remark how the run was found, or empty
   */
  public static String length(Trace shortened, int original, String remark) {
    int events = shortened.length();
    String from =
        events < original ? String.format(Locale.ROOT, "shortened from %,d", original) : "";
    String both = from + (from.isEmpty() || remark.isEmpty() ? "" : "; ") + remark;
    return Phrases.count(events, "event")
        + numbering(shortened)
        + (both.isEmpty() ? "" : " (" + both + ")");
  }

  /** Follows a run's length if log lines make the events' numbers exceed it; else empty. */
  public static String numbering(Trace run) {
    return run.events().size() == run.length()
        ? ""
        : ", numbered up to " + run.events().getLast().id();
  }

  /** Adds how long the run is, and how it was found. */
  public Explanation withRun(String line) {
    run = line;
    return this;
  }

  /** Tells the whole run instead of the evidence, if a page can hold it. */
  public Explanation withWholeStory() {
    List<Step> keyEvents = story;
    List<Step> all = List.of();
    if (finding.facts().waited() > 0) {
      // A missed deadline is also about what came after the last evidence.
      all = rowsIfTheyFit(Integer.MAX_VALUE);
    }
    if (all.isEmpty()) {
      all = rowsIfTheyFit(StoryBuilder.lastRelevantEvent(finding));
    }
    whole = !all.isEmpty();
    story = whole ? all : keyEvents;
    return this;
  }

  /**
   * The rows up to an event; empty if they are too many. Lost requests have rows if there is room,
   * unless the run was shortened by further drops, which the heading counts.
   */
  private List<Step> rowsIfTheyFit(int lastEventId) {
    if (DroppableMessages.countForcedDrops(trace.events(), trace.choices()) == 0) {
      List<Step> withLosses = rowsUpTo(lastEventId, LostRequests.ALL);
      if (fits(withLosses)) {
        return withLosses;
      }
    }
    List<Step> rows = rowsUpTo(lastEventId, LostRequests.ONLY_EVIDENCE);
    return fits(rows) ? rows : List.of();
  }

  private List<Step> rowsUpTo(int lastEventId, LostRequests lostRequests) {
    return StoryBuilder.rowsUpTo(lastEventId, finding, trace, words, lostRequests);
  }

  /** Tries the rows, with room for the commands that are added later. */
  private boolean fits(List<Step> rows) {
    whole = true;
    return !rows.isEmpty()
        && rows.size() <= LONGEST_WHOLE_STORY
        && new Block(withStory(rows)).lineCount() <= maxLines() - COMMAND_LINES;
  }

  /** Leaves room for the problem's number, and for values that are needed but missing. */
  int maxLines() {
    return MAX_LINES - 1 - (needsValues() && finding.facts().seen() == null ? ROWS_FOR_VALUES : 0);
  }

  /** False if a proof or the whole run says more than the values would. */
  boolean needsValues() {
    return isSymptom || !(whole || finding.origin().proved());
  }

  Explanation withStory(List<Step> steps) {
    story = steps;
    return this;
  }

  /** Adds the file and line of the test. */
  public Explanation withSource(String place) {
    source = place;
    return this;
  }

  /** Adds the student's code: the text at a location, or "" if it is unknown. */
  public Explanation withCode(Function<Location, String> textAt) {
    code = textAt;
    return this;
  }

  SourceQuotes quotes() {
    return new SourceQuotes(finding, words, code);
  }

  /** Adds the lines that say how to watch the run. */
  public Explanation withWatch(String... lines) {
    watch = List.of(lines);
    return this;
  }

  /** Adds the command that shows the student's variables in the run. */
  public Explanation withVariables(String command) {
    variables = List.of(command);
    return this;
  }

  /** Adds the command that runs it again under a debugger, and then remarks on that command. */
  public Explanation withDebug(String... lines) {
    debug = List.of(lines);
    return this;
  }

  /** Tells no more than an instructor lets students see. */
  public Explanation at(Hints most) {
    hints = most;
    return this;
  }

  /**
   * The rule with its source and the handout's section; its id alone if it is not in the catalogue.
   * If the breach of another rule was the cause, it is that one.
   */
  public String rule() {
    boolean ofStore = StoreChecks.hasClients(trace.header());
    return finding
        .causingRule()
        .map(rule -> ofStore ? StoreRules.inPartB(rule) : rule)
        .or(() -> finding.ruleInWords(ofStore))
        .map(rule -> trace.header().lab().isEmpty() ? rule : rule.inAnotherLab())
        .map(Explanation::cite)
        .orElse(finding.ruleId());
  }

  /** True if only a test's own assertion failed, so that there is no rule to cite. */
  boolean isAssertion() {
    return isAssertion(finding);
  }

  static boolean isAssertion(Finding finding) {
    return finding.kind() == Finding.Kind.EXPECTATION && finding.cause() == null;
  }

  /**
   * True if the violation is what a client or the test saw, and nothing shows which step of which
   * node led to it.
   */
  public static boolean isSymptom(Finding finding, Trace run) {
    boolean onlyAClientsReply =
        finding.isDeclared()
            && finding.evidence().size() == 1
            && new RunIndex(run.events()).event(finding.evidence().get(0)).orElse(null)
                instanceof Reply reply
            && reply.to() >= run.header().peers();
    return isSymptom(finding) || (onlyAClientsReply && lacksCause(finding));
  }

  /** As {@link #isSymptom(Finding, Trace)}, as far as the violation shows it without its run. */
  public static boolean isSymptom(Finding finding) {
    boolean seenFromOutside =
        finding.kind() == Finding.Kind.EXPECTATION
            || (!finding.isDeclared() && finding.kind() != Finding.Kind.OTHER)
            || finding.violates(Rules.DECIDES_AFTER_HEAL);
    return seenFromOutside && lacksCause(finding);
  }

  private static boolean lacksCause(Finding finding) {
    // A chain of waits shows where a server is held up, but not why.
    boolean endsAtServer =
        finding.hasCause(Cause.SERVER_REFUSES) || finding.hasCause(Cause.SERVER_SILENT);
    return !finding.origin().proved() && (finding.cause() == null || endsAtServer);
  }

  LineLabel label() {
    return LineLabel.choose(finding, index);
  }

  private static String cite(RuleEntry rule) {
    String source = rule.isOfApi() ? rule.section("") : rule.source() + rule.section("; ");
    return source.isEmpty() ? rule.sentence() : "%s (%s)".formatted(rule.sentence(), source);
  }

  /** The student's line and the event, or empty. */
  public String where() {
    return new ViolationLocationText(finding, index).text();
  }

  /** The whole run, or the events that prove the finding, in order; the last is where it shows. */
  public List<Step> story() {
    boolean isLost = finding.hasCause(Cause.STATE_LOST);
    int lost = isLost ? finding.origin().event() : TraceEvent.NONE;
    Location line = finding.where();
    List<Step> steps = LookalikeValues.distinguish(withSharedArrows(), index);
    return lost == TraceEvent.NONE || line == null
        ? steps
        : steps.stream()
            .map(step -> step.id() == lost ? step.at("← " + line.withoutMethod()) : step)
            .toList();
  }

  /**
   * Only the first row of each copy of a request has an arrow, because two would read as two
   * messages.
   */
  private List<Step> withSharedArrows() {
    List<Step> steps = new ArrayList<>();
    Set<Integer> drawn = new HashSet<>();
    MessageRemarks remarks = new MessageRemarks(finding, index);
    for (Step step : story) {
      TraceEvent event = index.event(step.id()).orElse(null);
      Send request = event == null ? null : index.request(event).orElse(null);
      if (event == null || request == null) {
        steps.add(step);
      } else if (remarks.isSecondCopy(event) && drawn.add(deliveryId(event))) {
        steps.add(step);
      } else if (drawn.add(request.id())) {
        String own = "%s (request sent at event %d)".formatted(step.outcome(), request.id());
        steps.add(
            step.id() != request.id() && followsLike(request, step, steps)
                ? step.saying(own)
                : step);
      } else if (event instanceof Reply reply) {
        steps.add(step.replying(reply, request, words));
      } else {
        steps.add(
            event instanceof TraceEvent.Deliver || event instanceof TraceEvent.Timeout
                ? step.continuedAt(index.name(event.peer()))
                : step);
      }
    }
    return steps;
  }

  private static int deliveryId(TraceEvent arrivalOrReply) {
    return arrivalOrReply instanceof Reply ? arrivalOrReply.cause() : arrivalOrReply.id();
  }

  /** True if the row would pass for the outcome of an earlier request with the same words. */
  private boolean followsLike(Send request, Step row, List<Step> above) {
    return above.stream()
        .filter(step -> step.what().equals(row.what()))
        .flatMap(step -> index.event(step.id()).stream())
        .filter(event ->
            index
                .request(event)
                .filter(other -> other.from() == request.from() && other.to() == request.to())
                .isPresent())
        .reduce((earlier, later) -> later)
        .filter(last -> last instanceof Send || last instanceof TraceEvent.Deliver)
        .isPresent();
  }

  /** The heading of the rows, unless they are the whole run. */
  String keyEvents() {
    return KeyEventSelector.heading(finding, evidence, trace);
  }

  /**
   * The numbers in the lab's request at which the finding shows, if it has more than its words can
   * tell; else empty.
   */
  String numbers() {
    Request<?> asked =
        index.event(finding.at()).flatMap(index::request).map(Send::msg).orElse(null);
    if (!finding.isDeclared()
        || !finding.evidence().contains(finding.at())
        || !(asked instanceof LabRequest lab)) {
      return "";
    }
    List<String> numbers =
        lab.body().fields().stream()
            .filter(part -> part.value() instanceof Value.Scalar)
            .map(part -> part.name() + " " + part.value())
            .toList();
    return numbers.size() <= TOLD_IN_WORDS
        ? ""
        : "the request of event %d has %s".formatted(finding.at(), String.join(", ", numbers));
  }

  /** The events up to the violation. A missed deadline is also about those after its evidence. */
  private List<TraceEvent> past() {
    int end =
        finding.facts().waited() > 0 ? index.lastEvent() : StoryBuilder.lastRelevantEvent(finding);
    return index.eventsBefore(end + 1, TraceEvent.class).toList();
  }

  OperationHistory operations() {
    if (operations == null) {
      operations = new OperationHistory(finding, evidence, past(), words);
    }
    return operations;
  }

  /** The rows of the story, without the key events that the history has too. */
  List<Step> rowsBesideHistory(Set<Block.Cut> cuts) {
    List<Step> rows = story();
    if (whole) {
      return rows;
    }
    List<Step> uncovered = rows.stream().filter(row -> !operations().covers(row.id())).toList();
    boolean addsNothing =
        uncovered.size() < rows.size()
            && uncovered.stream()
                .allMatch(row -> index.event(row.id()).orElse(null) instanceof TraceEvent.Timer);
    if (addsNothing || cuts.contains(Block.Cut.KEY_EVENTS)) {
      return List.of();
    }
    return cuts.contains(Block.Cut.EVENTS_IN_HISTORY) ? uncovered : rows;
  }

  /** The histories of the clients' operations and of the disk record in the evidence. */
  String histories(Set<Block.Cut> cuts) {
    if (diskText == null) {
      List<TraceEvent> past = past();
      diskText =
          new DiskRecordHistory(evidence, past, index).text()
              + RecoveryText.of(finding, past, index);
    }
    return operations().text(cuts) + diskText;
  }

  /** The servers that run none of the student's code, or empty. */
  String played() {
    return trace.played().map(note -> note + '.').orElse("");
  }

  /** The voters for each value, where that is the point; or empty. */
  public List<String> quorums() {
    return quorums;
  }

  /** A question that leads on, or empty. */
  public String question() {
    return GuidingQuestion.compose(finding, index);
  }

  /** The earlier answer that an acceptor's bad answer contradicts, or empty. */
  String pointer() {
    if (finding.facts().waited() > 0
        || story.isEmpty()
        || story.get(story.size() - 1).id() != finding.at()) {
      return "";
    }
    return evidence.stream()
        .filter(
            e -> e instanceof Reply r && !(r.msg() instanceof LabReply) && e.id() == finding.at())
        .findFirst()
        .flatMap(last ->
            evidence.stream()
                .filter(e -> e instanceof Reply r && r.peer() == last.peer())
                .filter(e -> e.id() < last.id())
                .reduce((earlier, later) -> later))
        .map(e -> "%s at event %d".formatted(Step.label((Reply) e, words), e.id()))
        .orElse("");
  }

  /** The block of the report in steps, for those who want to find the rest themselves. */
  public List<String> steps() {
    return new Block(this).steps();
  }

  /** The block of the report: lines of at most 80 columns, each ended by a line feed. */
  public String text() {
    return text(UnaryOperator.identity());
  }

  /** The same with a style, such as a colour, for its heading. */
  public String text(UnaryOperator<String> headingStyle) {
    return headingStyle.apply(new Block(this).heading()) + "\n" + textBelowHeading();
  }

  /** The block without its first line, which names the test, its points and the run. */
  public String textBelowHeading() {
    return new Block(this).body();
  }
}
