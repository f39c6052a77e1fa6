package dev.redflag.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a test, or each test of a class, in two threads at once. The test fails if the two race on
 * something that the product shares, or if either of them throws or blocks. Its side effects happen
 * twice.
 *
 * <p>Use it beside the framework's own test annotation, with JUnit or TestNG. With {@link Explore},
 * the twins run under many schedules. Without Redflag's agent, the test runs once as usual.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Twins {}
