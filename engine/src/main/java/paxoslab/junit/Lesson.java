package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A graded scenario. The method takes one {@link Cluster}, annotated {@link Peers}, or one {@link
 * Service} or {@link Store}, annotated {@link Servers}.
 *
 * <p>If a {@code rubric.json} stands beside the class, it gives title, points and seeds by the
 * lesson's id; otherwise this annotation does.
 */
@Test
@ExtendWith(LessonExtension.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Lesson {
  /** Its stable id, such as A12. */
  String id();

  /** Its title: a few words on what it shows; without one, the method's name in words. */
  String title() default "";

  /** The points for passing under every seed. */
  int points() default 0;

  /**
   * The id of the older test that gave up this test's points. A {@code course.json} that doesn't
   * list this test treats it as part of that one, and so keeps its total.
   */
  String splitFrom() default "";

  /** The number of seeds that it runs by default. */
  int seeds() default 5;

  /**
   * The ids of rules whose breach is only noted here: it costs nothing, and the run goes on. So a
   * run for class can show the wrong answer that a mistake leads to.
   */
  String[] noted() default {};
}
