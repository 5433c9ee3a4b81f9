/**
 * The course's rules in {@code course.json}: points, seeds, visibility and late penalties.
 *
 * <p>Imports {@code config}, {@code course}, {@code diagnose}, {@code intake}, {@code junit},
 * {@code lab}, {@code report}, {@code rules}, {@code runner}, {@code scenario}, {@code store}.
 */
package paxoslab.course.rubric;
