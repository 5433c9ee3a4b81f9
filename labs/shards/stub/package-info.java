/** Your part of the sharded store. */
package shards.stub;
