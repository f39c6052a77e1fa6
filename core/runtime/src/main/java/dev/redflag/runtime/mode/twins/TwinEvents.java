package dev.redflag.runtime.mode.twins;

import org.jspecify.annotations.Nullable;

/**
 * Receives the calls of instrumented code. No method may throw, except {@link #onObtain} in a twin
 * whose result does not count.
 */
public interface TwinEvents {

  /** The project's code is about to write or to call. */
  void onMeetingSite(int site);

  /** Main code is about to write a static field that it has read, as in lazy initialization. */
  void onStaticUpdate(int site);

  /** A method of main code starts. */
  void onEntry(int site);

  /** A method of main code starts on an instance. */
  void onUse(Object instance, int site);

  /**
   * Test code has obtained an object. Returns the object that it is to use.
   *
   * @param isQuery whether the object comes from an instance method that is not named like a
   *     factory
   */
  Object onObtain(Object object, int site, boolean isQuery);

  /** Test code has got an object of the JDK from a constructor or a factory method of a class. */
  void onFixture(Object object, String creator);

  /** Mockito has created the handler of a new mock, or of one that is being reset. */
  void onHandler(Object handler, Object settings);

  /**
   * Returns the handler that the current thread is to use for a mock, and for a call if one is
   * given.
   */
  Object ownHandler(Object handler, Object settings, @Nullable Object invocation);

  /** A container has made an object a singleton. */
  void onSingleton(Object bean);

  /** Mockito has created the interceptor of the next mock. */
  void onInterceptor(Object interceptor);

  /** Mockito has created a mock from its {@code MockCreationSettings}. */
  void onMock(Object mock, Object settings);

  /** Returns the current twin's own counterpart of a mock or an interceptor, or else the object. */
  Object ownMock(Object object);
}
