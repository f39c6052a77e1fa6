package dev.redflag.agent.mode.libraries;

import dev.redflag.agent.tests.Reflective;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The private fields of other libraries that the agent uses. A nightly test finds each of them in
 * every supported minor release.
 */
public enum LibraryField {
  LAUNCHER_PLAN(Library.PLATFORM_LAUNCHER, "..", "ExecutionListenerAdapter", "testPlan"),
  PLAN_DISCOVERY(Library.PLATFORM_LAUNCHER, "..", "InternalTestPlan", "discoveryResult|root"),
  EXPLICIT_PARAMETERS(
      Library.PLATFORM_LAUNCHER,
      "..1.6",
      "LauncherConfigurationParameters",
      "explicitConfigParams"),
  PARAMETER_PROVIDERS(
      Library.PLATFORM_LAUNCHER, "1.7..1.8", "LauncherConfigurationParameters", "providers"),
  PROVIDED_PARAMETERS(
      Library.PLATFORM_LAUNCHER,
      "1.7..1.8",
      "LauncherConfigurationParameters$ParameterProvider$1",
      "val$configParams"),
  TASK_NODE(Library.PLATFORM_ENGINE, "..", "NodeTestTask", "node"),
  TASK_CONTEXT(Library.PLATFORM_ENGINE, "..", "NodeTestTask", "context"),
  COLLECTED_FAILURE(Library.PLATFORM_ENGINE, "..", "ThrowableCollector", "throwable"),
  DESCRIPTOR_CONFIGURATION(Library.JUPITER, "..", "JupiterTestDescriptor", "configuration"),
  CACHED_CONFIGURATION(Library.JUPITER, "..", "CachingJupiterConfiguration", "delegate"),
  CONFIGURATION_PARAMETERS(
      Library.JUPITER, "..", "DefaultJupiterConfiguration", "configurationParameters"),
  INVOCATION_CONTEXT(
      Library.JUPITER, "..", "TestTemplateInvocationTestDescriptor", "invocationContext"),
  CONTEXT_STATE(Library.JUPITER, "..", "JupiterEngineExecutionContext", "state"),
  CONTEXT_FAILURES(
      Library.JUPITER, "..", "JupiterEngineExecutionContext$State", "throwableCollector"),
  INVOCATION_ARGUMENTS(
      Library.JUPITER_PARAMS,
      "..",
      "ParameterizedTestInvocationContext|ParameterizedInvocationContext",
      "arguments"),
  ALL_ARGUMENTS(Library.JUPITER_PARAMS, "5.13..", "EvaluatedArgumentSet", "all"),
  CONSUMED_ARGUMENTS(
      Library.JUPITER_PARAMS,
      "5.11..5.12",
      "ParameterizedTestInvocationContext",
      "consumedArguments"),
  RUNNER_ARGUMENTS(Library.JUNIT4, "..", "BlockJUnit4ClassRunnerWithParameters", "parameters"),
  RUNNER_NAME(Library.JUNIT4, "..", "BlockJUnit4ClassRunnerWithParameters", "name"),
  NOTIFIER_LISTENERS(Library.JUNIT4, "..", "RunNotifier", "listeners"),
  WRAPPED_LISTENER(Library.JUNIT4, "..", "SynchronizedRunListener", "listener"),
  INVOKED_INSTANCE(Library.JUNIT4, "..", "InvokeMethod", "target|fTarget"),
  INVOKED_METHOD(Library.JUNIT4, "..", "InvokeMethod", "testMethod|fTestMethod"),
  CASE_NAME(Library.JUNIT4, "..", "TestCase", "fName"),
  SUITE_TESTS(Library.JUNIT4, "..", "TestSuite", "fTests"),
  NOTIFIED_RESULT(Library.TESTNG, "..", "InvokedMethodListenerInvoker", "m_testResult"),
  INVOCATION_COUNT(Library.TESTNG, "..", "BaseTestMethod", "m_currentInvocationCount"),
  SUBCLASS_MAKER(
      Library.MOCKITO,
      "..",
      "ByteBuddyMockMaker",
      "subclassByteBuddyMockMaker|defaultByteBuddyMockMaker"),
  INLINE_MAKER(
      Library.MOCKITO, "3.10..", "InlineByteBuddyMockMaker", "inlineDelegateByteBuddyMockMaker"),
  STATIC_MOCKS(
      Library.MOCKITO,
      "3.4..",
      "InlineByteBuddyMockMaker|InlineDelegateByteBuddyMockMaker",
      "mockedStatics"),
  CONSTRUCTION_MOCKS(
      Library.MOCKITO,
      "3.5..",
      "InlineByteBuddyMockMaker|InlineDelegateByteBuddyMockMaker",
      "mockedConstruction"),
  SINGLETON_MOCKS(
      Library.MOCKITO, "5.22..", "InlineDelegateByteBuddyMockMaker", "mockedSingletons"),
  SPIED_INSTANCE(Library.MOCKITO, "..", "CreationSettings", "spiedInstance"),
  DEFAULT_ANSWER(Library.MOCKITO, "..", "CreationSettings", "defaultAnswer"),
  MOCK_INVOCATIONS(Library.MOCKITO, "..", "MockHandlerImpl", "invocationContainer"),
  MOCK_STUBS(Library.MOCKITO, "..", "InvocationContainerImpl", "stubbed"),
  RUNNER_LISTENER(Library.MOCKITO, "..", "DefaultInternalRunner$1", "mockitoTestListener"),
  TEST_TRANSACTION_MANAGER(Library.SPRING_TEST, "..", "TransactionContext", "transactionManager"),
  REQUEST_BEANS(
      Library.QUARKUS,
      "..",
      "CurrentManagedContext$CurrentContextState|RequestContext$RequestContextState|RequestContext$1",
      "contextInstances|map|value|val$ctx"),
  REQUEST_STACK(Library.RESTEASY, "..", "ThreadLocalStack", "local"),
  ENLISTED_RESOURCES(Library.NARAYANA, "..", "TransactionImple", "_resources"),
  TRANSACTION_ATTACHMENTS(Library.NARAYANA, "..", "TransactionImple", "_txLocalResources"),
  MAPPER_SESSION(Library.MYBATIS, "..", "MapperProxy", "sqlSession"),
  COPY_CONNECTION(Library.POSTGRESQL, "..", "CopyManager", "connection");

