package dev.redflag.instrument.tests;

import java.util.List;

/**
 * The places at which the agent enters a test framework. Each passes one value to the framework's
 * adapter, and continues with the value that the adapter returns.
 *
 * <p>A place has the form {@code Class|Class method|method}, followed by the name of a call if the
 * point is at one. Classes lack their package, and a method is the start of a name and descriptor.
 */
public enum InterceptionPoint {
  PLATFORM_FILTERS(Kind.RESULT, "DefaultDiscoveryRequest getPostDiscoveryFilters("),
  PLATFORM_REGISTERED(Kind.LAST_ARGUMENT, "ExecutionListenerAdapter dynamicTestRegistered("),
  PLATFORM_STARTED(Kind.LAST_ARGUMENT, "ExecutionListenerAdapter executionStarted("),
  PLATFORM_FINISHED(Kind.LAST_ARGUMENT, "ExecutionListenerAdapter executionFinished("),
  PLATFORM_SKIP(Kind.CALL_RESULT, "NodeTestTask * shouldBeSkipped"),
  JUPITER_PREPARE(Kind.LAST_ARGUMENT, "TestMethodTestDescriptor prepare("),
  JUPITER_EXECUTE(Kind.ENTRY, "TestMethodTestDescriptor|DynamicTestTestDescriptor execute("),
  JUPITER_INVOKE(Kind.ENTRY, "TestMethodTestDescriptor invokeTestMethod("),
  JUPITER_TEAR_DOWN(Kind.ENTRY, "TestMethodTestDescriptor invokeAfter"),

  JUNIT4_ADD_LISTENER(Kind.LAST_ARGUMENT, "RunNotifier addListener("),
  JUNIT4_STARTED(Kind.LAST_ARGUMENT, "RunNotifier fireTestStarted("),
  JUNIT4_FAILURE(Kind.ENTRY, "RunNotifier fireTestFailure("),
  JUNIT4_FINISHED(Kind.LAST_ARGUMENT, "RunNotifier fireTestFinished("),
  JUNIT4_IGNORED(Kind.RESULT, "BlockJUnit4ClassRunner isIgnored("),
  JUNIT4_CLASS(Kind.ENTRY, "ParentRunner|JUnit38ClassRunner run("),
  JUNIT4_CHILDREN(Kind.CALL_RESULT, "ParentRunner runChildren( getFilteredChildren"),
  JUNIT4_PREPARE(Kind.LAST_ARGUMENT, "BlockJUnit4ClassRunner|SpringJUnit4ClassRunner methodBlock("),
  JUNIT4_PREPARED(Kind.RESULT, "BlockJUnit4ClassRunner|SpringJUnit4ClassRunner methodBlock("),
  JUNIT4_SET_UP(Kind.ENTRY, "RunBefores|RunBeforeTestMethodCallbacks evaluate("),
  JUNIT4_INVOKE(Kind.ENTRY, "InvokeMethod evaluate("),
  JUNIT3_SUITE(Kind.CALL_RESULT, "JUnit38ClassRunner run( getTest"),
  JUNIT3_RUN(Kind.ENTRY, "TestCase runBare("),
  JUNIT3_INVOKE(Kind.CALL_RECEIVER, "TestCase runBare( runTest"),
  JUNIT3_TEAR_DOWN(Kind.CALL_RECEIVER, "TestCase runBare( tearDown"),

  TESTNG_ADD_LISTENER(Kind.LAST_ARGUMENT, "TestNG addListener("),
  TESTNG_SWITCHED(Kind.LAST_ARGUMENT, "Reporter setCurrentTestResult("),
  TESTNG_LISTENERS(
      Kind.LAST_ARGUMENT, "Invoker|BaseInvoker|TestInvoker runInvokedMethodListeners("),
  TESTNG_NOTIFY(Kind.ENTRY, "InvokedMethodListenerInvoker invokeListener("),
  TESTNG_TEST(Kind.ENTRY, "Invoker|TestInvoker invokeMethod("),
  TESTNG_INVOKE(
      Kind.ENTRY,
      "MethodInvocationHelper invokeMethod(Ljava/lang/reflect/Method;Ljava/lang/Object;["),

  SPRING_CONTEXT_DIRTIED(Kind.ENTRY, "DefaultTestContext markApplicationContextDirty("),

  // Only a JVM that runs schedules has the following points.
  TESTS_BEGIN(
      Kind.ENTRY,
      "HierarchicalTestEngine execute(",
      "ParentRunner|JUnit38ClassRunner|TestRunner run("),
  JUPITER_CLASS_END(
      Kind.LAST_ARGUMENT,
      "ClassBasedTestDescriptor|ClassTestDescriptor|ClassTemplateInvocationTestDescriptor after(",
      "JupiterEngineDescriptor cleanUp("),
  JUPITER_LISTENER(Kind.LISTENER, "* * TestWatcher"),
  JUNIT4_RUN(Kind.INSTEAD_OF_CALL, "ParentRunner runLeaf( evaluate"),
  JUNIT4_BEFORE_TEAR_DOWN(Kind.INSTEAD_OF_CALL, "RunAfters evaluate( evaluate"),
  JUNIT4_WRAPPED(
      Kind.CALL_ARGUMENT, "ParentRunner classBlock( withAfterClasses", "RunRules applyAll( apply"),
  JUNIT3_PROTECTED(Kind.INSTEAD_OF_CALL, "TestResult$1 protect( runBare"),
  JUNIT3_CLASS_END(Kind.CALL_RECEIVER, "TestSetup$1 protect( tearDown"),
  TESTNG_CLASS_END(Kind.ENTRY, "TestRunner afterRun("),
  /** TestNG calls these after every test, and they decide whether a tear-down is due. */
  TESTNG_TEAR_DOWN(Kind.ENTRY, "* invokeAfterClassMethods(|invokeAfterGroupsConfigurations("),
  /** Since TestNG 7.13, the runner stores a result without a call of its notifier. */
  TESTNG_STORE(Kind.ENTRY, "TestRunner placeClassifiedResult("),
  TESTNG_LISTENER(
      Kind.LISTENER,
      "* * IClassListener|IConfigurationListener|IConfigurationListener2|IExecutionListener",
      "* * ISuiteListener|ITestListener|ITestResultNotifier");

  /** Which value a point passes. */
  enum Kind {
    /** {@code TestHook.PROCEED}. If the adapter returns anything else, the method returns that. */
    ENTRY,
    LAST_ARGUMENT,
    RESULT,
    CALL_RECEIVER,
    /** The first argument of the call. */
    CALL_ARGUMENT,
    CALL_RESULT,
    /** The receiver of a call without arguments or result, which the adapter must make itself. */
    INSTEAD_OF_CALL,
    /** The receiver of any notification through the named interfaces. */
    LISTENER
  }

  final Kind kind;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  final List<String> places;

  InterceptionPoint(Kind kind, String... places) {
    this.kind = kind;
    this.places = List.of(places);
  }

  boolean needsScheduler() {
    return compareTo(TESTS_BEGIN) >= 0;
  }
}
