package paxoslab.cli.term;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Sheet;
import paxoslab.cli.term.TermDownload.Upload;
import paxoslab.util.files.WholeFile;

/**
 * Generates a term's random teams and uploads, and writes the downloads and rosters that the staff
 * get.
 */
final class TermFiles {
  static final List<String> LABS = List.of("A", "B", "D", "counter", "backup", "raft", "shards");

  /** The start of a folder's name that identifies nobody. */
  static final String MISNAMED = "untitled-";

  private static final int PAXOS_PARTS = 3;
  private static final List<String> CLASSES =
      List.of(
          "PaxosPeer",
          "KvServer",
          "Disk",
          "CounterServer",
          "ViewServer",
          "RaftServer",
          "MasterServer");

  private static final List<String> GROUP_PREFIXES =
      List.of("Group ", "Team_", "R&D #", "Blue-Green/");

  final Path root;
  final TermPlatform platform;
  final TermPeople people;
  final boolean hasTimes;

  /** The students whom a number, a login, an address or a submission's name has meant. */
  final Map<String, Set<Integer>> studentsByKey = new HashMap<>();

  final Set<Integer> studentsWithTwoFolders = new TreeSet<>();

  private final Random random;
  private final boolean hasTeams;

  /** What the groups' names have before their number. */
  private final String groupPrefix;

  /** True if the staff try the grader before all deadlines. */
  private final boolean isTrial;

  /** The latest upload to each repository. */
  private final Map<String, Upload> repositories = new HashMap<>();

  private int contents;

  TermFiles(Path root, Random random, TermPlatform platform, int classSize) {
    this.root = root;
    this.random = random;
    this.platform = platform;
    hasTimes =
        platform.hasTimes() || (platform == TermPlatform.REPOSITORIES && random.nextInt(3) > 0);
    hasTeams = platform.hasTeams() && random.nextInt(4) > 0;
    isTrial = !hasTimes && random.nextInt(4) == 0;
    // Without addresses, the test couldn't tell a team's namesakes apart in the grades.
    boolean hasAddresses = platform != TermPlatform.SAKAI && platform != TermPlatform.CANVAS;
    people = new TermPeople(random, classSize, hasAddresses || !hasTeams);
    groupPrefix =
        platform == TermPlatform.MOODLE || platform == TermPlatform.CANVAS
            ? GROUP_PREFIXES.get(random.nextInt(GROUP_PREFIXES.size()))
            : "Group ";
  }

  Instant deadline(int assignment) {
    return Instant.parse((isTrial ? 2120 : 2020) + "-10-05T12:00:00Z")
        .plus(Duration.ofDays(24L * assignment));
  }

