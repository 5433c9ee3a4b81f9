package paxoslab.course.versions;

import static paxoslab.course.versions.SubmittedVersion.authorsOf;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.CanvasGroups;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SubmissionIndex;

/**
 * Decides whose the versions of one lab are. New files get the authors with whom they come, and
 * keep them. Only a roster for this lab corrects them: one that comes with the same files, or the
 * staff's own table alone, which wins. Authors are mentions in {@link CoursePeople}.
 */
final class AuthorRecorder {
  private final LabDelivery context;
  private final CoursePeople people;
  private final LabFacts facts;

  /**
   * The mentions that stood for nobody in particular before this command, such as a folder's name.
   */
  private final Set<Integer> unidentified;

  private final Set<Integer> rosterMentions = new HashSet<>();

  /** The mentions in the rosters and the download. */
  private final Set<Integer> listed = new HashSet<>();

  AuthorRecorder(LabDelivery context, Set<Integer> unidentified) {
    this.context = context;
    this.unidentified = unidentified;
    people = context.people();
    facts = context.facts();
    for (RosterFile roster : context.rosters()) {
      List<Integer> rows = people.addTable(roster);
      rosterMentions.addAll(rows);
      if (roster.listsTeams()
          && !roster.mayBePartial()
          && !context.history(roster).isRepeatedTeam(rows)) {
        facts.teamTables().remove(rows);
        facts.teamTables().add(rows);
      }
    }
    listed.addAll(rosterMentions);

    // A version that was imported from an unreadable result gets its real digest now.
    for (InspectedSubmission submission : context.delivery().submissionsWith(context.lab())) {
      versions(submission.name()).stream()
          .filter(version -> version.files.digest().equals(ResultImporter.UNKNOWN_DIGEST))
          .forEach(version -> version.files = submission.id());
    }
  }

  /** The command's submissions, with the authors that their download and rosters name. */
  List<Arrival> resolve() {
    String lab = context.lab();
    Delivery delivery = context.delivery();
    SubmissionIndex index = people.submissions();
    index.recordDownload(lab, delivery.entriesWith(lab), context.rosters(), facts.teamTables());

    List<Arrival> arrivals = new ArrayList<>();
    for (InspectedSubmission submission : delivery.submissionsWith(lab)) {
      List<Integer> authors = index.authorMentions(lab, submission.name());
      listed.addAll(authors);
      arrivals.add(
          new Arrival(
              submission, delivery.entriesOf(submission), delivery.originOf(submission), authors));
    }
    context
        .rosters()
        .forEach(roster -> index.authorsBySubmissionColumn(lab, roster).forEach(this::identify));
    return arrivals;
  }

  /** Corrects a submission's authors if it is known, and returns them. */
  List<Integer> record(Arrival arrival) {
    String name = arrival.name();
    List<Integer> stated = arrival.authors();
    boolean isStated =
        rosterMentions.containsAll(stated) || SubmissionIndex.listsMembers(arrival.entry());
    if (isStated) {
      identify(name, stated);
    }

    SubmissionId upload = context.delivery().uploadOf(arrival.submission());
    Predicate<SubmittedVersion> isThisUpload =
        version ->
            version.upload().equals(upload) || version.files.equals(arrival.submission().id());
    List<SubmittedVersion> known = versions(name).stream().filter(isThisUpload).toList();
    if (known.isEmpty()) {
      if (isStated && arrival.uploadNumber() != null) {
        completeCanvasGroup(name, stated);
      }
      return authorsOfNewFiles(name, stated);
    }
    if (isStated
        && !known.getFirst().hasCorrectedAuthors
        && !hasComeWith(known.getFirst(), stated)) {
      known.forEach(version -> version.statedTeams.add(stated));
      replaceTeam(known, stated);
    } else if (isStated && people.peopleOf(stated).equals(people.peopleOf(authorsOf(known)))) {
      // This roster may be the first to name their group.
      replaceTeam(known, stated);
    } else if (isStated) {
      noticeIfKept(known, stated);
    }
    List<SubmittedVersion> newest = newestUpload(name);
    setIndexed(name, authorsOf(newest.isEmpty() ? known : newest));
    return authorsOf(versions(name).stream().filter(isThisUpload).toList());
  }

  /**
   * Gives a Canvas group's stored files, which came with only their uploader, to the members that a
   * table now lists. Their hold ends with that table, so the partners must not lack them.
   */
  private void completeCanvasGroup(String name, List<Integer> members) {
    CanvasGroups groups = new CanvasGroups(people, context.lab());
    for (List<SubmittedVersion> sameFiles : byFiles(name)) {
      List<Integer> authors = authorsOf(sameFiles);
      if (groups.areListedAsTeam(members)
          && !groups.areListedAsTeam(authors)
          && !sameFiles.getFirst().hasCorrectedAuthors
          && people.peopleOf(members).containsAll(people.peopleOf(authors))) {
        sameFiles.forEach(version -> version.statedTeams.add(members));
        facts.replaceAuthors(sameFiles, members, people);
      }
    }
  }

