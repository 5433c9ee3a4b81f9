package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The subject of a class's tests, by which reports group them. Without it, the name of the class is
 * the subject. Several classes may have the same topic.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Topic {
  /** The topic's name. Results and autograders use it as a key, so it should never change. */
  String value();

  /** What reports print instead of the name; empty for the name itself. */
  String title() default "";

  /** Its place among the topics: earlier stages come first. */
  int stage();

  /**
   * The ids of rules that only warn in this class's tests, unless a test names them in its {@link
   * Lesson#laws}. So one bug doesn't fail every test. A course's {@code laws} replace both lists. A
   * violated safety rule makes the solution unsafe even where it only warns.
   */
  String[] noted() default {};
}