  public final Library library;

  /** The minor releases that need the field, as {@code first..last}. Either end may be open. */
  public final String releases;

  /** The classes that declare it in different releases, without their package. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  public final List<String> owners;

  /** Its names in different releases. */
  @SuppressWarnings("ImmutableEnumChecker")
  public final List<String> names;

  LibraryField(Library library, String releases, String owners, String names) {
    this.library = library;
    this.releases = releases;
    this.owners = List.of(owners.split("\\|", -1));
    this.names = List.of(names.split("\\|", -1));
  }

  /**
   * Returns the value, or null if there is no holder or if it lacks the field. A release that
   * should have the field gets a warning.
   */
  public @Nullable Object of(@Nullable Object holder) {
    for (int i = 0; holder != null && i < names.size(); i++) {
      Object value = Reflective.field(holder, names.get(i));
      if (value != null) {
        return value;
      }
    }
    if (holder != null && releases.equals("..") && isMissingIn(holder.getClass())) {
      library.reportUnsupported();
    }
    return null;
  }

  /** Returns true if a class is one of the owners, or extends one, and yet lacks the field. */
  public boolean isMissingIn(Class<?> holder) {
    boolean isOwner = false;
    for (Class<?> type = holder; type != null; type = type.getSuperclass()) {
      isOwner |= owners.contains(type.getName().substring(type.getName().lastIndexOf('.') + 1));
      if (Stream.of(type.getDeclaredFields()).anyMatch(field -> names.contains(field.getName()))) {
        return false;
      }
    }
    return isOwner;
  }

  /** Returns the value, and throws an error that names the library if there is none. */
  public Object require(Object holder) {
    Object value = of(holder);
    if (value == null) {
      library.reportUnsupported();
      throw new LinkageError(library.unsupported());
    }
    return value;
  }

  /** Sets the field, if the holder has it. The value must have its type. */
  public void set(Object holder, @Nullable Object value) {
    names.forEach(name -> Reflective.set(holder, name, value));
  }
}
