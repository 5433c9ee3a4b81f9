package paxoslab.cli.bundle;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import paxoslab.cli.common.CourseExamples;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.util.Phrases;

/**
 * Generates the students' README and handout for a course that isn't just the Paxos assignment.
 * Both pages begin with a numbered list of the course's labs, and reuse the rest of their text from
 * the Paxos pages.
 *
 * @param title the title of the pages
 */
record CoursePages(String title, BundledCourse course) {
  /**
   * Matches {@code ./lab test} or {@code ./lab submit} (group 1) if no option selects a lab or
   * test. It also consumes eight spaces of padding, if present, so that inserting " --lab A" keeps
   * a trailing comment aligned.
   */
  private static final Pattern UNQUALIFIED_COMMAND =
      Pattern.compile("(\\./lab (?:test|submit))\\b(?![^`#\\n]*--(?:only|lab|part))(?: {8}(?= ))?");

  /** Matches {@code mvn test} if no property selects a lab or test. */
  private static final Pattern UNQUALIFIED_MAVEN_COMMAND =
      Pattern.compile("mvn test\\b(?![^`\\n]*-D(?:test|lab\\.(?:only|part|grade)))");

  /** Matches the position before a Markdown heading of level 2 or 3. */
  private static final Pattern SECTION_START = Pattern.compile("(?m)^(?=#{2,3} )");

  /** Matches the start of a heading such as {@code ### 8.2 Title}; group 1 is its number. */
  private static final Pattern SECTION_NUMBER = Pattern.compile("#+ (\\d+(?:\\.\\d+)*)");

  private static final String README_TEMPLATE =
      """
      # {title}

      With a JDK, 25 or newer ([how to install one](docs/student/jdk.md)), type these commands in a terminal, in this folder.
      In cmd or PowerShell, type `.\\lab` instead of `./lab`.

      ```sh
      ./lab test      # grade the work that you have begun
      ./lab why 1     # explain the first problem
      ./lab submit    # check and pack your submission
      ```

      {labs}
      The simulator in this folder runs your code on a network that loses, delays, duplicates and reorders
      messages. It reports the first violated invariant, with a line of your code to look at. You can watch
      every run, and replay it exactly, also in a debugger.

      """;

  /**
   * Generates the README.
   *
   * @param paxosReadme the README of a Paxos course; its sections, which follow the introduction,
   *     apply to all labs
   */
  String readme(String paxosReadme) {
    String[] parts = SECTION_START.split(paxosReadme, 2);
    CourseExamples examples = CourseExamples.of(labs().getFirst());
    return README_TEMPLATE
            .replace("{labs}", labList("[handout.md](handout.md)"))
            .replace("{title}", title)
        + examples.rewrite(parts[parts.length - 1]);
  }

  /** The handout of a course with Paxos: the list of labs, followed by the Paxos handout. */
  String handoutWithPaxos(String paxosHandout) {
    String body = paxosHandout.substring(heading(paxosHandout).length());
    boolean beginsWithPaxos = labs().getFirst() instanceof Part;
    return overview()
        + "## "
        + BundledCourse.PAXOS_SECTION
        + (beginsWithPaxos ? body : selectPartAInCommands(body));
  }

  /** The course's labs in order; each is a part of Paxos, or a lab with its own folder. */
  private List<Assignment> labs() {
    return course.course().labs();
  }

  /**
   * Makes the handout's commands name part A. Otherwise they would apply to the latest lab that the
   * student has begun.
   */
  private String selectPartAInCommands(String handout) {
    // If Paxos is only an ungraded prerequisite, students test it but don't submit it.
    boolean paxosIsSubmitted = labs().stream().anyMatch(Part.class::isInstance);
    String withMavenOption =
        UNQUALIFIED_MAVEN_COMMAND.matcher(handout).replaceAll("$0 \"-Dlab.part=A\"");
    return UNQUALIFIED_COMMAND
        .matcher(withMavenOption)
        .replaceAll(
            command -> paxosIsSubmitted || command.group(1).endsWith("test") ? "$1 --lab A" : "$0");
  }

