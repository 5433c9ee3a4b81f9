package paxoslab.course.versions;

import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import paxoslab.course.InstantJson;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;
import paxoslab.intake.Intake;

/**
 * What a results folder knows besides its results and manual changes: the people, the versions that
 * they handed in, and their personal deadlines. {@link DeliveryRecorder} and {@link ResultImporter}
 * add facts, and {@link GradeCalculator} reads them.
 */
public final class CourseFacts {
  public final CoursePeople people;
  final LabSchedule schedule;
  private final Map<String, LabFacts> labs = new TreeMap<>();

  /** Takes the facts that were saved with a list of people. */
  public CourseFacts(CoursePeople people, LabSchedule schedule) {
    this.people = people;
    this.schedule = schedule;
    people
        .savedFacts()
        .ifPresent(
            json ->
                labs.putAll(
                    InstantJson.GSON.fromJson(json, new TypeToken<Map<String, LabFacts>>() {})));
    schedule.labs().forEach(lab -> labs.putIfAbsent(lab, new LabFacts()));
  }

  public void save(ResultFolder results) throws IOException {
    people.save(results, InstantJson.GSON.toJsonTree(labs));
  }

  LabFacts lab(String lab) {
    return Objects.requireNonNull(labs.get(lab));
  }

  /** A lab's submissions, each with the folders in {@code submissions} that may have its result. */
  public Map<SubmissionId, Set<String>> submissions(String lab) {
    Map<SubmissionId, Set<String>> submissions = new LinkedHashMap<>();
    for (SubmittedVersion version : lab(lab).versions()) {
      Set<String> resultNames =
          submissions.computeIfAbsent(version.files, files -> new TreeSet<>());
      if (version.resultName != null) {
        resultNames.add(version.resultName);
      }
    }
    return submissions;
  }

  /**
   * The submissions that counted when the grades were last written, each with the labs for which it
   * did.
   */
  public List<InspectedSubmission> countingSubmissions() {
    Map<SubmissionId, InspectedSubmission> submissions = new LinkedHashMap<>();
    for (String lab : schedule.labs()) {
      for (SubmittedVersion version : lab(lab).versions()) {
        if (version.wasCounting()) {
          submissions
              .computeIfAbsent(
                  version.files,
                  files ->
                      new InspectedSubmission(
                          files.name(), files.digest(), false, new TreeMap<>(), true, ""))
              .labs()
              .put(lab, version.sources);
        }
      }
    }
    return List.copyOf(submissions.values());
  }

  /**
   * Names the results of first submissions. They are sure to count, so they can go straight into
   * {@code submissions}.
   */
  public void reserveResultNames(String lab, Collection<String> existingNames) {
    Set<String> taken = new TreeSet<>(Comparator.comparing(Intake::folded));
    taken.addAll(existingNames);
    submissions(lab).values().forEach(taken::addAll);
    for (List<SubmittedVersion> versions : lab(lab).versionsByPerson(people).values()) {
      SubmittedVersion first = versions.get(0);
      if (versions.size() == 1
          && first.resultName == null
          && !schedule.isDraft(first, lab)
          && taken.add(first.files.name())) {
        first.resultName = first.files.name();
      }
    }
  }

  /** Records where the counting results go. Save this before moving them. */
  public void recordResultNames(String lab, LabOutcome outcome) {
    outcome.decisions().forEach(decision -> people.works().place(lab, decision.files().name(), ""));
    for (VersionDecision decision : outcome.decisions()) {
      String name = decision.files().name();
      if (decision.verdict == VersionVerdict.COUNTS) {
        decision.version.resultName = decision.resultName;
      }
      if (decision.resultName != null
          && people.works().by(lab, name).contains(decision.student.person())) {
        people.works().place(lab, name, decision.resultName);
      }
    }
  }

  /**
   * Records the verdicts once their files are written, so that the next command notices a deleted
   * file.
   */
  public void recordVerdicts(LabOutcome outcome) {
    outcome.decisions().forEach(decision -> decision.version.lastVerdict = decision.verdict);
  }

  /** Forgets the versions that were reported as ungraded, unless they have a result by now. */
  public void forgetUngraded(String lab, LabResults results) {
    lab(lab)
        .versions()
        .removeIf(
            version ->
                version.lastVerdict == VersionVerdict.UNGRADED
                    && !results.results().containsKey(version.files));
  }

  /**
   * Adds another folder's facts to a folder without results, which keeps the other's names for
   * results.
   */
  public void addToNewFolder(CourseFacts other) {
    addUnknown(other, people.add(other.people, true));
  }

  /** Adds another folder's facts. This folder's teams and names for results stay. */
  public void addToUsedFolder(CourseFacts other) {
    addUnknown(other, people.add(other.people, false))
        .forEach(
            (lab, added) -> {
              added.versions().forEach(version -> version.resultName = null);
              added
                  .versionsBy(version -> version.files)
                  .forEach(
                      (files, versions) -> {
                        List<Integer> authors = people.works().authors(lab, files.name());
                        if (!authors.isEmpty()) {
                          lab(lab).replaceAuthors(versions, authors, people);
                        }
                      });
            });
  }

  /** Returns the added versions by lab; {@code lines} maps the other list of people to this one. */
  private Map<String, LabFacts> addUnknown(CourseFacts other, List<Integer> lines) {
    Map<String, LabFacts> addedByLab = new HashMap<>();
    for (String lab : schedule.labs()) {
      Set<SubmissionId> knownFiles = submissions(lab).keySet();
      Set<Integer> knownPeople = lab(lab).versionsByPerson(people).keySet();
      LabFacts added = new LabFacts();
      for (SubmittedVersion version : other.lab(lab).versions()) {
        if (!knownFiles.contains(version.files)) {
          SubmittedVersion copy = version.copyFor(lines.get(version.author));
          // The other folder never compared it with the versions here.
          copy.isImported &= !knownPeople.contains(people.personAt(copy.author));
          copy.lastVerdict = null;
          added.versions().add(copy);
        }
      }
      lab(lab).versions().addAll(added.versions());
      for (PersonalDeadline deadline : other.lab(lab).deadlines()) {
        PersonalDeadline copy = deadline.copyFor(lines.get(deadline.student()));
        if (!lab(lab).deadlines().contains(copy)) {
          lab(lab).deadlines().add(copy);
        }
      }
      addedByLab.put(lab, added);
    }
    return addedByLab;
  }
}
