package dev.redflag.instrument.config;

import org.jspecify.annotations.NullMarked;

/**
 * Decides which JDK classes are instrumented like application classes: the libraries that are
 * checked by default, and the classes that an include pattern names.
 *
 * <p>The JVM asks about each JDK class while it loads that class. This code therefore uses only
 * classes that are loaded before the transformer is registered.
 */
@NullMarked
public final class JdkScope {
  /** Why a class is instrumented. */
  public enum Choice {
    NONE,
    DEFAULT,
    NAMED
  }

  /** A wildcard such as {@code *} or {@code com.*} does not select JDK classes. */
  private static final String[] JDK_ROOTS = {
    "java.", "javax.", "jdk.", "sun.", "com.sun.", "org.w3c.", "org.xml.", "org.ietf."
  };

  private static final NamePattern SWING_MODELS =
      NamePattern.of(
          "javax.swing.Abstract*Model*:javax.swing.Default*Model*:javax.swing.Spinner*Model*"
              + ":javax.swing.RowSorter*:javax.swing.DefaultRowSorter*:javax.swing.ButtonGroup"
              + ":javax.swing.event.EventListenerList:javax.swing.table.*Model*"
              + ":javax.swing.table.TableRowSorter*:javax.swing.tree.Default*Model*"
              + ":javax.swing.tree.DefaultMutableTreeNode*");

  private static final NamePattern GEOMETRY =
      NamePattern.of(
          "java.awt.geom.*:java.awt.Point:java.awt.Rectangle:java.awt.Dimension:java.awt.Insets"
              + ":java.awt.Polygon*");

  private static final NamePattern SQL_VALUES =
      NamePattern.of("java.sql.Timestamp:java.sql.Date:java.sql.Time");

  /** The packages of {@code java.base} on which the JVM, the hooks or the transformer run. */
  private static final NamePattern FOUNDATION =
      NamePattern.of(
          "java.lang.*:java.nio.*:java.util.concurrent.*:java.util.function.*:java.util.regex.*"
              + ":java.util.stream.*:jdk.*:sun.*");

  private final NamePattern named;
  private final NamePattern excludes;
  private final boolean checksDefaults;

  /** Creates the JDK's scope from the patterns of the application's scope. */
  public JdkScope(Scope scope) {
    this.named = scope.includes().startingWith(JDK_ROOTS);
    this.excludes = scope.excludes();
    this.checksDefaults = !scope.includes().matchesOnly("none");
    choose("", ""); // loads the classes that a choice needs
  }

  /** Returns true if a class is one of the Swing models that are checked by default. */
  public static boolean isSwingModel(String className) {
    return SWING_MODELS.matches(className);
  }

  /** Returns true if a class is checked by default, provided that it is in this module. */
  public static boolean isDefault(String module, String className) {
    return switch (module) {
      case "java.xml" -> true;
      case "java.desktop" -> GEOMETRY.matches(className) || SWING_MODELS.matches(className);
      case "java.sql" -> SQL_VALUES.matches(className);
      default -> false;
    };
  }

  /** Returns true if Redflag itself runs on a class, so that hooks in it would call themselves. */
  public static boolean isFoundation(String module, String className) {
    boolean inJavaUtil =
        className.startsWith("java.util.") && className.lastIndexOf('.') == "java.util".length();
    return module.equals("java.instrument")
        || (module.equals("java.base") && (inJavaUtil || FOUNDATION.matches(className)));
  }

  /** Returns true if an include pattern can name a JDK class. */
  public boolean namesClasses() {
    return !named.isEmpty();
  }

  /** Decides whether a JDK class is instrumented. An exclude pattern can name a whole module. */
  public Choice choose(String module, String className) {
    if (named.selects(className)) {
      return Choice.NAMED;
    }
    return (checksDefaults && isDefault(module, className) && !excludes.selectsExactly(module))
        ? Choice.DEFAULT
        : Choice.NONE;
  }
}
