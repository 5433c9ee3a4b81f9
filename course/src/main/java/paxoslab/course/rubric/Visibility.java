package paxoslab.course.rubric;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile.Fields;

/**
 * When students may see a test part's result. The names and meanings are Gradescope's, from the
 * earliest to the latest.
 */
public enum Visibility {
  VISIBLE,
  /** Once nobody can submit any more. */
  AFTER_DUE_DATE,
  /** Once the staff publish the grades. */
  AFTER_PUBLISHED,
  HIDDEN;

  Visibility notBefore(Visibility earliest) {
    return compareTo(earliest) < 0 ? earliest : this;
  }

  static Optional<Visibility> named(String name) {
    return Stream.of(values()).filter(visibility -> visibility.toString().equals(name)).findFirst();
  }

  /** Reads a field of a rubric; null if it is absent or invalid. */
  static @Nullable Visibility read(Fields fields, String name) {
    return fields.value(
        name, "use visible, after_due_date, after_published or hidden", Visibility::named);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
