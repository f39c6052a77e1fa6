package dev.redflag.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a method acquires an object. Actions before an earlier call of a method that
 * {@linkplain Releases releases} the same object happen before the actions after this method
 * returns. A call that throws creates no happens-before edge.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Acquires {
  /**
   * Names the object that the method acquires.
   *
   * @return {@code this}, {@code result} for the returned object, or {@code arg1} to {@code arg9}
   *     for an argument
   */
  String value() default "this";
}
