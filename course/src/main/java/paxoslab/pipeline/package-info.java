/**
 * Turns submissions into grades, for one lab or several, on one machine or many. Start at {@link
 * paxoslab.pipeline.GradingPipeline}.
 *
 * <p>Imports {@code config}, {@code course}, {@code course.download}, {@code course.grading},
 * {@code course.people}, {@code course.results}, {@code course.rubric}, {@code course.scores},
 * {@code course.versions}, {@code gradebook}, {@code intake}, {@code lab}, {@code migration},
 * {@code os}, {@code report}, {@code runner}, {@code solution}, {@code store}, {@code util.files}.
 */
package paxoslab.pipeline;
