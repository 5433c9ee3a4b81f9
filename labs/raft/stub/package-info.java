/** Your part of the Raft lab. */
package raft.stub;
