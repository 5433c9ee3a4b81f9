package paxoslab.course.versions;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.InstantJson;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GivenTables;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.people.SubmissionIndex.MergeMode;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.intake.Intake;

/**
 * Everything that a results folder stores besides results and manual changes: the people, each
 * version that they submitted, and their personal deadlines. {@link DeliveryRecorder} and {@link
 * ResultImporter} add facts, and {@link GradeCalculator} reads them.
 *
 * <p>Of a student's versions of a lab, one <i>counts</i> for the grade. Its result is stored in
 * {@code submissions/NAME}, and NAME is its <i>result name</i>. A <i>verdict</i> says whether a
 * version counts, or why not.
 */
public final class CourseFacts {
  public final CoursePeople people;

  /** By lab, in course order. The key is empty in a results folder for one lab. */
  private final Map<String, CourseRubric> rubrics;

  /** True if nobody could state what is missing, as in an autograder, or a merge will. */
  public final boolean holdsOnlyForResults;

  private final Map<String, LabFacts> labs = new TreeMap<>();

  /** Loads the facts that were saved with a list of people. */
  public CourseFacts(
      CoursePeople people, Map<String, CourseRubric> rubrics, boolean holdsOnlyForResults) {
    this.people = people;
    this.rubrics = rubrics;
    this.holdsOnlyForResults = holdsOnlyForResults;
    for (Map.Entry<String, JsonElement> lab :
        people.savedFacts().orElseGet(JsonObject::new).getAsJsonObject().entrySet()) {
      labs.put(lab.getKey(), InstantJson.GSON.fromJson(lab.getValue(), LabFacts.class));
    }
    labs().forEach(lab -> labs.putIfAbsent(lab, new LabFacts()));
  }

  public void save(ResultFolder results) throws IOException {
    people.save(results, InstantJson.GSON.toJsonTree(labs));
  }

  LabFacts lab(String lab) {
    return Objects.requireNonNull(labs.get(lab));
  }

  List<String> labs() {
    return List.copyOf(rubrics.keySet());
  }

  CourseRubric rubric(String lab) {
    return Objects.requireNonNull(rubrics.get(lab));
  }

  boolean isSingleLab() {
    return rubrics.containsKey("");
  }

  private Stream<SubmittedVersion> allVersions() {
    return labs.values().stream().flatMap(lab -> lab.versions().stream());
  }

  boolean hasVersions() {
    return allVersions().findAny().isPresent();
  }

  /** True if any lab has a submission that a delivery lacks. */
  public boolean hasOtherSubmissionsThan(Delivery delivery) {
    Set<SubmissionId> uploads =
        delivery.submissions().stream().map(delivery::uploadOf).collect(Collectors.toSet());
    return allVersions()
        .anyMatch(version -> version.isActive() && !uploads.contains(version.upload()));
  }

  /** True if any lab has a version with these files. */
  public boolean hasFiles(String digest) {
    return allVersions().anyMatch(version -> version.files.digest().equals(digest));
  }

  /** A lab's submissions, each with the folders in {@code submissions} that may have its result. */
  public Map<SubmissionId, Set<String>> submissions(String lab) {
    Map<SubmissionId, Set<String>> submissions = new LinkedHashMap<>();
    for (SubmittedVersion version : lab(lab).versions()) {
      Set<String> resultNames = submissions.computeIfAbsent(version.files, _ -> new TreeSet<>());
      if (version.resultName != null) {
        resultNames.add(version.resultName);
      }
    }
    return submissions;
  }

  /**
   * The submissions on which the last written grades were based, each with the labs for which it
   * counted.
   */
  public List<InspectedSubmission> countingSubmissions() {
    Map<SubmissionId, InspectedSubmission> submissions = new LinkedHashMap<>();
    for (String lab : labs()) {
      for (SubmittedVersion version : lab(lab).versions()) {
        if (version.wasCounting()) {
          submissions
              .computeIfAbsent(
                  version.files,
                  files ->
                      new InspectedSubmission(
                          files.name(),
                          files.digest(),
                          /* isFolder= */ false,
                          /* labs= */ new TreeSet<>(),
                          /* hasSolution= */ true,
                          /* whyUnclear= */ ""))
              .labs()
              .add(lab);
        }
      }
    }
    return List.copyOf(submissions.values());
  }

  /**
   * Assigns a result name to each student's only version. Such a version is sure to count, so its
   * result can go straight into the folder {@code submissions}.
   */
  public void reserveResultNames(String lab, Collection<String> existingNames) {
    Set<String> taken = new TreeSet<>(Comparator.comparing(Intake::foldCase));
    taken.addAll(existingNames);
    submissions(lab).values().forEach(taken::addAll);
    for (List<SubmittedVersion> versions : lab(lab).versionsByPerson(people).values()) {
      SubmittedVersion first = versions.getFirst();
      if (versions.size() == 1 && first.resultName == null && taken.add(first.files.name())) {

        first.resultName = first.files.name();
      }
    }
  }

