package paxoslab.cli.run;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tests that a user asks for.
 *
 * @param lab the lab's name; if null, the lab follows from {@code only}, or is the latest that the
 *     student has begun
 * @param only ids, prefixes or method names; empty for all graded tests
 */
record TestSelection(@Nullable String lab, List<String> only) {}
