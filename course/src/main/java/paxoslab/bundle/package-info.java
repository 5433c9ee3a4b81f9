/**
 * The zips that the lab makes: the student's folder, a student's submission, and an autograder for
 * Gradescope; and how a student's folder gets a newer lab.
 *
 * <p>A bundle is made only if it holds nothing secret: {@link paxoslab.bundle.Bundle} compares
 * every file with the reference solution and the fault catalogue, and looks at the stub.
 *
 * <p>Imports {@code bundle.source}, {@code faults}, {@code intake}, {@code junit}, {@code lab},
 * {@code os}, {@code rules}, {@code runner}, {@code solution}, {@code solution.bytecode}, {@code
 * store}, {@code trace}, {@code util.files}.
 *
 * <pre>{@code
 * Path toolkit = root.resolve("target/lab/javafx");
 * java.time.Instant made = java.time.Instant.now();
 * Bundle bundle = Bundle.of(root, Map.of(), ExcludedLabFiles.NOTHING, List.of(root), toolkit, made);
 * if (bundle.problems().isEmpty()) {
 *   ZipFile.write(Path.of("lab.zip"), bundle.zip(), false);
 * }
 * }</pre>
 */
package paxoslab.bundle;
