/**
 * Reads hand-written configuration: finds the project's folder, parses JSON files, and reports each
 * error with its position and the nearest valid name.
 *
 * <p>Imports {@code diagnose}, {@code rules}.
 *
 * <pre>{@code
 * String due = JsonFile.read("course.json", json, top -> top.allowOnly(Set.of("due")).text("due"));
 * }</pre>
 */
package paxoslab.config;
