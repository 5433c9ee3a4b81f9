package paxoslab.cli.grade;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Submission;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.course.versions.AttemptDetector.Content;
import paxoslab.store.Assignment;

/** Groups the submissions of one command by the labs that they contain. */
final class CourseSubmissions {
  private final Map<Assignment, List<Submission>> held = new LinkedHashMap<>();
  private final Map<Submission, Map<Assignment, Content>> contents = new LinkedHashMap<>();

  /**
   * Inspects the submissions. An unreadable one is assigned to every lab that the others contain,
   * because it could be meant for any of them.
   */
  CourseSubmissions(List<Assignment> labs, List<Submission> submissions) {
    for (Submission submission : submissions) {
      Map<Assignment, Content> its = new LinkedHashMap<>();
      for (Assignment lab : labs) {
        Content content = sources(lab).in(submission);
        its.put(lab, content);
        if (content == Content.SOLUTION) {
          held.computeIfAbsent(lab, l -> new ArrayList<>()).add(submission);
        }
      }
      contents.put(submission, its);
    }
    List<Assignment> others = held.isEmpty() ? labs.subList(0, 1) : List.copyOf(held.keySet());
    contents.forEach(
        (submission, its) -> {
          boolean isRead = its.containsValue(Content.SOLUTION) || its.containsValue(Content.STUBS);
          for (Assignment lab : others) {
            Content content = its.get(lab);
            if (content == Content.UNCLEAR || (!isRead && content == Content.NOTHING)) {
              held.computeIfAbsent(lab, l -> new ArrayList<>()).add(submission);
            }
          }
        });
  }

  private static AttemptDetector sources(Assignment lab) {
    return new AttemptDetector(lab.name(), lab.lab());
  }

  List<Submission> of(Assignment lab) {
    return held.getOrDefault(lab, List.of());
  }

  /**
   * Lists the submissions that count for no lab because they are stubs or are unreadable.
   *
   * @param counted the submissions that count for some lab
   * @return true if the staff must review one
   */
  boolean report(Surroundings surroundings, Set<Path> counted) {
    List<String> stubs = new ArrayList<>();
    List<String> unclear = new ArrayList<>();
    for (Map.Entry<Submission, Map<Assignment, Content>> entry : contents.entrySet()) {
      Submission submission = entry.getKey();
      Map<Assignment, Content> byLab = entry.getValue();
      if (counted.contains(submission.path())) {
        continue;
      }
      String whyUnclear = null;
      for (Assignment lab : byLab.keySet()) {
        if (byLab.get(lab) == Content.UNCLEAR) {
          whyUnclear = sources(lab).whyUnclear(submission);
        }
      }
      if (whyUnclear != null) {
        unclear.add("look at %s: %s".formatted(submission.name(), whyUnclear));
      } else if (!byLab.containsValue(Content.SOLUTION)) {
        stubs.add(submission.name());
      }
    }
    if (!stubs.isEmpty()) {
      surroundings
          .out()
          .printf("%nnot graded, because they contain only stubs: %s%n", GradeProgress.some(stubs));
    }
    unclear.forEach(line -> surroundings.out().println(GradeProgress.line(line)));
    return !unclear.isEmpty();
  }
}
