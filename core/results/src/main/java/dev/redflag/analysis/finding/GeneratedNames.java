package dev.redflag.analysis.finding;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the subclasses, proxies, invokers and members that frameworks generate for a class,
 * and maps their names to the class that the user wrote. All class names are binary names.
 */
@NullMarked
public final class GeneratedNames {
  /** What a generator puts between the user's class and a name or number of its own. */
  private static final List<String> INFIXES =
      List.of(
          "$$EnhancerBy",
          "$$FastClassBy",
          "$$KeyFactoryBy",
          "$$SpringCGLIB$$",
          "__Accessor_",
          "__Instantiator_",
          "$HibernateProxy",
          "$HibernateBasicProxy",
          "$HibernateInstantiator",
          "$HibernateAccessOptimizer",
          "_$$_jvst",
          "_$$_javassist",
          "$ByteBuddy$",
          "$auxiliary$",
          "$MockitoMock$",
          "$SpockMock$",
          "$Proxy$_$$_Weld",
          "$$_Weld",
          "$$Owb",
          "$quarkusrestinvoker$",
          "$quarkusjackson",
          "$$QuarkusRestClient",
          "$$CDIWrapper",
          "_Subclass$",
          "_Bean$$",
          "_ProducerMethod_",
          "_ProducerField_",
          "_Observer_",
          "_ScheduledInvoker_");

  private static final List<String> SUFFIXES = List.of("_Subclass", "_ClientProxy");

  /** Micronaut names the helpers of {@code a.B} like {@code a.$B$Definition$Intercepted}. */
  private static final String MICRONAUT = "$Definition";

  /** The prefixes of the members that Hibernate, EclipseLink and Ebean add to an entity. */
  private static final List<String> ENTITY_MEMBERS =
      List.of("$$_hibernate_", "_persistence_", "_ebean_");

  private static final Pattern JDK_PROXY = Pattern.compile("(.*\\.)?\\$Proxy\\d+");
  private static final Pattern QUALIFIED_NAME = Pattern.compile("[\\p{L}\\p{N}_$.]+");

  private GeneratedNames() {}

  /** Returns true if a class has the name of a generated subclass, proxy or invoker. */
  public static boolean isGenerated(String className) {
    return !userClass(className).equals(className) || isJdkProxy(className);
  }

  /**
   * Returns the class for which a class was generated. Any other name is returned unchanged, and so
   * is that of a JDK proxy, which does not contain its interfaces.
   */
  public static String userClass(String className) {
    int simple = className.lastIndexOf('.') + 1;
    int end = className.length();
    for (String infix : INFIXES) {
      int at = className.indexOf(infix, simple + 1);
      end = (at >= 0 && at < end) ? at : end;
    }
    for (String suffix : SUFFIXES) {
      int at = end - suffix.length();
      end = (at > simple && className.startsWith(suffix, at)) ? at : end;
    }
    int definition = className.indexOf(MICRONAUT, simple + 2);
    if (definition >= 0 && className.startsWith("$", simple)) {
      return className.substring(0, simple).concat(className.substring(simple + 1, definition));
    }
    return className.substring(0, end);
  }

  /** Returns the name of the class or first interface for which a loaded class was generated. */
  public static String userClass(Class<?> type) {
    return (Proxy.isProxyClass(type) && type.getInterfaces().length > 0)
        ? type.getInterfaces()[0].getName()
        : userClass(type.getName());
  }

  /** Returns true if a field or method has the name of one that a framework adds to a class. */
  public static boolean isGeneratedMember(String name) {
    return isEntityMember(name)
        || name.startsWith("CGLIB$")
        || name.contains("$$superforward")
        || name.contains("$accessor$");
  }

  /** Returns true if a field or method has the name of one that is added to an entity. */
  public static boolean isEntityMember(String name) {
    return (name.startsWith("$") || name.startsWith("_"))
        && ENTITY_MEMBERS.stream().anyMatch(name::startsWith);
  }

  /** Returns true if a class has the name of a proxy that stands for an entity. */
  public static boolean isEntityProxy(String className) {
    return className.contains("$HibernateProxy");
  }

  /** Returns a text, such as a frame or a sentence, with the user's classes for generated ones. */
  public static String inText(String text) {
    return inText(text, GeneratedNames::userClass);
  }

  /** Returns a text in which a function has replaced the class at the start of each name. */
  public static String inText(String text, UnaryOperator<String> userClass) {
    return QUALIFIED_NAME
        .matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(inName(name.group(), userClass)));
  }

  private static String inName(String name, UnaryOperator<String> userClass) {
    for (int end = 1; end <= name.length(); end++) {
      if (end == name.length() || name.charAt(end) == '.') {
        String type = name.substring(0, end);
        String ofUser = userClass.apply(type);
        if (!ofUser.equals(type)) {
          return ofUser + name.substring(end);
        }
      }
    }
    return name;
  }

  /** Returns true if a class has the name of a proxy that the JDK generates. */
  public static boolean isJdkProxy(String className) {
    return className.contains("$Proxy") && JDK_PROXY.matcher(className).matches();
  }
}
