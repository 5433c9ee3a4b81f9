/**
 * Brings the results folders of earlier releases up to date. Start at {@link
 * paxoslab.migration.FolderMigration}.
 *
 * <p>Imports {@code config}, {@code course}, {@code course.people}, {@code course.results}, {@code
 * course.rubric}, {@code course.scores}, {@code course.versions}, {@code lab}, {@code os}, {@code
 * report}, {@code runner}, {@code store}, {@code util}, {@code util.files}.
 */
package paxoslab.migration;
