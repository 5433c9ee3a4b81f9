/**
 * The catalogue of rules. Each has an id, a statement, a severity, a source and a section of the
 * handout.
 *
 * <p>Checks over a trace, the hosts of peers and tests all name a violated rule by its constant.
 *
 * <p>Imports no other package.
 *
 * <pre>{@code
 * String id = HostRules.BUSY_LOOP.id();
 * String sentence = Rules.find(id).map(RuleEntry::sentence).orElse(id);
 * }</pre>
 */
package paxoslab.rules;
