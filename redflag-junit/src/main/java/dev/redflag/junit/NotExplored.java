package dev.redflag.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Leaves a test method or class out of exploration. Its tests still run once, with the race
 * detector. It works with JUnit 4, 5 and 6 and with TestNG.
 *
 * <p>The nearest annotation decides, so a method with {@link Explore} is explored even if its class
 * has this one.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface NotExplored {
  /** Returns the reason, for readers of the test. */
  String value() default "";
}
