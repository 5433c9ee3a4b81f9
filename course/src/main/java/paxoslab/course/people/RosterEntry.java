package paxoslab.course.people;

import java.util.List;
import paxoslab.course.Student;

/**
 * A student in a roster.
 *
 * @param groups cells of the row, one of which may be the name of the student's group
 */
public record RosterEntry(Student student, List<String> groups) {}
