/** Your part of the primary-backup lab. */
package backup.stub;
