package dev.redflag.rows.call;

import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.rows.jdbc.CallOutcome;
import dev.redflag.rows.jdbc.Narayana;
import dev.redflag.rows.jdbc.TestTransaction;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.ObjectFields;
import dev.redflag.twins.shared.ThreadMocks;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * A call into main code that a test or a request is about to make, and that other threads repeat.
 */
public final class ServiceCall {
  /** The names of mocked methods and of annotations that may keep a second call out. */
  public static final Pattern LOCK_NAMES =
      Pattern.compile("(?i).*((?<![bc])lock|redis|mutex|semaphore|ifabsent|idempoten).*");

  private static final String QUARKUS_REQUEST =
      "org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext";

  /** Who makes a call. */
  private enum Entry {
    TEST,
    SPRING_MVC,
    JAX_RS
  }

  private final CodeRoles roles;
  private final @Nullable Object receiver;
  private final @Nullable Object target;
  private final Class<?> type;
  private final Method method;
  private final MethodCalls code;
  private final List<@Nullable Object> arguments;
  private final Entry entry;
  private final @Nullable Annotation transactional;
  private final SpringTransactions spring = SpringTransactions.ofCurrentThread();
  private @Nullable DatabaseReach reach;
  private OwnSessions sessions = new OwnSessions();
  private boolean isInSetUp;

  private ServiceCall(
      CodeRoles roles,
      @Nullable Object receiver,
      Class<?> type,
      Method method,
      MethodCalls code,
      @Nullable Object[] arguments,
      Entry entry) {
    this.roles = roles;
    this.receiver = receiver;
    this.target = receiver == null ? null : Proxies.targetOf(receiver);
    this.type = type;
    this.method = method;
    this.code = code;
    this.arguments = Arrays.asList(arguments);
    this.entry = entry;
    this.transactional = TransactionMarks.of(type, signatureOf(method));
  }

  /** Returns a call by test code, or null if it does not enter main code. The hooks are off. */
  public static @Nullable ServiceCall ofTest(
      CodeRoles roles,
      @Nullable Object receiver,
      Class<?> owner,
      String signature,
      @Nullable Object[] arguments) {
    return of(roles, receiver, owner, signature, arguments, Entry.TEST);
  }

  /**
   * Returns the call of Spring's {@code HandlerMethod} or of a request of Quarkus REST, or null if
   * that is not main code.
   */
  public static @Nullable ServiceCall ofHandler(
      CodeRoles roles, Object handlerMethod, @Nullable Object[] arguments) {
    if (Proxies.isA(handlerMethod, QUARKUS_REQUEST)) {
      Object resource = Reflective.call(handlerMethod, "getResteasyReactiveResourceInfo");
      return (resource != null && Reflective.call(resource, "getMethod") instanceof Method called)
          ? ofResource(
              roles, called, Reflective.call(handlerMethod, "getEndpointInstance"), arguments)
          : null;
    }
    Method method = (Method) Reflective.get(handlerMethod, "getMethod");
    Object bean = Reflective.get(handlerMethod, "getBean");
    return of(
        roles, bean, method.getDeclaringClass(), signatureOf(method), arguments, Entry.SPRING_MVC);
  }

  /** Returns the call of a resource method of JAX-RS, or null if that is not main code. */
  public static @Nullable ServiceCall ofResource(
      CodeRoles roles, Method method, @Nullable Object resource, @Nullable Object[] arguments) {
    return of(
        roles, resource, method.getDeclaringClass(), signatureOf(method), arguments, Entry.JAX_RS);
  }

  private static @Nullable ServiceCall of(
      CodeRoles roles,
      @Nullable Object receiver,
      Class<?> owner,
      String signature,
      @Nullable Object[] arguments,
      Entry entry) {
    Object target = receiver == null ? null : Proxies.targetOf(receiver);
    Class<?> type = target == null ? owner : target.getClass();
    MethodCalls code =
        (roles.extendsMain(type) && !roles.isTest(type.getName()))
            ? MethodCalls.find(type, signature, each -> roles.isWrittenMain(each.getName()))
            : null;
    Method method = code == null ? null : methodOf(owner, signature);
    // A call on a spy may be part of its stubbing or of its verification.
    if (code == null || method == null || (target != null && Proxies.isMockOrSpy(target))) {
      return null;
    }
    Class<?> named = type;
    while (!roles.isWrittenMain(named.getName())) {
      named = Objects.requireNonNull(named.getSuperclass());
    }
    return new ServiceCall(roles, receiver, named, method, code, arguments, entry);
  }

