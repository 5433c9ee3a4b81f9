package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Marks a test that is too slow for each build. {@code -Pnightly} and {@code .ci/run} run it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("nightly")
public @interface Nightly {
  /** True in a nightly build and in CI, where other tests run more cases too. */
  boolean IS_ON = Boolean.getBoolean("lab.nightly");

  /** False in CI, which has no time for every combination of solution, test and seed. */
  boolean ALL_CASES = IS_ON && !Boolean.getBoolean("lab.sample");
}
