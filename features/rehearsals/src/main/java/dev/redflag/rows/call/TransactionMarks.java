package dev.redflag.rows.call;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the annotation {@code Transactional} of a method, from any package, in Spring's order: on
 * the method or one that it overrides, and then on its class or a supertype.
 */
final class TransactionMarks {
  private final List<Class<?>> hierarchy = new ArrayList<>();
  private final Map<Type, Type> typeArguments = new HashMap<>();

  private TransactionMarks(Class<?> type) {
    add(type);
  }

  /**
   * Returns the annotation that applies to a call on an instance of a class.
   *
   * @param signature the name and the descriptor of the method, which may be a bridge
   */
  static @Nullable Annotation of(Class<?> type, String signature) {
    TransactionMarks marks = new TransactionMarks(type);
    String name = signature.substring(0, signature.indexOf('('));
    List<Method> named =
        marks.hierarchy.stream()
            .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
            .filter(method -> method.getName().equals(name) && !method.isBridge())
            .toList();
    // A bridge has the descriptor of a method that the bridged one overrides.
    List<Class<?>> parameters =
        named.stream()
            .filter(
                method ->
                    signature.equals(name + org.objectweb.asm.Type.getMethodDescriptor(method)))
            .findFirst()
            .map(marks::parametersOf)
            .orElse(null);
    List<Method> methods =
        named.stream().filter(method -> marks.parametersOf(method).equals(parameters)).toList();
    Class<?> declaring =
        methods.stream()
            .filter(method -> !Modifier.isAbstract(method.getModifiers()))
            .findFirst()
            .<Class<?>>map(Method::getDeclaringClass)
            .orElse(type);
    return Stream.<List<? extends AnnotatedElement>>of(
            methods, new TransactionMarks(declaring).hierarchy)
        .flatMap(List::stream)
        .map(element -> on(element, new HashSet<>()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private void add(@Nullable Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] variables = erasureOf(type).getTypeParameters();
      for (int i = 0; i < variables.length; i++) {
        typeArguments.put(variables[i], erasureOf(generic.getActualTypeArguments()[i]));
      }
    }
    if (type != null && !hierarchy.contains(erasureOf(type))) {
      Class<?> raw = erasureOf(type);
      hierarchy.add(raw);
      Stream.of(raw.getGenericInterfaces()).forEach(this::add);
      add(raw.getGenericSuperclass());
    }
  }

  private List<Class<?>> parametersOf(Method method) {
    return Stream.of(method.getGenericParameterTypes()).<Class<?>>map(this::erasureOf).toList();
  }

  private Class<?> erasureOf(Type type) {
    if (type instanceof ParameterizedType generic) {
      return erasureOf(generic.getRawType());
    } else if (type instanceof TypeVariable<?> variable) {
      return erasureOf(typeArguments.getOrDefault(variable, variable.getBounds()[0]));
    } else if (type instanceof GenericArrayType array) {
      return erasureOf(array.getGenericComponentType()).arrayType();
    }
    return type instanceof Class<?> plain ? plain : Object.class;
  }

  /** Returns the annotation of an element, or that of one of its annotations. */
  private static @Nullable Annotation on(AnnotatedElement element, Set<Class<?>> seen) {
    List<Annotation> all = List.of(element.getDeclaredAnnotations());
    return Stream.concat(
            all.stream()
                .filter(one -> one.annotationType().getSimpleName().equals("Transactional")),
            all.stream()
                .map(Annotation::annotationType)
                .filter(seen::add)
                .map(type -> on(type, seen)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}
