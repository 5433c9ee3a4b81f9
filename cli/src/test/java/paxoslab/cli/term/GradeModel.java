package paxoslab.cli.term;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Delivered;
import paxoslab.cli.term.TermDownload.Line;
import paxoslab.cli.term.TermDownload.Upload;

/**
 * The manual's rules for grades (docs/instructor/grading-reference.md and grading-without-lab.md),
 * without any class of the grader.
 */
final class GradeModel {
  static final int PERCENT_PER_DAY = 10;

  /** The course's limit for an unsafe solution, and the second lab's own. */
  static final int UNSAFE_SHARE = 70;

  static final int SECOND_LABS_UNSAFE_SHARE = 30;

  /** When the grader sees the files: after all deadlines, or in a trial run before all of them. */
  private static final Instant NOW = Instant.parse("2070-01-01T00:00:00Z");

  /** One student's version of one lab. */
  private static final class Version {
    final int student;
    final int lab;
    final Upload upload;

    /** The upload, or the files that were mailed in its place. */
    final Upload files;

    /** The staff's corrections of the time by table, oldest first. */
    final Map<String, Instant> corrections = new LinkedHashMap<>();

    boolean isRegraded;
    boolean isSetAside;
    boolean isPunctualOnCanvas;

    Version(int student, int lab, Upload upload, Upload files) {
      this.student = student;
      this.lab = lab;
      this.upload = upload;
      this.files = files;
    }

    Set<Integer> earlierLabs() {
      return files.points().headMap(lab).keySet();
    }
  }

  /** A personal deadline. With {@code onlyFor}, it was meant for a later lab in that upload. */
  private record Extension(int student, int lab, Instant due, @Nullable Upload onlyFor) {}

  private record Team(String name, int lab) {}

  private enum Counts {
    YES,
    IF_IT_EARNS_MORE,
    NO
  }

  private final TermFiles term;
  private final List<Instant> deadlines;
  private final boolean namesLabs;
  private final List<Version> versions = new ArrayList<>();
  private final Map<Upload, String> names = new HashMap<>();
  private final Map<Upload, Upload> mailed = new HashMap<>();
  private final Set<Extension> extensions = new HashSet<>();
  private final Set<Extension> overruled = new HashSet<>();
  private final Map<List<Integer>, Integer> appeals = new HashMap<>();
  private final Map<Team, Instant> waitingExtensions = new HashMap<>();
  private final Map<List<Integer>, Integer> freeDays = new HashMap<>();

  /** The points of each lab. */
  int maximum = 1000;

  /** Models one results folder, with a deadline for each of its labs. */
  GradeModel(TermFiles term, List<Instant> deadlines, boolean namesLabs) {
    this.term = term;
    this.deadlines = deadlines;
    this.namesLabs = namesLabs;
  }

  /** Adds a submission of a download, with the personal deadlines in the roster. */
  void handIn(Delivered submission, TermDownload download) {
    Upload upload = submission.upload();
    boolean isNew = names.putIfAbsent(upload, term.platform.folder(submission)) == null;
    for (int lab : upload.points().keySet()) {
      if (isNew && (!namesLabs || lab == upload.assignment())) {
        addVersions(upload, lab, download);
      }
    }
    for (Version version : versionsOf(upload)) {
      version.isSetAside = false;
      Instant teamsDue = waitingExtensions.remove(new Team(names.get(upload), version.lab));
      if (teamsDue != null) {
        upload
            .authors()
            .forEach(author -> extensions.add(new Extension(author, version.lab, teamsDue, null)));
      }
      if (namesLabs || (deadlines.size() == 1 && !term.hasTimes)) {
        setAsideNewer(version);
      }
    }
    for (Line member : submission.members()) {
      if (member.extension() != null) {
        extendWithFiles(member.who(), upload, member.extension());
      }
    }
  }

  private void addVersions(Upload upload, int lab, TermDownload download) {
    List<Integer> formerTeam =
        versions.stream()
            .filter(old -> old.lab == lab && names.get(old.upload).equals(names.get(upload)))
            .map(old -> old.student)
            .toList();
    long forLaterLab =
        download.submissions().stream()
            .filter(other -> other.upload().points().lastKey() != lab)
            .count();
    for (int student : upload.authors()) {
      Version version = new Version(student, lab, upload, upload);
      boolean cameAlong = !namesLabs && isNearerToLaterLab(version);
      version.isPunctualOnCanvas =
          term.platform == TermPlatform.CANVAS
              && !upload.isLate()
              && !cameAlong
              && 2 * forLaterLab <= download.submissions().size();
      // A new member doesn't get the labs that the team did before.
      if (!cameAlong || formerTeam.isEmpty() || formerTeam.contains(student)) {
        versions.add(version);
      }
    }
  }