  private static @Nullable Method methodOf(Class<?> owner, String signature) {
    return Stream.concat(
            Stream.of(owner.getDeclaredMethods())
                .filter(method -> signatureOf(method).equals(signature)),
            MethodCalls.supertypesOf(owner).map(parent -> methodOf(parent, signature)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static String signatureOf(Method method) {
    return method.getName() + Type.getMethodDescriptor(method);
  }

  /** Returns a name such as {@code com.acme.ClubService.enrol}. */
  public String name() {
    return type.getName() + '.' + method.getName();
  }

  /** Returns the enum constants among the arguments, and in their own fields. */
  public String variant() {
    List<@Nullable Object> values = new ArrayList<>(arguments);
    for (Object argument : arguments) {
      if (argument != null && roles.isMain(argument.getClass().getName())) {
        ObjectFields.referencesOf(argument.getClass())
            .forEach(field -> values.add(ObjectFields.get(argument, field)));
      }
    }
    return values.stream()
        .map(value -> value instanceof Enum<?> constant ? constant.name() + ' ' : "")
        .collect(Collectors.joining());
  }

  /** Returns true if a request makes the call. */
  public boolean isHandler() {
    return entry != Entry.TEST;
  }

  /** Returns the names that the method has in stack traces, including that in its proxy. */
  public List<String> frameNames() {
    return Stream.of(code.owner(), receiver == null ? type : receiver.getClass())
        .map(owner -> owner.getName() + '.' + method.getName())
        .toList();
  }

  /** Returns a stack frame for the last line of the method. */
  public String frame() {
    return code.frame();
  }

  /** Returns the receiver, or the bean behind it if it is a proxy. */
  public @Nullable Object target() {
    return target;
  }

  /** Returns the receiver if the application shares it between threads. */
  public List<Object> sharedInstances() {
    return (target != null && roles.intentOf(target) != Intent.NONE) ? List.of(target) : List.of();
  }

  private DatabaseReach reach() {
    if (reach == null) {
      List<Object> given = arguments.stream().filter(Objects::nonNull).toList();
      reach = DatabaseReach.of(roles, code, target, given);
    }
    return reach;
  }

  /** Returns true if the method's transaction is declared read-only. It may write nevertheless. */
  public boolean isDeclaredReadOnly() {
    return transactional != null && SpringTransactions.isReadOnly(transactional);
  }

  /**
   * Returns why the method seems not to write concurrently, as a clause, or null if it may.
   *
   * @param hasWritten whether an earlier call has written, whatever its code seems to do
   */
  public @Nullable String whyNoCandidate(boolean hasWritten) {
    if (ThreadMocks.ofCurrentThread().includes(type)) {
      return "the test mocks its class";
    } else if (!(hasWritten
        || reach().usesDatabase
        || (transactional != null && !isBuiltByHand()))) {
      return "it reaches the database through a library or a call that Redflag cannot follow";
    }

    ClassLoader loader = code.owner().getClassLoader();
    MethodRole.Purpose purpose =
        new MethodPurposes(new ClassFiles.OfLoader(loader), roles.readerOf(loader).facts)
            .of(
                Type.getInternalName(code.owner()),
                method.getName(),
                Type.getMethodDescriptor(method))
            .purpose();
    return (purpose == MethodRole.Purpose.LIFECYCLE || purpose == MethodRole.Purpose.SERIAL)
        ? "the application does not call it concurrently"
        : null;
  }

  /** Returns the objects of the project that the call can reach, and the classes of its code. */
  public List<Object> holders() {
    return reach().holders.stream()
        .filter(
            holder -> {
              Class<?> owner = holder instanceof Class<?> given ? given : holder.getClass();
              return roles.isMain(owner.getName()) || roles.isTest(owner.getName());
            })
        .toList();
  }

  /** Returns the present state of the call's {@link #holders}. */
  public ProgramState state() {
    return new ProgramState(holders());
  }

  /** Returns how the call relates to the test's transaction. Ask for an {@link #obstacle} first. */
  public TestTransaction relation() {
    if (!spring.isActive() && !sessions.joinsTransaction() && !Narayana.isActive()) {
      return TestTransaction.SEPARATE;
    }
    return (reach().startsOwnTransaction || SpringTransactions.suspends(transactional))
        ? TestTransaction.PARTLY_JOINED
        : TestTransaction.JOINED;
  }

  /** Returns why repeating the call could do harm, as a clause, or null if it cannot. */
  public @Nullable String obstacle(Collection<String> threadLocalOwners) {
    if (reach().holdsSession) {
      return "it keeps one session of JPA or MyBatis, which would remember the rehearsed rows";
    } else if (entry == Entry.JAX_RS && reach().usesExchange) {
      return "it reads the body of its request, or writes its response, by itself";
    } else if (Thread.currentThread().getName().startsWith("vert.x-eventloop")) {
      return "it runs on an event loop, which must not wait for a rehearsal";
    } else if (ThreadMocks.areUnreadable()) {
      return ThreadMocks.UNREADABLE;
    } else if (ArcRequest.isUnreadable()) {
      return Library.QUARKUS.unsupported();
    }
    try {
      ArgumentCopies copies = new ArgumentCopies(roles);
      arguments.forEach(copies::of);
      ThreadContext.capture(threadLocalOwners, holders(), copies);
      sessions = copies.sessions;
      isInSetUp = entry == Entry.TEST && SetUps.isRunning(roles);
      return null;
    } catch (ArgumentCopies.NotRepeatable e) {
      return e.getMessage();
    }
  }

  /** Returns true if a set-up or a tear-down makes the call. Ask for an {@link #obstacle} first. */
  public boolean isInSetUp() {
    return isInSetUp;
  }

  private boolean isBuiltByHand() {
    return receiver != null && receiver.getClass() == type;
  }

  private boolean getsTransactionOfTest() {
    return transactional != null
        && isBuiltByHand()
        && spring.manager() != null
        && !Modifier.isFinal(type.getModifiers() | method.getModifiers());
  }

  /** Returns why production may behave differently from the rehearsal, as a clause, or null. */
  public @Nullable String doubt() {
    boolean lacksTransaction = transactional != null && isBuiltByHand() && !getsTransactionOfTest();
    if (lacksTransaction || reach().bypassesTransaction) {
      return "the test builds a service by hand, so its @Transactional has no effect";
    } else if (isInSetUp && (sharedInstances().isEmpty() || arguments.isEmpty())) {
      // A set-up also creates its data through services, but passes that data to them.
      return "a set-up calls it, and the application may call it only once, at its start";
    }
    return Stream.of(method.getAnnotations())
        .map(annotation -> annotation.annotationType().getSimpleName())
        .filter(name -> isBuiltByHand() && LOCK_NAMES.matcher(name).matches())
        .map(name -> "the test builds the service by hand, so its @" + name + " has no effect")
        .findFirst()
        .orElse(null);
  }

  /** Returns true if the method takes a monitor inside the transaction that a proxy starts. */
  public boolean isSynchronizedInTransaction() {
    return transactional != null && Modifier.isSynchronized(method.getModifiers());
  }

  /**
   * Does what the real call would do first, and makes the test's data readable. The hooks are on.
   */
  public void prepare() {
    Memory.U.ensureClassInitialized(type);
    spring.flush();
    sessions.flushReplaced();
    Narayana.attachments().stream()
        .filter(OwnSessions::isSession)
        .forEach(session -> Reflective.call(session, "flush"));
  }

  /** Returns the {@linkplain RandomKeys random keys} of the arguments. */
  public List<String> randomKeys() {
    return arguments.stream().filter(Objects::nonNull).flatMap(RandomKeys::of).toList();
  }

  /**
   * Returns one repetition with its own arguments, for another thread to run. The hooks are off.
   *
   * @param threadLocalOwners the project's classes that may have a static thread-local variable
   * @param renewsKeys whether the arguments get their own {@link #randomKeys}
   */
  public Supplier<CallOutcome> repetition(
      Collection<String> threadLocalOwners, boolean renewsKeys) {
    ArgumentCopies copies = new ArgumentCopies(roles);
    @Nullable Object[] own = arguments.stream().map(copies::of).toArray();
    for (int i = 0; renewsKeys && i < own.length; i++) {
      RandomKeys.renew(own[i], arguments.get(i));
    }
    ThreadContext context = ThreadContext.capture(threadLocalOwners, holders(), copies);
    boolean isInView = entry == Entry.SPRING_MVC && spring.opensSessionInView();
    ArcRequest request = ArcRequest.ofCurrentThread();
    boolean joinsJta = Narayana.isActive();
    return context.asSubject(
        () -> {
          Hidden.run(context::bind);
          try {
            Object service =
                (receiver != null && getsTransactionOfTest())
                    ? spring.transactional(receiver)
                    : receiver;
            Supplier<@Nullable Object> call = () -> Reflective.invoke(method, service, own);
            Supplier<CallOutcome> outcome =
                () -> Outcomes.of(isInView ? spring.callInView(call) : call.get());
            return request.around(
                () -> Narayana.around(joinsJta, () -> copies.sessions.around(outcome)));
          } catch (Throwable thrown) {
            return CallOutcome.of(thrown);
          }
        });
  }
}
