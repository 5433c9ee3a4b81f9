/** The reference solution of the sharded store. */
package shards.reference;
