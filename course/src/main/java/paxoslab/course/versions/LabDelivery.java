package paxoslab.course.versions;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import paxoslab.course.CourseZone;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;

/**
 * What one command brings for one lab. The recorders of authors, versions and dates share it.
 *
 * @param rosters the command's, or one that came without files
 * @param histories of those rosters
 * @param notices collects what the staff should know
 */
record LabDelivery(
    CourseFacts course,
    String lab,
    Delivery delivery,
    List<RosterFile> rosters,
    IdentityHashMap<RosterFile, RosterHistory> histories,
    Set<RecordingNotice> notices) {
  RosterHistory history(RosterFile roster) {
    return Objects.requireNonNull(histories.get(roster));
  }

  LabFacts facts() {
    return course.lab(lab);
  }

  CoursePeople people() {
    return course.people;
  }

  CourseZone zone() {
    return course.rubric(lab).zone();
  }

  void notice(RecordingNotice.Kind kind, String subject, String detail) {
    notices.add(new RecordingNotice(lab, kind, subject, detail));
  }
}
