/** The staff's Raft with snapshots; the client is that of the Raft lab. */
package snapshots.reference;
