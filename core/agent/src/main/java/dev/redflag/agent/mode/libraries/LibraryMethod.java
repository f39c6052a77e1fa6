package dev.redflag.agent.mode.libraries;

import dev.redflag.agent.tests.Reflective;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The methods of other libraries that the agent calls although they are not public. A nightly test
 * finds each of them in every supported minor release.
 */
public enum LibraryMethod {
  INVOKE_JUPITER_TEST(Library.JUPITER, "TestMethodTestDescriptor", "invokeTestMethod"),
  TEST_CLASS(Library.JUNIT4, "ParentRunner", "getTestClass"),
  DESCRIBE_CHILD(Library.JUNIT4, "ParentRunner", "describeChild"),
  FILTERED_CHILDREN(Library.JUNIT4, "ParentRunner", "getFilteredChildren"),
  METHOD_BLOCK(Library.JUNIT4, "BlockJUnit4ClassRunner", "methodBlock"),
  RUN_TEST_CASE(Library.JUNIT4, "TestCase", "runTest"),
  INVOKE_TESTNG_TEST(Library.TESTNG, "Invoker|TestInvoker", "invokeMethod");

  public final Library library;

  /** The classes that declare it in different releases, without their package. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  public final List<String> owners;

  public final String methodName;

  LibraryMethod(Library library, String owners, String methodName) {
    this.library = library;
    this.owners = List.of(owners.split("\\|", -1));
    this.methodName = methodName;
  }

  /** Calls the method, and throws an error that names the library if the receiver lacks it. */
  public @Nullable Object call(Object receiver, @Nullable Object... arguments) {
    Method method = Reflective.declared(receiver.getClass(), methodName, arguments.length);
    if (method == null) {
      library.reportUnsupported();
      throw new LinkageError(library.unsupported());
    }
    return Reflective.invoke(method, receiver, arguments);
  }
}
