package paxoslab.course.people;

import java.util.List;
import paxoslab.course.RosterRow;

/**
 * A student in a roster.
 *
 * @param groups cells of the row, one of which may be the name of the student's group
 */
public record RosterEntry(RosterRow student, List<String> groups) {}
