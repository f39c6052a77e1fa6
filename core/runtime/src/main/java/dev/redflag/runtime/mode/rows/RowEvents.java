package dev.redflag.runtime.mode.rows;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Receives the calls of instrumented code for the option {@code rows}. */
public interface RowEvents {
  /**
   * Test code is about to make a call that may enter main code. This method never throws.
   *
   * @param receiver null for a static method
   * @param signature the name and the descriptor of the method
   */
  void beforeCall(
      @Nullable Object receiver,
      Class<?> owner,
      String signature,
      @Nullable Object[] arguments,
      int site);

  /** Spring MVC is about to call a handler method. This method never throws. */
  void beforeHandler(Object handlerMethod, @Nullable Object[] arguments);

  /** Jersey or RESTEasy is about to call a resource method. This method never throws. */
  void beforeResource(Method method, @Nullable Object resource, @Nullable Object[] arguments);

  /**
   * A method of a driver, a data source, a connection or a statement starts.
   *
   * @param signature the name and the descriptor of the method
   * @return its result, or {@code RowHook.PROCEED} to let it run
   */
  @Nullable Object intercept(Object receiver, String signature, @Nullable Object[] arguments)
      throws Exception;
}
