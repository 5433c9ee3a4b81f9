package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SubmissionIndex.LabSubmission;

/**
 * Up to version 2, a submission that is named after several students went to one of them. Its name
 * now identifies nobody, so this class states the author that the lab's saved roster has.
 */
final class PairMigration {
  private PairMigration() {}

  /** Changes the saved list of people in place; {@code people} were read from it. */
  static void migrate(JsonObject saved, CoursePeople people, String lab, Roster roster) {
    Set<Integer> unidentified = people.unidentifiedMentions();
    for (LabSubmission submission : people.submissions().inLab(lab)) {
      List<Student> rows = roster.students(submission.resultName());
      if (submission.hasResult() && rows.size() == 1 && submission.authors().size() == 1) {
        int author = submission.authors().getFirst();
        int person = people.findPerson(rows.getFirst());
        if (unidentified.contains(author)
            && !people.identifiesPerson(author)
            && person != Student.NOBODY
            && !unidentified.contains(person)) {
          setAuthor(saved, submission, person);
        }
      }
    }
  }

  private static void setAuthor(JsonObject saved, LabSubmission submission, int person) {
    for (JsonObject work : objectsIn(saved.get("works"))) {
      if (textIn(work, "lab").equals(submission.lab())
          && textIn(work, "folder").equals(submission.name())) {
        work.getAsJsonArray("by").set(0, new JsonPrimitive(person));
      }
    }
    if (saved.get("facts") instanceof JsonObject labs
        && labs.get(submission.lab()) instanceof JsonObject facts) {
      int author = submission.authors().getFirst();
      replace(facts.get("versions"), "author", author, person);
      for (String dates : List.of("deadlines", "freeDays")) {
        replace(facts.getAsJsonObject(dates).get("entries"), "student", author, person);
      }
    }
  }

  private static void replace(@Nullable JsonElement facts, String field, int from, int to) {
    objectsIn(facts).stream()
        .filter(fact -> fact.get(field).getAsInt() == from)
        .forEach(fact -> fact.addProperty(field, to));
  }
}
