/** The reference Raft with snapshots. The client is that of the Raft lab. */
package snapshots.reference;
