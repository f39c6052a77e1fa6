package dev.redflag.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a test, or each test of a class, run once when the others run as twins.
 *
 * <p>The nearest annotation decides, so a method with {@link Twins} runs as twins even if its class
 * has this one.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface NotTwinned {
  /** Returns the reason, for readers of the test. */
  String value() default "";
}
