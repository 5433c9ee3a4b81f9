package backup.api;

/**
 * The addresses of the primary and the backup; "" means that there is none.
 *
 * @param number 0 before there is a primary; each later view has the next number
 */
public record View(int number, String primary, String backup) {
  static void requireComplete(View view) {
    if (view == null || view.primary == null || view.backup == null) {
      throw new IllegalArgumentException(
          "a reply's view is " + view + ", but must not be or contain null: \"\" means no server");
    }
  }
}
