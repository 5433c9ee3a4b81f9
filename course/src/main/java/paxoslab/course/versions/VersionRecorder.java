package paxoslab.course.versions;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CourseZone;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Records one lab's {@link SubmittedVersion}s in a download, and the staff's choices among them.
 * {@link VersionChoice} later picks the one that counts.
 */
final class VersionRecorder {
  private final LabDelivery context;
  private final CoursePeople people;
  private final LabFacts facts;
  private final String downloadKey;

  /** False if the files count for several labs, so that Canvas's marks may be about another. */
  private final boolean isOnlyLab;

  /** The lab's entries in the index before this download. */
  private final List<LabSubmission> indexBefore;

  /** The versions that the command has added, brought back, or chosen with {@code --regrade}. */
  private final Set<SubmittedVersion> added = new HashSet<>();

  /** The time and Canvas's number that each version had when it arrived. */
  private final Map<SubmittedVersion, List<Object>> datesBefore = new HashMap<>();

  /** Create it before the download's authors are resolved. */
  VersionRecorder(LabDelivery context, boolean isOnlyLab) {
    indexBefore = context.people().submissions().inLab(context.lab());
    this.context = context;
    this.isOnlyLab = isOnlyLab;
    people = context.people();
    facts = context.facts();
    downloadKey = context.delivery().key();
  }

  /** Finds or adds the version of each author of each submission, and returns them. */
  Map<Arrival, List<SubmittedVersion>> record(Map<Arrival, List<Integer>> authors) {
    Map<Integer, List<SubmittedVersion>> byPerson = facts.versionsByPerson(people);
    Map<Arrival, List<SubmittedVersion>> arrived = new LinkedHashMap<>();
    for (Map.Entry<Arrival, List<Integer>> team : authors.entrySet()) {
      List<SubmittedVersion> versions = new ArrayList<>();
      for (int author : team.getValue()) {
        List<SubmittedVersion> ofStudent =
            byPerson.computeIfAbsent(people.personOf(author), _ -> new ArrayList<>());
        versions.add(record(team.getKey(), author, ofStudent));
      }
      arrived.put(team.getKey(), versions);
    }
    groupAsDownload(arrived);
    return arrived;
  }

  boolean isNew(SubmittedVersion version) {
    return added.contains(version);
  }

  /**
   * Two submissions of a student in one download hold their grade. Files that come again neither
   * start nor end that by themselves, so they stay with the download that they had.
   */
  private void groupAsDownload(Map<Arrival, List<SubmittedVersion>> arrived) {
    Set<Integer> withNewFiles =
        arrived.values().stream()
            .flatMap(List::stream)
            .filter(version -> isNew(version) || version.lastVerdict == null)
            .map(version -> people.personOf(version.author))
            .collect(Collectors.toSet());
    Map<Integer, List<SubmittedVersion>> byPerson = facts.versionsByPerson(people);
    Set<String> staying = new HashSet<>();
    arrived.forEach((arrival, team) -> {
      Set<Integer> authors = people.peopleOf(SubmittedVersion.authorsOf(team));
      boolean hasRival =
          authors.stream()
              .anyMatch(author ->
                  byPerson.getOrDefault(author, List.of()).stream()
                          .filter(SubmittedVersion::wasCounting)
                          .count()
                      > 1);
      if (withNewFiles.isEmpty() || (hasRival && Collections.disjoint(authors, withNewFiles))) {
        staying.add(arrival.name());
      } else {
        team.forEach(version -> version.downloads.add(downloadKey));
      }
    });
    people
        .submissions()
        .restoreDownloads(
            indexBefore.stream().filter(old -> staying.contains(old.name())).toList());
  }

  private SubmittedVersion record(Arrival arrival, int author, List<SubmittedVersion> ofStudent) {
    SubmittedVersion version =
        ofStudent.stream()
            .filter(known -> known.files.equals(arrival.submission().id()))
            .findFirst()
            .orElseGet(() -> add(arrival, author, ofStudent));
    datesBefore.putIfAbsent(version, datesOf(version));
    if (version.repairOf == null) {
      version.repairOf = arrival.origin().repairOf();
    }

    BigInteger number = arrival.uploadNumber();
    if (number != null
        && version.uploadNumber != null
        && hasUploadBetween(version.uploadNumber, number, ofStudent)) {
      // The student has gone back to these files, so their first time no longer applies.
      version.times.clear();
      version.isPunctual = false;
      version.firstSeen = context.delivery().firstSeen();
    }
    if (number != null
        && (version.uploadNumber == null || number.compareTo(version.uploadNumber) >= 0)) {
      version.uploadNumber = number;
      version.replyTo = arrival.entry().replyTo();
      version.isPunctual |= isOnlyLab && arrival.origin().isPunctual();
    }
    if (version.state == State.SET_ASIDE
        || version.state == State.REMOVED
        || context.delivery().regraded().contains(arrival.name())) {
      version.state = State.ACTIVE;
      added.add(version);
    }
    return version;
  }

