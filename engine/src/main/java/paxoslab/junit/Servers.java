package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** The numbers of servers and clients in a test. */
@ExtendWith(LessonExtension.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Servers {
  /** At least 1. A server that is replicated by a consensus group counts as one. */
  int value();

  /** Alternative numbers of servers. Consecutive seeds cycle through {@link #value} and these. */
  int[] or() default {};

  /** At least 1. */
  int clients();
}
