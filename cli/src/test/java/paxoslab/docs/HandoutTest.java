package paxoslab.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.check.ballots.RoundFloodDetector;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.NodeLimits;
import paxoslab.host.NodeList;
import paxoslab.host.PeerSource;
import paxoslab.host.Stage;
import paxoslab.host.local.LocalHost;
import paxoslab.report.CodeLines;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.sim.Choices;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.store.Part;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Encoder;

/** What the handout says of the lab is so. */
class HandoutTest {
  /** In the order of their sections. */
  private static final List<String> PAGES =
      List.of(
          "handout.md",
          "docs/student/store.md",
          "docs/student/run-it.md",
          "docs/student/crashes.md",
          "docs/student/disk.md",
          RuleEntry.LIMITS_PAGE);

  private static final Pattern LESSON_ID = Pattern.compile("\\b[A-Z]\\d\\d\\b");
  private static final List<LessonMethod> LESSONS = Part.all();

  private final Markdown page = all();

  private static Markdown all() {
    List<String> lines = new ArrayList<>();
    for (String name : PAGES) {
      try {
        lines.addAll(Files.readAllLines(PagesTest.ROOT.resolve(name)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return Markdown.of("handout", lines);
  }

  @Test
  void sectionThatARuleRefersToIsAHeading() {
    for (RuleEntry rule : told()) {
      if (rule.citesLimitsPage()) {
        continue;
      }
      String number = rule.handout().substring(1);
      assertThat(page.headings())
          .as(rule.id() + " says handout " + rule.handout())
          .anyMatch(heading -> heading.matches(Pattern.quote(number) + "\\.? .*"));
    }
  }

  @Test
  void limitOfTheSimulatorCitesItsPageInEveryLab() {
    assertThat(
            List.of(
                HostRules.RUN_LIMITS,
                HostRules.FAST_POLLING,
                HostRules.UNSENDABLE_VALUE.asBrokenBy(Cause.VALUE_TOO_LONG),
                HostRules.TASK_LEAK.asBrokenBy(Cause.TOO_MANY_WAIT)))
        .allSatisfy(rule ->
            assertThat(PagesTest.ROOT.resolve(rule.inAnotherLab().section(""))).isRegularFile());
  }

  /** Each rule as it is told in part A, and in part B. */
  private static List<RuleEntry> told() {
    return Rules.ALL.stream()
        .flatMap(
            rule -> Stream.of(false, true).flatMap(partB -> Rules.find(rule.id(), partB).stream()))
        .toList();
  }

  @Test
  void everyLessonItNamesExists() {
    List<String> known =
        Stream.concat(LESSONS.stream(), OwnLessons.load(PagesTest.ROOT).stream())
            .map(LessonMethod::id)
            .toList();
    String text = String.join("\n", page.prose());
    for (Markdown.Block block : page.blocks()) {
      text += "\n" + block.text();
    }
    assertThat(LESSON_ID.matcher(text).results().map(MatchResult::group)).isSubsetOf(known);
  }

  @Test
  void limitsOfARunAreThoseOfTheCode() {
    String text = String.join("\n", page.prose());
    assertThat(
            IntStream.of(
                    NodeLimits.MAX_PRINTED_PER_TURN,
                    NodeLimits.MAX_SENT_PER_RUN,
                    NodeLimits.MAX_LINE_LENGTH,
                    Encoder.MOST_LETTERS)
                .mapToObj(limit -> String.format(Locale.ROOT, "%,d", limit)))
        .allMatch(text::contains);
    Map<String, List<Integer>> rows =
        Map.of(
            "one value", List.of(Encoder.MOST_LETTERS, Encoder.MOST_NESTING),
            "sends or writes", List.of(NodeLimits.MAX_SENT_PER_RUN, NodeLimits.MAX_SENT_PER_TURN),
            "loop iterations", List.of(NodeLimits.MAX_STEPS_PER_TURN),
            "disk operations", List.of(NodeLimits.MAX_EFFECTS_PER_TURN),
            "waiting tasks",
                List.of(
                    NodeLimits.INITIAL_MAX_WAITING,
                    NodeLimits.WAITING_PER_TURN,
                    NodeLimits.MAX_WAITING_TASKS),
            "rounds that", List.of(RoundFloodDetector.MAX_ROUNDS_PER_SECOND));
    rows.forEach((resource, limits) ->
        assertThat(page.prose())
            .as(resource)
            .anyMatch(row ->
                row.startsWith("|")
                    && row.contains(resource)
                    && limits.stream()
                        .map(limit -> String.format(Locale.ROOT, " %,d ", limit))
                        .allMatch(row::contains)));
  }

  @Test
  void everyLabLinksToTheLimits() throws IOException {
    List<Path> handouts;
    try (Stream<Path> labs = Files.list(PagesTest.ROOT.resolve("labs"))) {
      handouts = labs.map(lab -> lab.resolve("handout.md")).filter(Files::exists).toList();
    }
    assertThat(handouts).isNotEmpty();
    for (Path handout : handouts) {
      assertThat(Files.readString(handout))
          .as("%s", handout)
          .containsPattern("\\[[^]]*limits[^]]*]\\(\\.\\./\\.\\./" + RuleEntry.LIMITS_PAGE);
    }
  }

  @ParameterizedTest
  @EnumSource(Part.class)
  void topicsOfThePartStandInItsTableWithTheirPoints(Part part) {
    Map<String, List<LessonMethod>> topics =
        part.lessons().stream()
            .collect(
                Collectors.groupingBy(
                    LessonMethod::topicTitle, LinkedHashMap::new, Collectors.toList()));
    List<String> rows = new ArrayList<>(List.of("| topic | tests | points |", "|---|---|---|"));
    topics.forEach((topic, lessons) -> rows.add(row(topic, ids(lessons), lessons)));
    rows.add(row("all", String.valueOf(part.lessons().size()), part.lessons()));

    List<String> prose = page.prose();
    // The tables come in the order of the parts.
    int first =
        IntStream.range(0, prose.size())
            .filter(line -> prose.get(line).equals(rows.get(0)))
            .skip(part.ordinal())
            .findFirst()
            .orElse(-1);
    assertThat(first).as("the table of topics").isNotNegative();
    List<String> shown =
        prose.stream().skip(first).takeWhile(line -> line.startsWith("|")).toList();
    assertThat(shown)
        .as("put this into handout.md:\n" + String.join("\n", rows) + "\n")
        .isEqualTo(rows);
  }

  /** Such as "B01 to B27, B30". */
  private static String ids(List<LessonMethod> lessons) {
    List<String> ranges = new ArrayList<>();
    int first = 0;
    for (int last = 0; last < lessons.size(); last++) {
      if (last + 1 == lessons.size()
          || number(lessons.get(last + 1)) != number(lessons.get(last)) + 1) {
        String end = last == first ? "" : " to " + lessons.get(last).id();
        ranges.add(lessons.get(first).id() + end);
        first = last + 1;
      }
    }
    return String.join(", ", ranges);
  }

  private static int number(LessonMethod lesson) {
    return Integer.parseInt(lesson.id().substring(1));
  }

  private static String row(String topic, String which, List<LessonMethod> lessons) {
    int points = lessons.stream().mapToInt(LessonMethod::points).sum();
    return "| %s | %s | %d |".formatted(topic, which, points);
  }

  @Test
  void failureItShowsIsWhatTheLabPrintsForThatMistake() {
    Solution flawed =
        GoodPeer.but("if (args.n() < slot.np) return new AcceptReply(false, slot.np);", "");
    Markdown.Block shown = page.block("text", "What broke");
    String id = shown.text().substring(0, 3);
    LessonMethod lesson = LESSONS.stream().filter(l -> l.id().equals(id)).findFirst().orElseThrow();

    String printed = failure(flawed, lesson);

    assertThat(shown.text()).as(shown.place() + ": the lab prints\n" + printed).isEqualTo(printed);
  }

  @Test
  @Tag("ci")
  void firstScreenItShowsIsWhatTheLabPrintsForThatMistake() {
    String check = "if (args.n() < slot.np) return new AcceptReply(false, slot.np);";
    Markdown.Block shown = page.block("text", "problems cost");
    Path root = Path.of("/lab");
    CodeLines code = new CodeLines(Map.of("PaxosPeer.java", GoodPeer.source().replace(check, "")));

    Grading grading =
        new Grader(GoodPeer.but(check, ""), RunOptions.defaults())
            .grade(Part.A.lessons(), new GradingListener() {});

    assertThat(
            new Report(
                    Palette.PLAIN,
                    new RunAgain(root, root, "skeleton"),
                    lesson -> Optional.empty(),
                    Hints.FULL,
                    code)
                .text(grading)
                .strip())
        .as(shown.place())
        .contains(shown.text().strip());
  }

  private static String failure(Solution flawed, LessonMethod lesson) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(flawed, pool);
      SeedRun run = runner.run(lesson, 1);
      Path root = Path.of("/lab");
      Path trace = root.resolve("target/lab/" + lesson.id() + "-1.jsonl");
      RunAgain again = new RunAgain(root, root, "skeleton");
      return new Report(
              Palette.PLAIN,
              again,
              l -> Optional.of(trace),
              Hints.FULL,
              new CodeLines(flawed.sources()))
          .failure(
              runner.withSeenValues(
                  new LessonResult(lesson, List.of(run), runner.shrink(lesson, run))));
    }
  }

  @Test
  void idiomSaysYesWithAMajorityAndNoWithoutOne() {
    Solution peer = askingPeer("true");

    assertThat(logged(peer, "0 1 2")).containsExactly("p0: true");
    assertThat(logged(peer, "0 1 | 2")).containsExactly("p0: true");
    assertThat(logged(peer, "0 | 1 | 2")).containsExactly("p0: false");
  }

  @Test
  void idiomEndsWhenRejectionsLeaveNoMajority() {
    Solution peer = askingPeer("false");

    assertThat(logged(peer, "0 1 2")).containsExactly("p0: false");
    assertThat(logged(peer, "0 1 | 2")).containsExactly("p0: false");
  }

  /**
   * A peer that asks everybody when its application is done, and takes each reply for this vote.
   */
  private Solution askingPeer(String isOk) {
    String ask =
        """
        public void done(int seq) {
          Predicate<SeqReply> isOk = reply -> VOTE;
          env.spawn(() -> env.log("p%d: %b", me,
              ask(peers, 2, new SeqArgs(me, seq), isOk).stream().filter(isOk).count() >= 2));
        }
        """;
    String methods = ask.replace("VOTE", isOk) + page.block("java", "List<R> ask(").text();
    return PeerSource.peer(methods.replace("Predicate<", "java.util.function.Predicate<"));
  }

  private static List<String> logged(Solution solution, String groups) {
    List<String> names = List.of("p0", "p1", "p2");
    List<String> lines = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool()) {
      Stage stage = new Stage(pool);
      List<LocalHost> hosts =
          IntStream.range(0, names.size())
              .mapToObj(peer -> new LocalHost(stage, solution, NodeList.peers(names), peer, peer))
              .toList();
      Choices choices = Choices.seeded(1);
      try (World world =
          new World(stage, hosts, choices, event -> log(event).ifPresent(lines::add))) {
        world.begin();
        world.partition(groups);
        world.done(0, 7);
        world.run(2_000_000);
        assertThat(world.fault()).isNull();
      }
    }
    return lines;
  }

  private static Optional<String> log(TraceEvent event) {
    return event instanceof TraceEvent.Log line ? Optional.of(line.text()) : Optional.empty();
  }
}
