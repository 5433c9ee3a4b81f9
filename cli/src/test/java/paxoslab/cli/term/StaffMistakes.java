package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;

/** Mistakes that the staff make and correct. The model sees only the correct commands. */
record StaffMistakes(ModelledResults results, TermStaff staff, TermConsole console, Random random) {
  /** Grades the second lab's download as the first, and then both as they should be. */
  void gradeUnderWrongLab() throws IOException {
    TermDownload first = lastDownload(0);
    // A student whose only version is the wrong one keeps it, and WrongLabTest covers that.
    Set<Integer> submitters = new HashSet<>();
    first.submissions().forEach(submission -> submitters.addAll(submission.upload().authors()));
    TermDownload whole = lastDownload(1);
    List<Delivered> submissions =
        whole.ownSubmissions().stream()
            .filter(submission -> submitters.containsAll(submission.upload().authors()))
            .toList();
    staff.grade(first, "");
    if (submissions.isEmpty()) {
      return;
    }
    TermDownload second =
        results.term.write(new TermDownload("misfiled", submissions, whole.sheet()));
    runUnchecked(staff.input(second) + staff.labOption(first));
    if (random.nextBoolean()) {
      results.add(second);
      runUnchecked(staff.input(second) + staff.labOption(second));
    }
    staff.grade(first, "");
    staff.grade(second, "");
  }

  /**
   * Grades a download whose roster has a student in the wrong team, and then corrects the teams.
   */
  void addPartnerLater() throws IOException {
    TermDownload download = lastDownload(0);
    Line partner = pick(pick(download.submissions()).members());
    boolean isAlone =
        download.sheet().lines().stream()
                .filter(line -> line.group().equals(partner.group()))
                .count()
            == 1;
    Line misplaced = isAlone ? partner : partner.inGroupOf(pick(download.sheet().lines()));
    TermPlatform platform = results.term.platform;
    List<String> roster = new ArrayList<>(List.of(platform.head(download.sheet()) + ",late_days"));
    List<String> teams = new ArrayList<>(List.of("submission,email"));
    for (Line line : download.sheet().lines()) {
      int freeDays = random.nextInt(3);
      results.model.setFreeDays(line.who(), 0, freeDays);
      roster.add(
          platform.row(download.sheet(), line.equals(partner) ? misplaced : line) + "," + freeDays);
      teams.add(line.group() + "," + line.mail());
    }
    Files.write(results.term.root.resolve("misplaced.csv"), roster);
    Files.write(results.term.root.resolve("teams.csv"), teams);
    runUnchecked("--in " + download.folder() + " --roster misplaced.csv --lab A");
    results.add(download);
    console.check(results, "--roster teams.csv --lab A");
  }

  private void runUnchecked(String options) throws IOException {
    assertThat(console.runAndAnswer(options, results.folder)).isZero();
  }

  private TermDownload lastDownload(int assignment) {
    return results.downloads.stream()
        .filter(download -> download.assignment() == assignment)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
