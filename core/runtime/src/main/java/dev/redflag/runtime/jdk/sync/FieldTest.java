package dev.redflag.runtime.jdk.sync;

/**
 * A comparison of an {@code int} field of the receiver with a constant.
 *
 * @param field the field's name
 * @param atLeast whether the field must be at least the bound; else it must be below it
 * @param bound the constant
 */
public record FieldTest(String field, boolean atLeast, int bound) {
  boolean holds(int value) {
    return value >= bound == atLeast;
  }
}
