package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** A test that takes too long for each build: {@code -Pnightly} and {@code .ci/run} play it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("nightly")
public @interface Nightly {
  /** True in such a build: then other tests play all cases, not only the most telling ones. */
  boolean IS_ON = Boolean.getBoolean("lab.nightly");
}
