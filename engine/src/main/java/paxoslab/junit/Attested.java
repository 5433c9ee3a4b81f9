package paxoslab.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that checks something which messages don't show, such as whether a value is still
 * held or a task still waits. Only the peers' own process can see that. In grading, the student's
 * code controls that process, so the points for such tests are capped.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Attested {}
