package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** The number of peers in a test's {@link Cluster} or {@link TestEnv}. */
@ExtendWith({LessonExtension.class, TestEnvExtension.class})
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Peers {
  /** From 1 up. */
  int value();

  /** Other numbers of peers: consecutive seeds take turns with {@link #value} and these. */
  int[] or() default {};
}
