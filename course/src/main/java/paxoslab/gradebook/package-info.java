/**
 * Exports grades for learning platforms, build servers and people.
 *
 * <p>Each export is made from a {@link paxoslab.course.scores.Grade} alone. Everything that comes
 * from a submission is untrusted: names, compiler errors and violation texts.
 *
 * <p>Imports {@code bundle}, {@code course}, {@code course.people}, {@code course.results}, {@code
 * course.rubric}, {@code course.scores}, {@code course.versions}, {@code diagnose}, {@code intake},
 * {@code os}, {@code report}, {@code rules}, {@code trace}, {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * new Gradebook(results, rubric, Instant.now(), false, null, List.of(), MoodleGroups.NONE, student -> false)
 *     .write(Set.of(ExportFormat.CSV), grades, Set.of());
 * }</pre>
 */
package paxoslab.gradebook;
