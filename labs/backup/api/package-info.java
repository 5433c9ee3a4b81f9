/** The API of the primary-backup lab: a replicated bank and its view service. */
package backup.api;
