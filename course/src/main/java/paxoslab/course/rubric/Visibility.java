package paxoslab.course.rubric;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** When students may see a test part's result. The names and meanings are Gradescope's. */
public enum Visibility {
  VISIBLE,
  /** Once nobody can submit any more. */
  AFTER_DUE_DATE,
  /** Once the staff publish the grades. */
  AFTER_PUBLISHED,
  HIDDEN;

  static Optional<Visibility> named(String name) {
    return Stream.of(values()).filter(each -> each.toString().equals(name)).findFirst();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
