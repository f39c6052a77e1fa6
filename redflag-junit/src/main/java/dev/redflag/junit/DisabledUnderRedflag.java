package dev.redflag.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips a test method or class while Redflag's agent is present, for example because its timing is
 * too tight. It works with JUnit 4, 5 and 6 and with TestNG. Without the agent it has no effect.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface DisabledUnderRedflag {
  /** Returns the reason, for readers of the test. */
  String value() default "";
}
