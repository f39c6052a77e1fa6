package dev.redflag.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;

/**
 * Runs a test under many thread schedules, with its set-up and tear-down, and fails it with the
 * first schedule that fails. Without Redflag's agent, the test runs once as usual.
 *
 * <p>On a method, this annotation implies {@link Test}. To explore a parameterized or repeated
 * test, annotate its class, which applies to all tests in it.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
@Test
public @interface Explore {
  /** Returns the number of schedules. The option {@code redflag.schedules} overrides it. */
  int schedules() default 1000;

  /** Returns whether reads may also return the older values that the Java memory model allows. */
  boolean weakMemory() default false;
}
