package paxoslab.cli.bundle;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import paxoslab.cli.common.CourseExamples;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.diagnose.Names;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Generates the students' README and handout for a course with labs other than Paxos. Both pages
 * list the course's labs in order.
 *
 * @param title the title of the pages
 */
record CoursePages(String title, List<Assignment> labs, Path root) {
  private static final String PAXOS = "handout.md";

  /** A command that names neither a lab nor a test, with the padding that a name may take up. */
  private static final Pattern OF_FIRST =
      Pattern.compile("(\\./lab (?:test|submit))\\b(?![^`#\\n]*--(?:only|lab|part))(?: {8}(?= ))?");

  /** The same for Maven. */
  private static final Pattern MAVEN =
      Pattern.compile("mvn test\\b(?![^`\\n]*-D(?:test|lab\\.(?:only|part|grade)))");

  private static final Pattern SECTION = Pattern.compile("(?m)^(?=#{2,3} )");

  private static final Pattern NUMBER = Pattern.compile("#+ (\\d+(?:\\.\\d+)*)");

  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```\\n");

  private static final String README =
      """
      # {title}

      {labs}
      The simulator in this folder runs your code on a network that loses, delays, duplicates and reorders
      messages. It reports the first violated invariant, with a line of your code to look at. You can watch
      every run, and replay it exactly, also in a debugger.

      You need a JDK, 17 or newer ([how to install one](docs/student/jdk.md)), and your code must be Java 17.
      Type these commands in a terminal, in this folder:

      ```sh
      ./lab test                                      # grade the lab that you have begun
      ./lab test --watch                              # test again after each save
      ./lab why 1                                     # explain the first problem
      ./lab test --only {test} --seeds 100               # one test with 100 seeds
      ./lab view target/lab/{test}-1.jsonl               # watch a failed run
      ./lab vars target/lab/{test}-1.jsonl               # your lines and variables in that run
      ./lab replay target/lab/{test}-1.jsonl --debug     # replay that run in a debugger
      ./lab submit                                    # check and pack the lab that you have begun
      ```
      """;

  /**
   * Generates the README.
   *
   * @param ofPaxos the README of a Paxos course; the text after its first code block applies to all
   *     labs
   */
  String readme(String ofPaxos) {
    String[] parts = CODE_BLOCK.split(ofPaxos, 2);
    return README
            .replace("{test}", CourseExamples.of(labs.get(0)).lesson())
            .replace("{labs}", order(true))
            .replace("{title}", title)
        + parts[parts.length - 1];
  }

  /**
   * The handout of a course with Paxos: the list of labs, followed by the Paxos handout.
   *
   * @param dates the dates of the course
   */
  String handout(String dates, String ofPaxos) {
    // The list refers to the Paxos handout by its title, so the two must differ.
    String overview =
        overview(heading(ofPaxos).equals("# " + title) ? "The labs of this course" : title, dates);
    if (labs.get(0).part() != null) {
      return overview + ofPaxos;
    }
    // Without a name the commands would mean the lab that was begun.
    boolean handedIn = labs.stream().anyMatch(one -> one.part() != null);
    return overview
        + OF_FIRST
            .matcher(MAVEN.matcher(ofPaxos).replaceAll("$0 \"-Dlab.part=A\""))
            .replaceAll(
                command -> handedIn || command.group(1).endsWith("test") ? "$1 --lab A" : "$0");
  }

  /**
   * The handout of a course without Paxos: the list of labs, followed by the sections that apply to
   * every lab. Sections keep their numbers, because other pages refer to them.
   *
   * @param general the template of those sections; a heading without text includes the section with
   *     the same number from the Paxos handout
   */
  String handout(String dates, String general, String ofPaxos) {
    Map<String, String> known =
        SECTION
            .splitAsStream(ofPaxos)
            .collect(Collectors.toMap(CoursePages::number, section -> section, (a, b) -> a));
    String sections =
        SECTION
            .splitAsStream(general.substring(general.indexOf('\n') + 2))
            .map(
                section ->
                    section.strip().equals(heading(section))
                        ? known.getOrDefault(number(section), section)
                        : section)
            .collect(Collectors.joining());
    return overview(title, dates) + CourseExamples.of(labs.get(0)).in(sections);
  }

  private static String heading(String section) {
    return section.lines().findFirst().orElse("");
  }

  /** Such as {@code 8.2}; the whole heading if it has no number. */
  private static String number(String section) {
    Matcher number = NUMBER.matcher(section);
    return number.lookingAt() ? number.group(1) : heading(section);
  }

  private String overview(String heading, String dates) {
    return "# " + heading + "\n\n" + (dates.isEmpty() ? "" : dates + "\n\n") + order(false) + "\n";
  }

  private String order(boolean readme) {
    StringBuilder order = new StringBuilder("Work through these labs in this order:\n\n");
    for (Assignment one : labs) {
      String what = one.lab() == null ? part(one, readme) : lab(one.lab());
      order.append(labs.indexOf(one) + 1).append(". ").append(what).append(base(one)).append('\n');
    }
    return order + bases();
  }

  /**
   * Lists the prerequisite labs that students must write although the course doesn't grade them.
   */
  private String bases() {
    List<String> names = LabPrerequisites.of(labs, root).handedOut();
    String items =
        LabContents.all(root).stream()
            .filter(lab -> names.contains(lab.name()))
            .map(
                lab ->
                    "- [%s](%s)%s: `./lab test --lab %s`\n"
                        .formatted(
                            lab.title(),
                            lab.handout(),
                            lab.name().equals(Part.D.name())
                                ? ", for tests that restart servers"
                                : "",
                            lab.name()))
            .collect(Collectors.joining());
    return items.isEmpty()
        ? ""
        : "\nThese labs build on the following, which you write too. It earns no points by itself, and you\ndon't hand it in separately:\n\n"
            + items;
  }

  /**
   * A note for courses that replace the student's own log, which handouts assume, by the reference.
   */
  private String base(Assignment one) {
    InstalledLab lab = one.lab();
    String log = ConsensusProtocol.below(lab).title();
    return Labs.runsOnStaffs(lab, root.resolve(CourseFile.NAME))
        ? ".\n   You write no %s: where the handout speaks of yours, the tests use the reference"
            .formatted(log)
        : "";
  }

  private static String lab(InstalledLab lab) {
    List<String> classes =
        lab.kit().roles().stream().map(role -> '`' + role.simpleName() + '`').toList();
    return """
    **%s.** Read [its handout](%s/%s/handout.md), %s %s in
       `lab-skeleton/src/main/java/paxoslab/student/%s`, grade them with
       `./lab test --lab %s`, and pack them to hand in with `./lab submit --lab %s`\
    """
        .formatted(
            lab.title(),
            Labs.FOLDER,
            lab.name(),
            lab.origin().equals(lab.folder()) ? "write" : "extend",
            Names.listed(classes),
            lab.kit().origin(),
            lab.name(),
            lab.name());
  }

  private static String part(Assignment part, boolean readme) {
    String handout = readme ? "[handout.md](" + PAXOS + ")" : "this page";
    String further = "Read [its page](docs/student/%s.md)";
    return switch (String.valueOf(part.part())) {
          case "A" -> "**Paxos.** Read %s from \"Paxos Lab\" on".formatted(handout);
          case "B" -> "**A store on your Paxos.** " + further.formatted("store");
          default -> "**Crash recovery.** " + further.formatted("crashes");
        }
        + ", and grade your work: `./lab test --lab %s`".formatted(part.name());
  }
}
