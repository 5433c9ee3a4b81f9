/** The reference solution of the primary-backup lab. */
package backup.reference;
