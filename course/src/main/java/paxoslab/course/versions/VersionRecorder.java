package paxoslab.course.versions;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.course.CourseZone;
import paxoslab.course.people.CoursePeople;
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

  VersionRecorder(LabDelivery context, boolean isOnlyLab) {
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
            byPerson.computeIfAbsent(people.personOf(author), person -> new ArrayList<>());
        versions.add(record(team.getKey(), author, ofStudent));
      }
      arrived.put(team.getKey(), versions);
    }
    return arrived;
  }

  private SubmittedVersion record(Arrival arrival, int author, List<SubmittedVersion> ofStudent) {
    SubmittedVersion version =
        ofStudent.stream()
            .filter(known -> known.files.equals(arrival.submission().id()))
            .findFirst()
            .orElseGet(() -> add(arrival, author, ofStudent));
    version.downloads.add(downloadKey);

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
    if (version.state != State.OVERRULED
        || context.delivery().regraded().contains(arrival.name())) {
      version.state = State.ACTIVE;
    }
    return version;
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
          .reduce((earlier, later) -> later)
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
    return version;
  }

  /**
   * Records which versions were given last, and which the staff chose. Their times must be known.
   */
  void order(Map<Arrival, List<SubmittedVersion>> arrived) {
    Map<Integer, List<SubmittedVersion>> byPerson = facts.versionsByPerson(people);
    Set<SubmittedVersion> givenLast = new LinkedHashSet<>();
    Set<String> regraded = context.delivery().regraded();
    for (SubmittedVersion version : arrived.values().stream().flatMap(List::stream).toList()) {
      List<SubmittedVersion> others =
          new ArrayList<>(byPerson.getOrDefault(people.personOf(version.author), List.of()));
      others.removeIf(other -> !other.isActive() || other.equals(version));
      for (SubmittedVersion other : others) {
        if (other.isSameUpload(version)) {
          // The staff have made a repair, or deleted it.
          other.state = State.SET_ASIDE;
        } else if (regraded.contains(version.files.name()) && !isAlsoRegraded(other, regraded)) {
          other.state = State.OVERRULED;
        }
      }
      if (version.isActive()
          && others.stream().noneMatch(other -> other.isActive() && staysBehind(version, other))) {
        givenLast.add(version);
      }
    }
    facts.versions().removeAll(givenLast);
    facts.versions().addAll(givenLast);
  }

  /**
   * The staff may date a resubmission back to the first upload, whose download must not undo that.
   */
  private boolean staysBehind(SubmittedVersion version, SubmittedVersion other) {
    CourseZone zone = context.zone();
    return version.isOlderThan(other, zone)
        || (other.times.stream().anyMatch(time -> time.source() == Statement.Source.CORRECTION)
            && version.time(zone).equals(other.time(zone)));
  }

  private boolean isAlsoRegraded(SubmittedVersion version, Set<String> regraded) {
    return regraded.contains(version.files.name())
        && context.delivery().submissions().stream()
            .anyMatch(submission -> submission.id().equals(version.files));
  }
}
