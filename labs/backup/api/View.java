package backup.api;

/**
 * The addresses of the primary and the backup; "" means that there is none.
 *
 * @param number 0 before there is a primary; each later view has the next number
 */
public record View(int number, String primary, String backup) {}
