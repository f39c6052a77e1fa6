package dev.redflag.deep.agent;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.analysis.finding.GeneratedNames;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the method through which a test or a request has entered main code in order to write. */
final class WritingMethods {
  private static final Pattern WRITE =
      Pattern.compile("(?is)(?:\\s|/\\*.*?\\*/)*+(?:insert|update|delete|merge|replace|upsert)\\b");

  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+?)\\$.*");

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
    return WRITE.matcher(sql).lookingAt()
        ? StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(this::outermostMainMethod)
        : Optional.empty();
  }

  /** A transaction's proxy counts, because a persistence library may write only at the commit. */
  private Optional<String> outermostMainMethod(Stream<StackWalker.StackFrame> frames) {
    String entry = null;
    for (Iterator<StackWalker.StackFrame> each = frames.iterator(); each.hasNext(); ) {
      StackWalker.StackFrame frame = each.next();
      Class<?> type = userClassOf(frame.getDeclaringClass());
      ClassRoles.ClassRole role = roles.get(type);
      if (entry != null && (role == ClassRoles.ClassRole.TEST || isFilter(frame.getMethodName()))) {
        break;
      } else if (role == ClassRoles.ClassRole.MAIN && !frame.getMethodName().startsWith("<")) {
        entry = type.getName() + '.' + LAMBDA.matcher(frame.getMethodName()).replaceFirst("$1");
      }
    }
    return Optional.ofNullable(entry);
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