  /**
   * The handout of a course without Paxos: the list of labs, followed by the sections that apply to
   * every lab. Sections keep their numbers, because other pages refer to them.
   *
   * @param template a page with those sections. A section that has only a heading is replaced by
   *     the section with the same number from the Paxos handout
   */
  String handoutWithoutPaxos(String template, String paxosHandout) {
    Map<String, String> paxosSections =
        SECTION_START
            .splitAsStream(paxosHandout)
            .collect(
                Collectors.toMap(
                    CoursePages::sectionNumber, section -> section, (first, _) -> first));
    // Skip the template's title and the blank line after it.
    String body = template.substring(template.indexOf('\n') + 2);
    StringBuilder sections = new StringBuilder();
    for (String section : SECTION_START.splitAsStream(body).toList()) {
      boolean isPlaceholder = section.strip().equals(heading(section));
      sections.append(
          isPlaceholder ? paxosSections.getOrDefault(sectionNumber(section), section) : section);
    }
    return overview() + CourseExamples.of(labs().getFirst()).rewrite(sections.toString());
  }

  private static String heading(String section) {
    return section.lines().findFirst().orElse("");
  }

  /** Returns a section's number, such as {@code 8.2}, or its whole heading if it has no number. */
  private static String sectionNumber(String section) {
    Matcher number = SECTION_NUMBER.matcher(section);
    return number.lookingAt() ? number.group(1) : heading(section);
  }

  private String overview() {
    return "# " + title + "\n\n" + labList("this page") + "\n";
  }

  /**
   * Lists the labs and their prerequisites. The item for part A refers the reader to {@code
   * handoutReference}.
   */
  private String labList(String handoutReference) {
    StringBuilder list = new StringBuilder("Work through these in this order:\n\n");
    for (Assignment assignment : labs()) {
      String item =
          switch (assignment) {
            case Part part -> paxosPartItem(part, handoutReference);
            case LabAssignment(InstalledLab lab) -> labItem(lab);
          };
      list.append(labs().indexOf(assignment) + 1)
          .append(". ")
          .append(item)
          .append(referenceNote(assignment))
          .append('\n');
      course
          .dueDates(assignment.name())
          .forEach(date -> list.append("   - ").append(date).append('\n'));
    }
    return list + prerequisiteList();
  }

  /**
   * Lists the prerequisite labs that students must write although the course doesn't grade them.
   */
  private String prerequisiteList() {
    List<String> names = LabPrerequisites.of(labs(), course.root()).ungradedLabs();
    String items =
        LabContents.all(course.root()).stream()
            .filter(lab -> names.contains(lab.name()))
            .map(CoursePages::prerequisiteItem)
            .collect(Collectors.joining());
    return items.isEmpty()
        ? ""
        : "\nThat work builds on the following, which you write too. It earns no points by itself, and you\ndon't hand it in separately:\n\n"
            + items;
  }

  private static String prerequisiteItem(LabContents lab) {
    String purpose = lab.name().equals(Part.D.name()) ? ", for tests that restart servers" : "";
    return "- [%s](%s)%s: `./lab test --lab %s`\n"
        .formatted(lab.title(), lab.handout(), purpose, lab.name());
  }

  /**
   * Returns a note if the course runs this lab on the reference consensus implementation. The lab's
   * handout assumes that students wrote their own.
   */
  private String referenceNote(Assignment assignment) {
    String protocol = assignment.baseProtocol().title();
    return assignment.runsOnReferenceBase(course.root().resolve(CourseFile.NAME))
        ? ".\n   You write no %s: where the handout speaks of yours, the tests use the reference"
            .formatted(protocol)
        : "";
  }

  private static String labItem(InstalledLab lab) {
    List<String> classes =
        lab.kit().roles().stream().map(role -> '`' + role.simpleName() + '`').toList();
    boolean continuesEarlierLab = !lab.originFolder().equals(lab.folder());
    String studentPackage = lab.kit().apiLab();
    return """
    **%s.** Read [its handout](%s/%s/handout.md), %s %s in
       `lab-skeleton/src/main/java/paxoslab/student/%s`, grade them with
       `./lab test --lab %s`, and pack them to hand in with `./lab submit --lab %s`\
    """
        .formatted(
            lab.title(),
            Labs.FOLDER,
            lab.name(),
            continuesEarlierLab ? "extend" : "write",
            Phrases.joinWithAnd(classes),
            studentPackage,
            lab.name(),
            lab.name());
  }

  private static String paxosPartItem(Part part, String handoutReference) {
    String pageLink = "Read [its page](docs/student/%s.md)";
    return switch (part) {
          case A ->
              "**Paxos, part A.** Read %s from \"%s\" on"
                  .formatted(handoutReference, BundledCourse.PAXOS_SECTION);
          case B -> "**Paxos, part B: a key-value store.** " + pageLink.formatted("store");
          case D -> "**Paxos, part D: crash recovery.** " + pageLink.formatted("crashes");
        }
        + ", and grade your work: `./lab test --part %s`".formatted(part.name());
  }
}
