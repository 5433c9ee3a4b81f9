package paxoslab.cli.run;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tests that a user asks for.
 *
 * @param lab null for the lab of the named tests, or else the latest begun one
 * @param only ids, prefixes or method names; empty for all graded tests
 */
record TestSelection(@Nullable String lab, List<String> only) {}