  /** A roster that the staff have corrected is still wrong when it comes with a resubmission. */
  private List<Integer> authorsOfNewFiles(String name, List<Integer> stated) {
    for (List<SubmittedVersion> sameFiles : byFiles(name)) {
      if (sameFiles.getFirst().hasCorrectedAuthors && hasComeWith(sameFiles.getFirst(), stated)) {
        noticeIfKept(sameFiles, stated);
        setIndexed(name, authorsOf(sameFiles));
        return authorsOf(sameFiles);
      }
    }
    return stated;
  }

  private boolean hasComeWith(SubmittedVersion version, List<Integer> team) {
    return version.statedTeams.stream()
        .map(people::peopleOf)
        .anyMatch(people.peopleOf(team)::equals);
  }

  /** Gives authors to the versions that came without any, as after a forgotten roster. */
  private void identify(String name, List<Integer> authors) {
    for (List<SubmittedVersion> sameFiles : byFiles(name)) {
      if (unidentified.containsAll(authorsOf(sameFiles))) {
        facts.replaceAuthors(sameFiles, authors, people);
        setIndexed(name, authors);
      }
    }
  }

  /** Applies a roster that comes without files. */
  void correct(RosterFile roster) {
    people
        .submissions()
        .adoptRoster(context.lab(), roster)
        .forEach((name, stated) -> {
          identify(name, stated);
          List<SubmittedVersion> newest = newestUpload(name);
          if (newest.isEmpty()) {
            return;
          }
          // A worksheet has the groups of the day of its export.
          if (roster.isFromMoodle() || context.history(roster).isRepeatedTeam(stated)) {
            noticeIfKept(newest, stated);
          } else {
            replaceTeam(newest, stated).forEach(version -> version.hasCorrectedAuthors = true);
          }
        });
  }

  /** The versions of the newest upload with this name. */
  private List<SubmittedVersion> newestUpload(String name) {
    return SubmittedVersion.newestUpload(versions(name), context.zone());
  }

  /**
   * Corrects the authors of an upload, and of the same team's other uploads. Returns their
   * versions, or none if the people are the same.
   */
  private List<SubmittedVersion> replaceTeam(List<SubmittedVersion> upload, List<Integer> stated) {
    if (stated.stream().noneMatch(people::identifiesPerson)) {
      return List.of();
    }
    String name = upload.getFirst().files.name();
    List<Integer> former = authorsOf(upload);
    List<Integer> authors = withAbsentMembers(stated, former);
    List<SubmittedVersion> corrected = new ArrayList<>();
    for (List<SubmittedVersion> sameFiles : byFiles(name)) {
      if (upload.containsAll(sameFiles)
          || people.peopleOf(authorsOf(sameFiles)).equals(people.peopleOf(former))) {
        corrected.addAll(facts.replaceAuthors(sameFiles, authors, people));
      }
    }
    setIndexed(name, authors);

    if (people.peopleOf(authors).equals(people.peopleOf(former))) {
      return List.of();
    }
    context.notice(
        RecordingNotice.Kind.AUTHORS_CORRECTED,
        name,
        "gained by %s; lost by %s".formatted(names(authors, former), names(former, authors)));
    return corrected;
  }

  /**
   * Adds the former authors about whom the rosters say nothing. They have left the course, or it is
   * a table of dates for their partner.
   */
  private List<Integer> withAbsentMembers(List<Integer> stated, List<Integer> former) {
    boolean hasNewMember = !people.peopleOf(former).containsAll(people.peopleOf(stated));
    boolean listsWholeTeam =
        context.rosters().stream()
            .anyMatch(roster ->
                roster.givenColumns().contains(RosterColumn.SUBMISSION)
                    && (hasNewMember || !roster.mayBePartial()));
    List<Integer> authors = new ArrayList<>(stated);
    for (int author : former) {

      if (!listsWholeTeam && !people.peopleOf(listed).contains(people.personOf(author))) {
        authors.add(author);
      }
    }
    return authors;
  }

  private void noticeIfKept(List<SubmittedVersion> known, List<Integer> stated) {
    List<Integer> authors = authorsOf(known);
    if (stated.stream().anyMatch(people::identifiesPerson)
        && !people.peopleOf(withAbsentMembers(stated, authors)).equals(people.peopleOf(authors))) {
      context.notice(
          RecordingNotice.Kind.AUTHORS_KEPT,
          known.getFirst().files.name(),
          names(authors, List.of()));
    }
  }

  private String names(List<Integer> authors, List<Integer> except) {
    Set<Integer> named = people.peopleOf(authors);
    named.removeAll(people.peopleOf(except));
    return named.isEmpty()
        ? "nobody"
        : named.stream()
            .map(person -> people.student(person).nameWithIdentifier())
            .collect(Collectors.joining(" and "));
  }

  /**
   * Sets the team that the name stands for in this lab, in tables and in downloads without a
   * roster.
   */
  private void setIndexed(String name, List<Integer> authors) {
    people.submissions().setAuthors(context.lab(), name, authors);
  }

  private List<SubmittedVersion> versions(String name) {
    return facts.versions().stream().filter(version -> version.files.name().equals(name)).toList();
  }

  private Collection<List<SubmittedVersion>> byFiles(String name) {
    return versions(name).stream()
        .collect(
            Collectors.groupingBy(
                version -> version.files, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
