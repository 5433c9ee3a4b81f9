package paxoslab.cli.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import paxoslab.cli.RandomTerm;
import paxoslab.cli.TermPlatform;
import paxoslab.cli.TermWorld;
import paxoslab.cli.TermWorld.Change;
import paxoslab.cli.TermWorld.Command;
import paxoslab.cli.TermWorld.Delivered;
import paxoslab.cli.TermWorld.Line;
import paxoslab.cli.TermWorld.Sheet;
import paxoslab.cli.TermWorld.Work;
import paxoslab.course.Submission;
import paxoslab.course.grading.EndedProcess;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Verdicts;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.ResultFolder;

/**
 * Runs a term's grading commands, with fake workers that read the points from the submitted
 * sources.
 */
public final class TermGrading implements WorkerCommands.Factory {
  /** For each lab, the class whose source states the points. */
  private static final List<String> CLASSES =
      List.of(
          "PaxosPeer",
          "KvServer",
          "Disk",
          "CounterServer",
          "ViewServer",
          "RaftServer",
          "MasterServer");

  private static final Pattern KEY = Pattern.compile(".*\\((.+)\\)");

  /** Each lab has the same rules in all terms, so its job is made once. */
  private static final Map<String, GradingSettings> JOBS = new ConcurrentHashMap<>();

  /** A student's row in the course's table; "open" and empty cells are no points. */
  public record Row(String name, String mail, Map<String, Integer> points, String total) {}

  private final Path root;
  private final TermPlatform platform;
  private final Lab lab;
  private int commands;
  private boolean isRegrading;

  /** Who is meant by a number, a login, an address or a submission's name. */
  private final Map<String, Integer> keys = new HashMap<>();

  /** How many submissions are graded before the command is stopped; -1 for all. */
  private final AtomicInteger left = new AtomicInteger(-1);

  /** The platform's table that was given last, for each lab and the total. */
  public final Map<Integer, Sheet> sheets = new TreeMap<>();

  public final List<String> labs;

  /** Begins a term in a folder, which lies in a project that has the labs. */
  public TermGrading(Path project, Path root, RandomTerm term) throws IOException {
    this.root = root;
    platform = term.platform();
    labs = TermWorld.LABS.subList(0, Math.max(3, term.labs()));
    lab = new Lab(project, this);
    List<String> rules = new ArrayList<>();
    for (String name : labs) {
      String due = TermPlatform.time(TermWorld.due(rules.size()), "yyyy-MM-dd'T'HH:mm:ssxxx");
      rules.add("{\"lab\": \"%s\", \"weight\": 1000, \"due\": \"%s\"}".formatted(name, due));
    }
    Files.writeString(
        project.resolve("course.json"),
        "{\"assignment\": \"Systems\", \"zone\": \"%s\", \"late\": {\"percentPerDay\": 50}, \"labs\": %s}"
            .formatted(TermPlatform.ZONE, rules));
  }

  /** The exit status; what the command said is in {@link #said}. */
  public int grade(Command command) throws IOException {
    if (platform != TermPlatform.SECTIONS) {
      return type(command);
    }
    int status = 0;
    for (Command section : List.of(command.ofSection(0), command.ofSection(1))) {
      status = status > 1 || section.works().isEmpty() ? status : type(section);
    }
    return status;
  }

  /** The same with {@code --regrade} for each submission. */
  public int regrade(Command command) throws IOException {
    isRegrading = true;
    try {
      return grade(command);
    } finally {
      isRegrading = false;
    }
  }

  private int type(Command command) throws IOException {
    String number = "c" + ++commands;
    Path download = Files.createDirectories(root.resolve(number));
    for (Delivered submission : command.works()) {
      // Parts B and D and the lab shards need a peer, if only a stub.
      write(download, submission, "paxoslab.student", "PaxosPeer", "");
      for (Work work : submission.work().earlier()) {
        // Some have improved their earlier labs, too late, and some have broken them.
        int points =
            switch (submission.work().points() % 3) {
              case 0 -> work.points() + 500;
              case 1 -> 0;
              default -> work.points();
            };
        write(download, submission, work.lab(), points);
      }
      int next = submission.work().lab() + 1;
      if (next < labs.size()
          && platform.hasTimes()
          && !submission.work().isLate()
          && submission.work().points() % 8 == 2) {
        // Some have begun the next lab, which earns nothing yet.
        write(download, submission, next, 0);
      }
      write(download, submission, submission.work().lab(), submission.work().points());
      keys.put(platform.folder(submission), submission.members().get(0).who());
    }
    platform.about(download, command.works());
    List<String> words = new ArrayList<>(List.of("grade", "--in", download.toString()));
    words.addAll(List.of("--out", file("").toString()));
    Sheet sheet = command.sheet();
    if (sheet != null && platform.hasTables()) {
      platform.write(root.resolve(number + ".csv"), sheet);
      words.addAll(List.of("--roster", download + ".csv"));
      if (platform == TermPlatform.CANVAS) {
        IntStream.range(0, labs.size()).forEach(each -> sheets.put(each, sheet));
        sheets.put(TermWorld.TOTAL, sheet);
      } else if (platform == TermPlatform.MOODLE) {
        sheets.put(sheet.lab(), sheet);
      }
      for (Line line : sheet.lines()) {
        keys.put(line.mail(), line.who());
        keys.put(platform.id(sheet.lab(), line.who()), line.who());
        keys.put("login" + line.who(), line.who());
        keys.put("47" + line.who(), line.who());
      }
    }
    for (Delivered submission : command.works()) {
      submission.members().forEach(line -> keys.put(line.mail(), line.who()));
      submission.members().forEach(line -> keys.put("login" + line.who(), line.who()));
      submission.members().forEach(line -> keys.put("47" + line.who(), line.who()));
    }
    if (isRegrading) {
      command
          .works()
          .forEach(submission -> words.addAll(List.of("--regrade", platform.folder(submission))));
    } else if (command.stopAfter() >= 0) {
      left.set(command.stopAfter());
      lab.run(words.toArray(String[]::new));
      left.set(-1);
    } else if (commands % 3 == 0) {
      // Each platform's names, teams and times must also survive the way through a part.
      String part = download + "-part";
      lab.run("grade", "--in", download.toString(), "--out", part, "--shard", "1/1");
      words.set(1, "--merge");
      words.set(2, part);
    }
    return lab.run(words.toArray(String[]::new));
  }

