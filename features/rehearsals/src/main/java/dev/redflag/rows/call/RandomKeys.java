package dev.redflag.rows.call;

import dev.redflag.twins.shared.ObjectFields;
import java.lang.reflect.Field;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that entities draw when they are created: a random UUID in a field named {@code id}.
 * Callers have the hooks off.
 */
final class RandomKeys {
  private static final Pattern RANDOM_UUID =
      Pattern.compile(
          "\\p{XDigit}{8}-\\p{XDigit}{4}-4\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");

  private RandomKeys() {}

  static Stream<String> of(Object argument) {
    return fieldsOf(argument).map(field -> String.valueOf(ObjectFields.get(argument, field)));
  }

  /** Gives the copy of an argument a new key, unless it is the argument itself. */
  @SuppressWarnings("ReferenceEquality")
  static void renew(@Nullable Object copy, @Nullable Object argument) {
    if (copy != null && copy != argument) {
      for (Field field : fieldsOf(copy).toList()) {
        UUID key = UUID.randomUUID();
        ObjectFields.set(
            copy, field, ObjectFields.get(copy, field) instanceof UUID ? key : key.toString());
      }
    }
  }

  private static Stream<Field> fieldsOf(Object argument) {
    return ObjectFields.referencesOf(argument.getClass()).stream()
        .filter(
            field -> field.getName().equals("id") && isRandom(ObjectFields.get(argument, field)));
  }

  private static boolean isRandom(@Nullable Object value) {
    return (value instanceof UUID || value instanceof String)
        && RANDOM_UUID.matcher(value.toString()).matches();
  }
}
