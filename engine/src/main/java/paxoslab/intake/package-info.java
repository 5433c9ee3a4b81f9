/**
 * Reads submissions: extracts the sources from a directory, a zip or a tar, or explains why the
 * submission is rejected.
 *
 * <p>A submission is untrusted. None of it is written to disk, no link is followed, and no more of
 * it is unpacked than the limits allow.
 *
 * <p>Imports no other package.
 *
 * <pre>{@code
 * Intake intake = Intake.read(Path.of("submissions/ada.zip"), "paxoslab.student");
 * if (intake instanceof Intake.Accepted ada) {
 *   ada.leftOut().forEach(file -> System.out.println(file.path() + ": " + file.reason()));
 * }
 * }</pre>
 */
package paxoslab.intake;
