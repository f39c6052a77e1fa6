package dev.redflag.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a method releases an object. Actions before a call of this method happen before the
 * actions after a later call of a method that {@linkplain Acquires acquires} the same object. A
 * call that throws creates no happens-before edge.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Releases {
  /**
   * Names the object that the method releases.
   *
   * @return {@code this}, or {@code arg1} to {@code arg9} for an argument
   */
  String value() default "this";
}
