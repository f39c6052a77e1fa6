package dev.redflag.deep.agent;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.context.EntryMethod;
import dev.redflag.analysis.finding.GeneratedNames;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the method through which a test or a request has entered main code in order to write. */
final class WritingMethods {
  private static final Pattern WRITE =
      Pattern.compile("(?is)(?:\\s|/\\*.*?\\*/)*+(?:insert|update|delete|merge|replace|upsert)\\b");

  private final ClassValue<ClassRoles.ClassRole> roles;

  WritingMethods(ClassRoles classes) {
    roles =
        new ClassValue<>() {
          @Override
          protected ClassRoles.ClassRole computeValue(Class<?> type) {
            // A generated invoker has one method for all handlers of its class.
            return (type.getClassLoader() == null || GeneratedNames.isGenerated(type.getName()))
                ? ClassRoles.ClassRole.FRAMEWORK
                : classes.of(type.getName(), type.getProtectionDomain());
          }
        };
  }

  /** Returns that method if a statement of the current thread writes. */
  Optional<String> callerOf(String sql) {
    if (!WRITE.matcher(sql).lookingAt()) {
      return Optional.empty();
    }
    return Optional.of(EntryMethod.ofCurrentThread(this::nameOf, this::isCaller).name())
        .filter(name -> !name.isEmpty());
  }

  /** A transaction's proxy counts, because a persistence library may write only at the commit. */
  private @Nullable String nameOf(Class<?> declaring, String method) {
    Class<?> type = userClassOf(declaring);
    return (roles.get(type) == ClassRoles.ClassRole.MAIN && !method.equals("<init>"))
        ? type.getName() + '.' + method
        : null;
  }

  private boolean isCaller(StackWalker.StackFrame frame) {
    return roles.get(userClassOf(frame.getDeclaringClass())) == ClassRoles.ClassRole.TEST
        || isFilter(frame.getMethodName());
  }

  /** Every request passes the project's servlet filters before it reaches its handler. */
  static boolean isFilter(String method) {
    return method.startsWith("doFilter");
  }

  /** Returns the class that a proxy stands for, because a proxy may come from no file. */
  private static Class<?> userClassOf(Class<?> type) {
    if (Proxy.isProxyClass(type) && type.getInterfaces().length > 0) {
      return type.getInterfaces()[0];
    }
    Class<?> parent = type.getSuperclass();
    return (parent != null && GeneratedNames.userClass(type.getName()).equals(parent.getName()))
        ? parent
        : type;
  }
}