  /**
   * Writes two or three downloads of an assignment, which collects one of {@code labCount} labs.
   * The first is taken before the deadline.
   */
  List<TermDownload> writeAssignment(int assignment, int lab, int labCount) throws IOException {
    List<TermDownload> downloads = new ArrayList<>();
    boolean hasGroups =
        platform == TermPlatform.REPOSITORIES || (hasTeams && random.nextInt(4) > 0);
    // Moodle also has groups whose members submit alone.
    boolean isShared = hasGroups && (platform != TermPlatform.MOODLE || random.nextInt(4) > 0);
    // If Canvas grades a group's members individually, it names the files after each of them.
    boolean isTeam = isShared && (platform != TermPlatform.CANVAS || random.nextBoolean());
    List<List<Integer>> teams = formTeams(assignment, isShared && hasTeams ? 3 : 1);
    Map<Integer, Upload> uploads = new HashMap<>();
    Map<Integer, Instant> extensions = new HashMap<>();
    int rounds = 2 + random.nextInt(2);
    for (int round = 0; round < rounds; round++) {
      List<Delivered> submissions = new ArrayList<>();
      List<Line> lines = new ArrayList<>();
      for (int team = 0; team < teams.size(); team++) {
        String group = hasGroups ? groupPrefix + (1 + (isShared ? team : team / 2)) : "";
        // The first team always uploads something new, so all downloads differ.
        if (team == 0 || random.nextInt(5) < 3) {
          Instant time =
              deadline(assignment).plus(Duration.ofHours(60L * round - 80 + random.nextInt(60)));
          Upload next =
              new Upload(
                  assignment,
                  teams.get(team),
                  group,
                  isTeam,
                  time,
                  time.isAfter(deadline(assignment)),
                  contents++,
                  points(lab, labCount),
                  lab < PAXOS_PARTS && random.nextInt(10) == 0);
          Upload last = uploads.get(team);
          if (platform == TermPlatform.MOODLE
              && team > 0
              && last != null
              && random.nextInt(5) == 0) {
            next = next.withFiles(last.content(), last.points(), last.isRejected());
          }
          if (platform == TermPlatform.FOLDERS && random.nextInt(8) == 0) {
            next = next.named(MISNAMED + "x".repeat(1 + team) + "y".repeat(assignment));
          }
          uploads.put(team, next);
          repositories.put(group, next);
          if (platform.hasExtensions() && random.nextInt(4) == 0) {
            extensions.put(
                teams.get(team).getFirst(), deadline(assignment).plus(Duration.ofDays(1L + round)));
          }
        }
        Upload upload = uploads.getOrDefault(team, unchangedRepository(group, lab));
        Instant time = hasTimes && upload != null ? upload.time() : null;
        List<Line> members =
            teams.get(team).stream()
                .map(who -> people.line(who, lab, group, time, extensions.get(who)))
                .toList();
        lines.addAll(members);
        if (upload != null) {
          submissions.add(new Delivered(upload, members));
          if (platform == TermPlatform.FOLDERS
              && upload.group().isEmpty()
              && random.nextInt(12) == 0) {
            Upload second =
                upload
                    .withFiles(contents++, points(lab, labCount), false)
                    .named("final-" + "x".repeat(1 + round) + "-login" + members.getFirst().who());
            // The grader reads a download in the order of its names.
            submissions.add(submissions.size() - 1, new Delivered(second, members));
            studentsWithTwoFolders.add(members.getFirst().who());
          }
        }
      }
      lines.sort(Comparator.comparing(Line::who));
      downloads.addAll(
          writeBySection(
              new TermDownload(
                  "in-" + assignment + "-" + round,
                  submissions,
                  new Sheet(assignment, deadline(assignment), lines))));
    }
    return downloads;
  }

  /** Each assignment has new teams under the old names, so pairs split up and swap members. */
  private List<List<Integer>> formTeams(int assignment, int maxSize) {
    List<Integer> left =
        new ArrayList<>(
            IntStream.range(0, people.count)
                .filter(who -> people.isEnrolled(who, assignment))
                .boxed()
                .toList());
    if (maxSize > 1) {
      Collections.shuffle(left, random);
    }
    List<List<Integer>> teams = new ArrayList<>();
    while (!left.isEmpty()) {
      List<Integer> members = left.subList(0, Math.min(left.size(), 1 + random.nextInt(maxSize)));
      teams.add(List.copyOf(members));
      members.clear();
    }
    return teams;
  }

  /** A repository is cloned even if its team hasn't begun the lab. */
  private @Nullable Upload unchangedRepository(String group, int lab) {
    Upload last = repositories.get(group);
    return platform == TermPlatform.REPOSITORIES
            && !isTrial
            && last != null
            && last.points().lastKey() < lab
        ? last
        : null;
  }

  /** A lab usually comes with the earlier ones, and sometimes with a draft of the next. */
  private SortedMap<Integer, Integer> points(int lab, int labCount) {
    int first = random.nextInt(4) == 0 ? lab : 0;
    int last = random.nextInt(3) == 0 ? Math.min(lab + 1, labCount - 1) : lab;
    SortedMap<Integer, Integer> points = new TreeMap<>();
    for (int contained = first; contained <= last; contained++) {
      points.put(contained, 200 * random.nextInt(6));
    }
    return points;
  }