  /**
   * Records the folder name of each result that counts. Save the facts before moving the results
   * there.
   */
  public void recordResultNames(String lab, LabOutcome outcome) {
    SubmissionIndex index = people.submissions();
    outcome.decisions().forEach(decision -> index.clearResult(lab, decision.files().name()));
    boolean isComplete = outcome.decisions(VersionVerdict.UNGRADED).isEmpty();
    for (VersionDecision decision : outcome.decisions()) {
      String name = decision.files().name();
      if (decision.verdict() == VersionVerdict.COUNTS) {
        SubmittedVersion version = decision.version();
        String resultName = Objects.requireNonNull(decision.resultName());
        if (!isComplete
            && !resultName.equals(version.resultName)
            && version.files.isNumberedAs(resultName)) {
          version.provisionalName = resultName;
        } else if (isComplete && resultName.equals(version.provisionalName)) {
          version.provisionalName = null;
        }
        version.resultName = resultName;
      }
      if (decision.resultName() != null
          && index.authorPeople(lab, name).contains(decision.student().person())) {
        index.setResultName(lab, name, decision.resultName());
      }
    }
  }

  /**
   * Records the verdicts once their files are written, so that the next command notices a deleted
   * file.
   */
  public void recordVerdicts(LabOutcome outcome) {
    outcome.decisions().forEach(decision -> decision.version().lastVerdict = decision.verdict());
  }

  /** Forgets the versions that were reported as ungraded, unless they have a result by now. */
  public void forgetUngraded(String lab, LabResults results) {
    lab(lab)
        .versions()
        .removeIf(version ->
            version.lastVerdict == VersionVerdict.UNGRADED
                && !results.results().containsKey(version.files));
  }

  /** Adds another folder's facts to a folder without results. The results keep their names. */
  public void addToNewFolder(CourseFacts other) {
    addMissingFacts(other, labs(), MergeMode.WITH_RESULTS);
  }

  /** Adds another folder's facts of some labs. This folder's teams and names for results stay. */
  public void addToUsedFolder(CourseFacts other, List<String> mergedLabs) {
    addMissingFacts(other, mergedLabs, MergeMode.AUTHORS_ONLY);
  }

  /**
   * Drops the result names of merged versions, and gives them the authors that this folder knows.
   */
  private void adoptVersions(String lab, List<SubmittedVersion> sameFiles) {
    sameFiles.forEach(version -> version.resultName = null);
    List<Integer> authors =
        people.submissions().authorMentions(lab, sameFiles.getFirst().files.name());
    if (!authors.isEmpty()) {
      lab(lab).replaceAuthors(sameFiles, authors, people);
    }
  }

  /** Copies the people, versions and deadlines that only the other folder has. */
  private void addMissingFacts(CourseFacts other, List<String> mergedLabs, MergeMode mode) {
    List<Integer> newIndexes = people.merge(other.people, mode);
    UnaryOperator<List<Integer>> renumber =
        mentions -> mentions.stream().map(newIndexes::get).toList();
    for (String lab : mergedLabs) {
      LabFacts own = lab(lab);
      LabFacts theirs = other.lab(lab);
      Set<SubmissionId> knownFiles = submissions(lab).keySet();
      for (SubmittedVersion version : theirs.versions()) {
        if (!knownFiles.contains(version.files)) {
          SubmittedVersion copy = version.copyFor(newIndexes.get(version.author));
          copy.statedTeams.replaceAll(renumber);
          copy.lastVerdict = null;
          own.versions().add(copy);
        }
      }
      people.assignments().addMissing(lab, other.people.assignments());
      GivenTables.Reading merges = people.givenTables().readMerge(lab);
      own.deadlines().addMissing(theirs.deadlines(), newIndexes, merges);
      own.freeDays().addMissing(theirs.freeDays(), newIndexes, merges);
      other.people.givenTables().ofLab(lab).forEach(people.givenTables()::addIfAbsent);
      theirs.teamTables().stream()
          .map(renumber)
          .filter(rows -> !own.teamTables().contains(rows))
          .forEach(own.teamTables()::add);
      if (mode == MergeMode.AUTHORS_ONLY) {
        Map<SubmissionId, List<SubmittedVersion>> added = own.versionsBy(version -> version.files);
        added.keySet().removeAll(knownFiles);
        added.values().forEach(versions -> adoptVersions(lab, versions));
      }
    }
  }
}
