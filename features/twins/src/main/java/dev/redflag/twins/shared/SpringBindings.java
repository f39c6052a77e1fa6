package dev.redflag.twins.shared;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a set-up has bound to its thread through Spring, such as a transaction. The hooks are off.
 */
public record SpringBindings(Map<ThreadLocal<Object>, Object> values, boolean hasTransaction) {
  public static final SpringBindings NONE = new SpringBindings(Map.of(), false);

  public static final String USER =
      "org.springframework.security.core.context.ThreadLocalSecurityContextHolderStrategy";
  public static final String REQUEST =
      "org.springframework.web.context.request.RequestContextHolder";
  public static final String TRANSACTIONS =
      "org.springframework.transaction.support.TransactionSynchronizationManager";
  private static final List<String> HOLDERS =
      List.of(
          TRANSACTIONS,
          USER,
          "org.springframework.security.test.context.TestSecurityContextHolder",
          REQUEST);

  public static SpringBindings ofCurrentThread() {
    Map<ThreadLocal<Object>, Object> values = new HashMap<>();
    HOLDERS.forEach(holder -> values.putAll(LibraryObjects.threadLocalsOf(holder)));
    values.replaceAll((local, value) -> copyOf(value));
    return new SpringBindings(values, !LibraryObjects.threadLocalsOf(TRANSACTIONS).isEmpty());
  }

  /** Each twin suspends the transaction for itself, by removing it from these collections. */
  private static Object copyOf(Object value) {
    if (value instanceof Map<?, ?> map) {
      return new HashMap<>(map);
    }
    return value instanceof Set<?> set ? new LinkedHashSet<>(set) : value;
  }

  public void bindToCurrentThread() {
    values.forEach(ThreadLocal::set);
  }
}