  private List<TermDownload> writeBySection(TermDownload download) throws IOException {
    if (platform != TermPlatform.SECTIONS) {
      return List.of(write(download));
    }
    List<TermDownload> sections = new ArrayList<>();
    for (int number : List.of(0, 1)) {
      TermDownload section =
          download.edited(
              download.folder() + "-" + number, line -> line.who() % 2 == number, line -> line);
      if (!section.submissions().isEmpty()) {
        sections.add(write(section));
      }
    }
    return sections;
  }

  TermDownload write(TermDownload download) throws IOException {
    Path folder = root.resolve(download.folder());
    for (Delivered submission : download.submissions()) {
      for (Delivered copy : submission.copies()) {
        writeSources(copy.upload(), file -> folder.resolve(platform.file(copy, file)));
        copy.members().forEach(line -> remember(platform.folder(copy), line));
      }
    }
    platform.about(folder, download.submissions());
    writeTable(download.roster(), download.sheet());
    return download;
  }

  void writeTable(String file, Sheet sheet) throws IOException {
    platform.write(root.resolve(file), sheet);
    for (Line line : sheet.lines()) {
      List.of(
              line.mail(),
              platform.id(sheet.assignment(), line.who()),
              "login" + line.who(),
              "47" + line.who())
          .forEach(key -> remember(key, line));
    }
  }

  /** Writes the export of a download's group set, and returns the file's name. */
  String writeCanvasGroups(TermDownload download) throws IOException {
    List<String> rows =
        new ArrayList<>(List.of("name,canvas_user_id,user_id,sections,group_name,canvas_group_id"));
    for (Line line : download.sheet().lines()) {
      rows.add(
          "%s,%s,S%2$s,One,%s,3%s"
              .formatted(
                  TermPlatform.lastFirst(line),
                  platform.id(0, line.who()),
                  line.group(),
                  line.group().substring(groupPrefix.length())));
    }
    return writeRows(download.folder() + "-groups.csv", rows);
  }

  /** Writes the times that the staff copy for the uploaders of late files. */
  String writeCanvasTimes(TermDownload download) throws IOException {
    List<String> rows = new ArrayList<>(List.of("id,submitted"));
    for (Delivered late : download.lateSubmissions()) {
      rows.add(platform.id(0, late.members().getFirst().who()) + "," + late.upload().time());
    }
    return writeRows(download.folder() + "-times.csv", rows);
  }

  String writeRows(String file, List<String> rows) throws IOException {
    Files.write(root.resolve(file), rows);
    return file;
  }

  private void remember(String key, Line line) {
    studentsByKey.computeIfAbsent(key, _ -> new TreeSet<>()).add(line.who());
  }

  /** Writes a version with the same labs as an upload, but other points. */
  Upload writeMailed(Upload upload, Path folder) throws IOException {
    SortedMap<Integer, Integer> points = new TreeMap<>(upload.points());
    points.replaceAll((_, _) -> 200 * random.nextInt(6));
    Upload mailed = upload.withFiles(contents++, points, false);
    writeSources(mailed, folder::resolve);
    return mailed;
  }

  /** True if the files with this number violate safety, in all their labs. */
  static boolean isUnsafe(int content) {
    return content % 3 == 1;
  }

  private static void writeSources(Upload upload, Function<String, Path> pathOf)
      throws IOException {
    // Parts B and D and the lab shards need a peer, if only a stub.
    WholeFile.write(
        pathOf.apply("PaxosPeer.java"),
        "package paxoslab.student; class PaxosPeer {} // Later: env.disk()\n");
    for (int lab : upload.points().keySet()) {
      String members =
          "int points_"
              + LABS.get(lab)
              + "_"
              + upload.points().get(lab)
              + " = "
              + upload.content()
              + ";";
      members += LABS.get(lab).equals("D") ? " void disk() {}" : "";
      members += isUnsafe(upload.content()) ? " void breakPromise() {}" : "";
      members += upload.isRejected() ? " void quit() { System.exit(0); }" : "";
      WholeFile.write(
          pathOf.apply(CLASSES.get(lab) + ".java"),
          "package paxoslab.student%s; class %s { %s }"
              .formatted(lab < PAXOS_PARTS ? "" : "." + LABS.get(lab), CLASSES.get(lab), members));
    }
  }
}
