/**
 * Follows a student, a grader and a lecturer through several courses. The tests type the commands
 * that the manual prints, in a fresh copy of the project, and check what the user sees.
 */
package paxoslab.endtoend;
