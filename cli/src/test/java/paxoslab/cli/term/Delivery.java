package paxoslab.cli.term;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.GradeModel.Submission;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Upload;

/** The files and tables of one command, as options and as statements for the model. */
final class Delivery {
  final TermDownload download;

  /** The download whose roster and times come with the files; another one by mistake. */
  TermDownload tables;

  /** The only submission that is given; null for the whole download. */
  @Nullable Delivered single;

  /** The submission that {@code --regrade} names. */
  @Nullable Delivered chosen;

  /** The tables that Canvas's gradebook needs beside it. */
  boolean hasGroups = true;

  boolean hasTimes = true;

  final List<String> otherRosters = new ArrayList<>();
  private final ModelledResults results;
  private final TermPlatform platform;
  private final Random random;

  Delivery(ModelledResults results, TermDownload download, Random random) {
    this.results = results;
    this.download = download;
    this.random = random;
    tables = download;
    platform = results.term.platform;
  }

  String options() throws IOException {
    String regrade =
        chosen == null
            ? ""
            : " --regrade "
                + chosen.copies().stream().map(this::name).collect(Collectors.joining(","));
    return files() + rosters() + results.labOption(download) + regrade;
  }

  String files() {
    return single == null ? "--in " + download.folder() : download.folder() + "/" + name(single);
  }

  /** The rosters in any order, and the stage. */
  String rosters() throws IOException {
    List<String> rosters = new ArrayList<>(otherRosters);
    if (platform.hasTables()) {
      rosters.add(tables.roster());
    }
    if (listsGroups()) {
      rosters.add(results.term.writeCanvasGroups(tables));
    }
    if (platform == TermPlatform.CANVAS && hasTimes && !tables.lateSubmissions().isEmpty()) {
      rosters.add(results.term.writeCanvasTimes(tables));
    }
    Collections.shuffle(rosters, random);
    return rosters.stream().map(roster -> " --roster " + roster).collect(Collectors.joining())
        + (results.course.hasStages ? " --stage " + results.folder.getFileName() : "");
  }

  private boolean listsGroups() {
    boolean hasCopies = !download.submissions().getFirst().upload().isTeam();
    return platform == TermPlatform.CANVAS
        && (hasGroups || hasCopies)
        && tables.sheet().hasGroups();
  }

  private String name(Delivered submission) {
    return platform.folder(submission).replace(' ', '+');
  }

  /** The students whose deadline in the roster makes the grader reject the command. */
  List<Line> contradictedDeadlines() {
    GradeModel model = results.model(download);
    return tables.sheet().lines().stream()
        .filter(line ->
            platform == TermPlatform.REPOSITORIES
                && line.extension() != null
                && model.rejects(line.who(), model.dates(line.who()).due, line.extension()))
        .toList();
  }

  /** Tells the model what the command states. */
  void expect() {
    GradeModel model = results.model(download);
    results.given.add(download);
    results.giveSheet(tables, results.labOf(download));
    if (listsGroups()) {
      model.listCanvasGroups(download.submissions().stream().map(Delivered::upload).toList());
    }
    expectDeadlines(model, platform, tables);
    model.handIn(
        (single == null ? download.submissions() : List.of(single))
            .stream().map(this::statement).toList());
    if (chosen != null) {
      model.choose(chosen.upload());
    }
  }

  static void expectDeadlines(GradeModel model, TermPlatform platform, TermDownload tables) {
    for (Line line : tables.sheet().lines()) {
      PersonalDates dates = model.dates(line.who());
      if (line.extension() == null) {
        if (platform.listsDeadlines(tables.sheet())) {
          dates.extendOnPlatform(tables.sheet().due());
        }
      } else if (platform != TermPlatform.MOODLE) {
        dates.giveDeadlineWithFiles(line.extension());
      } else if (line.isGarbled()) {
        dates.isUnreadable = true;
      } else {
        dates.extendOnPlatform(line.extension());
      }
    }
  }

  private Submission statement(Delivered submission) {
    Upload upload = submission.upload();
    String name = platform.folder(submission);
    Set<Integer> authors = Set.copyOf(upload.authors());
    boolean hasKnownAuthors = true;
    if (platform == TermPlatform.REPOSITORIES) {
      authors =
          tables.sheet().lines().stream()
              .filter(line -> line.group().equals(name))
              .map(Line::who)
              .collect(Collectors.toSet());
    } else if (platform == TermPlatform.CANVAS && upload.isTeam()) {
      authors = Set.of(upload.authors().getFirst());
      hasKnownAuthors = false;
    } else if (name.startsWith(TermFiles.MISNAMED)) {
      authors = Set.of();
      hasKnownAuthors = false;
    }
    return new Submission(
        name,
        upload,
        authors,
        hasKnownAuthors,
        time(upload, authors),
        tables.folder() + "/" + name);
  }

  private @Nullable Instant time(Upload upload, Set<Integer> authors) {
    if (platform == TermPlatform.CANVAS) {
      return tables.lateSubmissions().stream()
          .map(Delivered::upload)
          .filter(late -> hasTimes && late.authors().equals(upload.authors()))
          .map(Upload::time)
          .findFirst()
          .orElse(null);
    }
    return tables.sheet().lines().stream()
        .filter(line -> authors.contains(line.who()))
        .filter(line -> !line.isGarbled() || line.extension() != null)
        .map(Line::time)
        .filter(Objects::nonNull)
        .min(Instant::compareTo)
        .orElse(null);
  }
}
