package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;

/** Wrong commands and wrong rosters. */
record StaffMistakes(ModelledResults results, TermConsole console, Random random) {
  private static final Pattern UNDO = Pattern.compile("--merge (\\S*earlier\\S\\d+)");

  /** Grades a download as another lab, and runs the printed undo. The model sees neither. */
  void gradeUnderWrongLab(TermDownload download, TermDownload ofOtherLab) throws IOException {

    Delivery delivery = new Delivery(results, download, random);
    String options = delivery.files() + delivery.rosters() + results.labOption(ofOtherLab);
    // A worksheet or a deadline can show that the lab is wrong.
    int status = console.run(options + " --out " + results.folder.getFileName());
    assertThat(status).isIn(0, 1, 2);
    if (status != 2 && results.term.platform == TermPlatform.CANVAS) {
      // The gradebook belongs to the whole course, so undoing the lab's command keeps it.
      results.giveSheet(download, results.labOf(ofOtherLab));
    }
    Matcher undo = UNDO.matcher(console.output());
    console.check(results, undo.find() ? "--merge " + undo.group(1) : "");
  }

  /** Runs one of the commands that any folder rejects. */
  void giveBadOption(Path folder) throws IOException {
    TermDownload download = pick(results.downloads);
    String mistake =
        switch (random.nextInt(3)) {
          case 0 -> "--roster " + console.table("email,due", "s0@example.edu,soon");
          case 1 -> "--regrade nobody";
          default -> "--after nowhere";
        };
    String lab = folder.equals(results.folder) ? results.labOption(download) : "";
    console.checkRejected(folder, "--in " + download.folder() + lab + " --publish " + mistake);
  }

  /** Leaves out the lab, or misspells a name in a table that also has a correct row. */
  void leaveSomethingUnstated(TermDownload given, Line student) throws IOException {
    String column = results.term.platform.identifier(student).getKey();
    String due = "," + given.sheet().due().plusSeconds(1_000_000);
    String row = results.term.platform.identifier(student).getValue() + due;
    List<TermDownload> ofOtherLabs = new ArrayList<>(results.downloads);
    ofOtherLabs.removeIf(other -> other.assignment() == given.assignment());
    String options =
        switch (results.labCount > 1 ? random.nextInt(3) : 0) {
          case 0 ->
              "--roster "
                  + console.table(column + ",due", row, "nobody@example.edu" + due)
                  + results.labOption(given);
          case 1 -> "--roster " + console.table(column + ",due", row);
          default -> "--in " + pick(ofOtherLabs).folder();
        };
    console.checkRejected(results.folder, options);
  }

  /** The download with a roster that has a member of its largest team in another one. */
  Delivery withWrongTeam(TermDownload download) throws IOException {
    Line partner =
        download.ownSubmissions().stream()
            .filter(submission -> submission.members().size() > 1)
            .map(submission -> pick(submission.members()))
            .findFirst()
            .orElse(null);
    Line host = pick(download.ownSubmissions()).members().getFirst();
    return withRoster(download, line -> line.equals(partner) ? line.inGroupOf(host) : line);
  }

  /** The download with a worksheet from before anybody submitted. */
  Delivery withoutTimes(TermDownload download) throws IOException {
    return withRoster(download, Line::beforeSubmitting);
  }

  private Delivery withRoster(TermDownload download, UnaryOperator<Line> edit) throws IOException {
    Delivery delivery = new Delivery(results, download, random);
    delivery.tables = download.edited(download.folder() + "-wrong", _ -> true, edit);
    results.term.writeTable(delivery.tables.roster(), delivery.tables.sheet());
    return delivery;
  }

  /** The download as exported in a language whose dates the grader can't read. */
  Delivery withGarbledDates(TermDownload download) throws IOException {
    List<Line> late =
        download.lateSubmissions().stream().map(Delivered::members).flatMap(List::stream).toList();
    TermDownload garbled =
        download.edited(
            download.folder() + "-garbled",
            _ -> true,
            line -> late.contains(line) ? line.garbled() : line);
    return new Delivery(results, results.term.write(garbled), random);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