  private List<Version> versionsOf(Upload upload) {
    return versions.stream()
        .filter(version -> version.files.equals(mailed.getOrDefault(upload, upload)))
        .toList();
  }

  void mail(Upload upload, Upload files) {
    for (Version original : versionsOf(upload)) {
      Version version = new Version(original.student, original.lab, upload, files);
      version.corrections.putAll(original.corrections);
      version.isPunctualOnCanvas = original.isPunctualOnCanvas;
      versions.add(versions.indexOf(original) + 1, version);
    }
    mailed.put(upload, files);
  }

  private void extendWithFiles(int student, Upload upload, Instant due) {
    int extendedLab = deadlines.size() == 1 ? 0 : upload.assignment();
    for (Version version : versionsOf(upload)) {
      if (version.student == student && version.lab <= extendedLab) {
        extend(student, version.lab, due, version.lab == extendedLab ? null : upload);
      }
    }
  }

  /**
   * Adds a personal deadline, unless the staff have replaced it. Of several, the latest applies.
   */
  void extend(int student, int lab, Instant due, @Nullable Upload onlyFor) {
    if (!overruled.contains(new Extension(student, lab, due, null))) {
      extensions.add(new Extension(student, lab, due, onlyFor));
    }
  }

  /** Replaces all personal deadlines, as the staff's table does if it comes without submissions. */
  void replaceDeadline(int student, int lab, Instant due) {
    for (Extension old : List.copyOf(extensions)) {
      if (old.student == student && old.lab == lab) {
        extensions.remove(old);
        overruled.add(new Extension(student, lab, old.due, null));
      }
    }
    extensions.add(new Extension(student, lab, due, null));
  }

  /** Sets the deadline of a team, now or when its first files come. */
  void extendTeam(Delivered submission, int lab, Instant due) {
    String name = term.platform.folder(submission);
    if (hasFiles(name, lab)) {
      submission.upload().authors().forEach(author -> replaceDeadline(author, lab, due));
    } else {
      waitingExtensions.put(new Team(name, lab), due);
    }
  }

  boolean hasFiles(String name, int lab) {
    return versions.stream()
        .anyMatch(version -> version.lab == lab && names.get(version.upload).equals(name));
  }

  void setFreeDays(int student, int lab, int days) {
    freeDays.put(List.of(student, lab), days);
  }

  /** Corrects the time of the version that counts, for all its authors, and returns them. */
  List<Integer> correctTime(int student, int lab, String table, Instant time) {
    Upload upload = counting(student, lab).orElseThrow().upload;
    for (Version version : versions) {
      if (version.lab == lab && version.upload.content() == upload.content()) {
        version.corrections.put(table, time);
      }
    }
    return upload.authors();
  }

  void withdraw(String table) {
    versions.forEach(version -> version.corrections.remove(table));
  }

  /** The staff name an upload with {@code --regrade}. */
  void accept(Upload upload) {
    for (Version version : versionsOf(upload)) {
      version.isRegraded = true;
      if (isForItsLab(version)) {
        setAsideNewer(version);
      }
    }
  }

  private void setAsideNewer(Version version) {
    List<Version> sorted = oldestFirst(version.student, version.lab);
    sorted
        .subList(sorted.indexOf(version) + 1, sorted.size())
        .forEach(newer -> newer.isSetAside = true);
  }

  void appeal(int student, int lab, int points) {
    appeals.merge(List.of(student, lab), points, Integer::sum);
  }

  /** A student's points in a lab; empty if no version counts. */
  Optional<Integer> grade(int student, int lab) {
    return counting(student, lab)
        .map(version -> afterPenalty(version) + appeals.getOrDefault(List.of(student, lab), 0));
  }

  private Optional<Version> counting(int student, int lab) {
    return countedInTurn(student, lab).stream().reduce((older, newer) -> newer);
  }

  private Instant time(Version version) {
    return version.corrections.values().stream()
        .reduce(term.hasTimes ? version.upload.time() : NOW, (older, newer) -> newer);
  }

  private List<Version> oldestFirst(int student, int lab) {
    Comparator<Version> order = Comparator.comparing(this::time);
    if (!term.hasTimes && !namesLabs) {
      order = Comparator.comparing(this::isNearerToLaterLab);
    }
    if (term.platform == TermPlatform.CANVAS) {
      order = Comparator.comparing(version -> version.upload.content());
    }
    return versions.stream()
        .filter(version -> version.student == student && version.lab == lab && !version.isSetAside)
        .sorted(order)
        .toList();
  }

