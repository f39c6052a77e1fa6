package dev.redflag.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks races as intended. Redflag counts and lists them as suppressed. The annotation does not
 * make a race safe.
 *
 * <ul>
 *   <li>On a field, it covers the races on that field.
 *   <li>On a method or constructor, it covers the races with an access in it, including its
 *       lambdas.
 *   <li>On a class, it covers the races on its fields, and the races on arrays and JDK objects if
 *       both accesses are in the class.
 * </ul>
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.TYPE})
public @interface RacyByDesign {
  /**
   * Explains why the race is harmless.
   *
   * @return the reason, or an empty string
   */
  String value() default "";
}
