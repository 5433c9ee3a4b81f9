/** The API of the counter lab: exactly-once RPC over an unreliable network. */
package counter.api;