  private List<Object> datesOf(SubmittedVersion version) {
    return List.of(version.time(context.zone()), Optional.ofNullable(version.uploadNumber));
  }

  private static boolean hasUploadBetween(
      BigInteger first, BigInteger last, List<SubmittedVersion> versions) {
    return versions.stream()
        .flatMap(version -> Stream.ofNullable(version.uploadNumber))
        .anyMatch(number -> first.compareTo(number) < 0 && number.compareTo(last) < 0);
  }

  private SubmittedVersion add(Arrival arrival, int author, List<SubmittedVersion> ofStudent) {
    SubmittedVersion version =
        new SubmittedVersion(arrival.submission().id(), author, context.delivery().firstSeen());
    version.repairOf = arrival.origin().repairOf();
    version.isExempt = arrival.origin().isExempt();
    version.yieldsIfTooLate = true;
    version.statedTeams.add(arrival.authors());

    SubmittedVersion original = null;
    for (SubmittedVersion earlier : ofStudent) {
      if (earlier.files.digest().equals(version.files.digest()) && earlier.resultName != null) {
        version.resultName = earlier.resultName;
      }
      original = earlier.isSameUpload(version) ? earlier : original;
    }
    if (original == null) {
      // Canvas renames a group's files after the members once it grades them individually.
      ofStudent.stream()
          .filter(earlier ->
              earlier.uploadNumber != null && earlier.uploadNumber.equals(arrival.uploadNumber()))
          .filter(earlier -> earlier.upload().digest().equals(version.upload().digest()))
          .reduce((_, later) -> later)
          .ifPresent(renamed -> {
            version.firstSeen = renamed.firstSeen;
            version.times.addAll(renamed.times);
          });
      facts.versions().add(version);
    } else {
      // A repair follows its upload directly, so that it doesn't overtake a resubmission.
      facts.versions().add(facts.versions().indexOf(original) + 1, version);
      version.firstSeen = original.firstSeen;
      version.times.addAll(original.times);
      version.statedTeams.addAll(original.statedTeams);
      version.hasCorrectedAuthors = original.hasCorrectedAuthors;
      version.isExempt = original.isExempt;
      version.state = original.state;
    }
    ofStudent.add(version);
    added.add(version);
    return version;
  }

  /**
   * Records which versions were given last, and which the staff chose. Their times must be known. A
   * known version keeps its place, unless its new date shows that it is the newest.
   */
  void order(Map<Arrival, List<SubmittedVersion>> arrived) {
    Map<Integer, List<SubmittedVersion>> byPerson = facts.versionsByPerson(people);
    Set<SubmittedVersion> givenLast = new LinkedHashSet<>();
    Set<String> regraded = context.delivery().regraded();
    for (SubmittedVersion version : arrived.values().stream().flatMap(List::stream).toList()) {
      List<SubmittedVersion> others =
          new ArrayList<>(byPerson.getOrDefault(people.personOf(version.author), List.of()));
      others.removeIf(other -> !other.isActive() || other.equals(version));
      boolean keepsPlaceOfUpload =
          !regraded.contains(version.files.name())
              && others.stream().anyMatch(version::isSameUpload);
      for (SubmittedVersion other : others) {
        if (other.isSameUpload(version)) {
          // The staff have made a repair, or deleted it.
          other.state = State.SET_ASIDE;
        } else if (regraded.contains(version.files.name()) && !isAlsoRegraded(other, regraded)) {
          other.state = State.OVERRULED;
        }
      }
      others.removeIf(other -> !other.isActive());
      CourseZone zone = context.zone();
      boolean isLast =
          isNew(version)
              ? others.stream().noneMatch(other -> version.isOlderThan(other, zone))
              : !datesOf(version).equals(datesBefore.get(version))
                  && others.stream().allMatch(other -> other.isOlderThan(version, zone));
      if (version.isActive() && isLast && !keepsPlaceOfUpload) {
        givenLast.add(version);
      }
    }
    facts.versions().removeAll(givenLast);
    facts.versions().addAll(givenLast);
  }

  private boolean isAlsoRegraded(SubmittedVersion version, Set<String> regraded) {
    return regraded.contains(version.files.name())
        && context.delivery().submissions().stream()
            .anyMatch(submission -> submission.id().equals(version.files));
  }
}