  private void write(Path download, Delivered submission, int lab, int points) throws IOException {
    String name = TermWorld.LABS.get(lab);
    String code = "int points_%s_%d = 1;".formatted(name, points);
    String inPackage = lab < 3 ? "paxoslab.student" : "paxoslab.student." + name;
    write(
        download,
        submission,
        inPackage,
        CLASSES.get(lab),
        name.equals("D") ? code + " void disk() {}" : code);
  }

  private void write(
      Path download, Delivered submission, String inPackage, String type, String code)
      throws IOException {
    Path file = download.resolve(platform.file(submission, type + ".java"));
    Files.createDirectories(file.getParent());
    Files.writeString(
        file, "package %s;\nclass %s {%s} // Later: env.disk()\n".formatted(inPackage, type, code));
  }

  public void change(Change change) throws IOException {
    Files.writeString(
        file("labs/" + labs.get(change.lab()) + "/changes.csv"),
        "\"%s\",+%d,A talk\n".formatted(change.student(), TermWorld.BONUS),
        StandardOpenOption.APPEND);
  }

  /** A file in the folder of results. */
  public Path file(String name) {
    return root.resolve("r").resolve(name);
  }

  public String said() {
    return lab.out() + lab.err();
  }

  /** Answers the first question truthfully, if there is one, and types the last command again. */
  public boolean answer() throws IOException {
    Path file = file("people.csv");
    if (!Files.exists(file)) {
      return false;
    }
    boolean isAnswered = false;
    StringBuilder text = new StringBuilder("student,may be,same person,question\n");
    for (CSVRecord row : table("people.csv")) {
      List<String> cells = new ArrayList<>(row.toList());
      if (cells.get(2).isEmpty() && !isAnswered) {
        cells.set(2, who(cells.get(0)) == who(cells.get(1)) ? "yes" : "no");
        isAnswered = true;
      }
      text.append(CSVFormat.DEFAULT.format(cells.toArray())).append('\n');
    }
    Files.writeString(file, text);
    return isAnswered;
  }

  private int who(String person) {
    Matcher key = KEY.matcher(person);
    Integer who = keys.get(key.matches() ? key.group(1) : person);
    if (who == null) {
      throw new IllegalStateException("nobody is " + person);
    }
    return who;
  }

  /** The course's table as it is now. */
  public List<Row> rows() throws IOException {
    List<Row> rows = new ArrayList<>();
    for (CSVRecord row : table("grades.csv")) {
      Map<String, Integer> points = new TreeMap<>();
      for (int i = 0; i < labs.size(); i++) {
        if (row.get(2 + i).matches("\\d+")) {
          points.put(labs.get(i), Integer.valueOf(row.get(2 + i)));
        }
      }
      rows.add(
          new Row(
              row.get(0).replaceFirst(" \\(.*", ""), row.get(1), points, row.get(2 + labs.size())));
    }
    return rows;
  }

  public List<CSVRecord> table(String name) throws IOException {
    String text = Files.readString(file(name)).replace("\uFEFF", "");
    try (CSVParser parser = CSVParser.parse(text, CSVFormat.DEFAULT)) {
      return parser.getRecords().stream().skip(1).toList();
    }
  }

  @Override
  public WorkerLauncher make(Surroundings surroundings, WorkerHeaps memory, List<String> options) {
    return (submission, out, slot) ->
        left.get() >= 0 && left.getAndDecrement() <= 0
            ? EndedProcess.stopped()
            : EndedProcess.doing(secret -> grade(surroundings, options, out, submission));
  }

  private static void grade(
      Surroundings surroundings, List<String> options, Path out, Submission submission) {
    String name = options.get(options.indexOf("--lab") + 1);
    try {
      GradingSettings job = JOBS.get(name);
      if (job == null) {
        job = VerdictWorkers.job(surroundings, options, out, submission, null);
        JOBS.put(name, job);
      }
      ResultFolder.write(out, Verdicts.pointsIn(job, submission, name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
