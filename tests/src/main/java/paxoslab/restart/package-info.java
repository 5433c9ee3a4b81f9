/**
 * The graded tests of part D, in which peers crash and restart from their disks. Each class covers
 * one topic.
 *
 * <p>Imports {@code graded}, {@code junit}, {@code runner}, {@code sim}.
 *
 * <pre>{@code
 * List<LessonMethod> lessons = RestartSuite.lessons();
 * }</pre>
 */
package paxoslab.restart;
