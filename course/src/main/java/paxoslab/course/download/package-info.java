/**
 * Finds the submissions in folders and in the downloads of learning platforms.
 *
 * <p>Imports {@code bundle}, {@code course}, {@code course.results}, {@code intake}, {@code os},
 * {@code report}, {@code trace}, {@code util.files}.
 */
package paxoslab.course.download;
