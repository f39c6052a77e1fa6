package dev.redflag.twins.frameworks;

import dev.redflag.agent.mode.frameworks.platform.JupiterIds;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.ObjectFields;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the {@link SecondArguments} of a parameterized test of Jupiter. */
final class JupiterArguments {
  private static final Pattern INVOCATION =
      Pattern.compile("\\[test-template-invocation:#(\\d+)]$");
  private static final String PROVIDER =
      "org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider";

  private JupiterArguments() {}

  /**
   * Returns a copy of an invocation's descriptor with other arguments, or else that descriptor.
   *
   * @param parentContext the engine's context of the test method
   */
  static Object ownDescriptor(Object descriptor, Object parentContext, SecondArguments arguments) {
    Object first = LibraryField.INVOCATION_CONTEXT.of(descriptor);
    Matcher number = INVOCATION.matcher(Reflective.get(descriptor, "getUniqueId").toString());
    if (first == null || !number.find()) {
      return descriptor;
    }
    Object second =
        arguments.rowLike(
            valuesOf(first),
            Integer.parseInt(number.group(1)) - 1,
            parentContext,
            () -> invocationsOf(parentContext),
            JupiterArguments::valuesOf);
    if (second == null) {
      return descriptor;
    }
    Object copy = ObjectFields.shallowCopy(descriptor);
    LibraryField.INVOCATION_CONTEXT.set(copy, second);
    return copy;
  }

  private static Object @Nullable [] valuesOf(Object invocation) {
    return LibraryField.CONSUMED_ARGUMENTS.of(invocation) instanceof Object[] values
        ? values
        : JupiterIds.argumentsOf(invocation);
  }

  private static List<?> invocationsOf(Object parentContext) throws ClassNotFoundException {
    Object context = Reflective.get(parentContext, "getExtensionContext");
    Object registry = Reflective.get(parentContext, "getExtensionRegistry");
    for (Object provider :
        (List<?>)
            Reflective.get(registry, "getExtensions", Reflective.type(parentContext, PROVIDER))) {
      if (provider.getClass().getSimpleName().equals("ParameterizedTestExtension")) {
        try (Stream<?> all =
            (Stream<?>)
                Reflective.get(provider, "provideTestTemplateInvocationContexts", context)) {
          return all.toList();
        }
      }
    }
    return List.of();
  }
}