  /** The versions that replaced each other. The last one counts. */
  private List<Version> countedInTurn(int student, int lab) {
    List<Version> counted = new ArrayList<>();
    Version current = null;
    for (Version next : oldestFirst(student, lab)) {
      Counts counts = rule(current, next);
      int toBeat = current == null ? 0 : afterPenalty(current);
      if (counts == Counts.YES
          || (counts == Counts.IF_IT_EARNS_MORE && afterPenalty(next) > toBeat)) {
        counted.add(next);
        current = next;
      }
    }
    return counted;
  }

  /** The section "Which version counts", case by case. */
  private Counts rule(@Nullable Version current, Version next) {
    if (current != null && current.files.content() == next.files.content()) {
      return Counts.NO;
    }
    if (deadlines.size() == 1 || namesLabs) {
      return Counts.YES;
    }
    if (current == null) {
      return isDraft(next) ? Counts.IF_IT_EARNS_MORE : Counts.YES;
    }
    if (current.files.isRejected()) {
      boolean isNoLater = !term.hasTimes || daysLate(next) <= daysLate(current);
      return isForItsLab(next) || isNoLater ? Counts.YES : Counts.IF_IT_EARNS_MORE;
    }
    if (current.upload.equals(next.upload)) {
      return isDraft(next) || isNearerToLaterLab(next) ? Counts.IF_IT_EARNS_MORE : Counts.YES;
    }
    if (daysLate(next) == 0 || next.isRegraded || next.isPunctualOnCanvas) {
      return isForItsLab(next) ? Counts.YES : Counts.IF_IT_EARNS_MORE;
    }
    boolean isMailed = !next.files.equals(next.upload);
    return (isMailed || cameWithEarlierLab(current)) && !isNearerToLaterLab(next)
        ? Counts.IF_IT_EARNS_MORE
        : Counts.NO;
  }

  private boolean isForItsLab(Version version) {
    return version.earlierLabs().stream().noneMatch(earlier -> isFirst(version, earlier))
        && version.files.points().lastKey() == version.lab
        && !isDraft(version);
  }

  private boolean isFirst(Version version, int lab) {
    return oldestFirst(version.student, lab).stream()
        .limit(1)
        .anyMatch(first -> first.upload.content() == version.upload.content());
  }

  private boolean isDraft(Version version) {
    return version.earlierLabs().stream()
        .anyMatch(earlier -> distance(version, earlier) < distance(version, version.lab));
  }

  private boolean isNearerToLaterLab(Version version) {
    return version.files.points().tailMap(version.lab + 1).keySet().stream()
        .anyMatch(later -> distance(version, later) <= distance(version, version.lab));
  }

  private boolean cameWithEarlierLab(Version version) {
    for (int earlier = 0; earlier < version.lab; earlier++) {
      boolean countedThere =
          countedInTurn(version.student, earlier).stream()
              .anyMatch(other -> other.files.content() == version.files.content());
      if (countedThere || !time(version).isAfter(deadlines.get(earlier))) {
        return true;
      }
    }
    return isDraft(version);
  }

  private long distance(Version version, int lab) {
    return Duration.between(time(version), deadlines.get(lab)).abs().toMinutes();
  }

  private int daysLate(Version version) {
    Instant due = deadlines.get(version.lab);
    for (Extension extension : extensions) {
      if (extension.student == version.student
          && extension.lab == version.lab
          && extension.due.isAfter(due)
          && (extension.onlyFor == null
              || (extension.onlyFor.content() == version.upload.content()
                  && isFirst(version, version.lab)))) {
        due = extension.due;
      }
    }
    return (int)
        Math.max(0, Math.ceil(Duration.between(due, time(version)).toMinutes() / (24.0 * 60)));
  }

  private int afterPenalty(Version version) {
    int earned = version.files.isRejected() ? 0 : version.files.points().get(version.lab);
    if (TermFiles.isUnsafe(version.files.content())) {
      int share = version.lab == 1 ? SECOND_LABS_UNSAFE_SHARE : UNSAFE_SHARE;
      earned = Math.min(earned, maximum * share / 100);
    }
    int chargedDays =
        Math.max(
            0, daysLate(version) - freeDays.getOrDefault(List.of(version.student, version.lab), 0));
    return term.hasTimes ? earned * Math.max(0, 100 - PERCENT_PER_DAY * chargedDays) / 100 : earned;
  }
}
