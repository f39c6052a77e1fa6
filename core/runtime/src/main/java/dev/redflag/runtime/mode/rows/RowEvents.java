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

  /** Spring MVC or Quarkus REST is about to call a handler. This method never throws. */
  void beforeHandler(Object handlerMethod, @Nullable Object[] arguments);

  /** Jersey or RESTEasy is about to call a resource method. This method never throws. */
  void beforeResource(Method method, @Nullable Object resource, @Nullable Object[] arguments);

  /**
   * Main code is about to use a collection or an atomic variable. Returns the one to use.
   *
   * @param user the object whose code runs, or a class whose static field was read
   */
  @Nullable Object beforeUse(@Nullable Object target, String method, @Nullable Object user);

  /** Main code is about to assign a field of an object, or a static field of a class. */
  void beforeStore(Object holder, String field);

  /** An entry of a library's cache may be filled. A factory of JPA sessions is its own key. */
  void beforeCaching(Object cache, Object key);

  /**
   * A method of a driver, a data source, a connection, a statement or a JTA manager starts.
   *
   * @param signature the name and the descriptor of the method
   * @return its result, or {@code RowHook.PROCEED} to let it run
   */
  @Nullable Object intercept(Object receiver, String signature, @Nullable Object[] arguments)
      throws Exception;
}
