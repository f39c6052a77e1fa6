package dev.redflag.agent.repeat;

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

  private static final String TRANSACTIONS =
      "org.springframework.transaction.support.TransactionSynchronizationManager";
  private static final List<String> HOLDERS =
      List.of(
          TRANSACTIONS,
          "org.springframework.security.core.context.ThreadLocalSecurityContextHolderStrategy",
          "org.springframework.security.test.context.TestSecurityContextHolder",
          "org.springframework.web.context.request.RequestContextHolder");

  @SuppressWarnings("unchecked") // Each value returns to the variable that it came from.
  public static SpringBindings ofCurrentThread() {
    Map<ThreadLocal<Object>, Object> values = new HashMap<>();
    boolean hasTransaction = false;
    for (String holder : HOLDERS) {
      for (Object constant : LibraryObjects.staticsOf(holder)) {
        Object value = constant instanceof ThreadLocal<?> local ? local.get() : null;
        if (value != null) {
          values.put((ThreadLocal<Object>) constant, copyOf(value));
          hasTransaction |= holder.equals(TRANSACTIONS);
        }
      }
    }
    return new SpringBindings(values, hasTransaction);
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
