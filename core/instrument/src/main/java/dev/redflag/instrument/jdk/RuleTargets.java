package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.MethodPattern;
import dev.redflag.happensbefore.Point;
import dev.redflag.happensbefore.Row;
import dev.redflag.runtime.jdk.sync.Action;
import dev.redflag.runtime.jdk.sync.Verb;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Spelling;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the classes, methods and points that rules name but a class file does not have. */
@NullMarked
public final class RuleTargets {
  /**
   * Something that a rule names in vain.
   *
   * @param method null if the whole class is missing
   * @param cause a clause that says what is missing
   */
  public record Missing(Row row, @Nullable MethodPattern method, String cause) {
    /** Returns the name under which {@code jdk.versions} lists it. */
    public String target() {
      if (method == null) {
        return row.className();
      }
      return row.className() + "." + method + (row.point() == null ? "" : " " + name(row.point()));
    }

    /** Returns the rule's file and line, and the cause. */
    public String sentence() {
      return row.place() + ": " + cause + ".";
    }
  }

  private RuleTargets() {}

  /**
   * Checks the rules of one class.
   *
   * @param classFile null if the class does not exist
   */
  public static List<Missing> missing(List<Row> rows, byte @Nullable [] classFile) {
    return missing(rows, classFile, true);
  }

  /**
   * Checks the rules of one class.
   *
   * @param classFile null if the class does not exist
   * @param suggests whether to search for a method that a misspelt rule may have meant
   */
  public static List<Missing> missing(
      List<Row> rows, byte @Nullable [] classFile, boolean suggests) {
    if (classFile == null) {
      Row first = rows.get(0);
      return List.of(new Missing(first, null, "there is no class " + first.className()));
    }
    ClassNode node = new Declarations(rows);
    new ClassReader(classFile).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    List<Missing> missing = new ArrayList<>();
    for (Row row : rows) {
      for (MethodPattern method : row.methods()) {
        String cause = row.has(Verb.CALLBACK) ? null : cause(row, method, node.methods, suggests);
        if (cause != null) {
          missing.add(new Missing(row, method, cause));
        }
      }
    }
    return List.copyOf(missing);
  }

  /** Reads the code only of those methods in which a rule names a point. */
  private static final class Declarations extends ClassNode {
    private final Set<String> withPoints = new HashSet<>();
    private boolean readsAll;

    Declarations(List<Row> rows) {
      super(Opcodes.ASM9);
      for (Row row : rows) {
        if (row.point() != null) {
          for (MethodPattern method : row.methods()) {
            withPoints.add(method.name());
            readsAll |= method.isRest();
          }
        }
      }
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      MethodVisitor method = super.visitMethod(access, name, descriptor, signature, exceptions);
      return readsAll || withPoints.contains(name) ? method : null;
    }
  }

  private static @Nullable String cause(
      Row row, MethodPattern pattern, List<MethodNode> methods, boolean suggests) {
    if (pattern.isRest() && row.point() == null) {
      return null;
    }
    int argument = highestArgument(row);
    if (argument > 0 && !pattern.isExact() && isAlwaysShorter(pattern, argument, methods)) {
      return "no overload of "
          + row.className()
          + "."
          + Excerpt.of(pattern.name())
          + " has an arg"
          + argument;
    }
    boolean declared = false;
    boolean hasBody = false;
    for (MethodNode method : methods) {
      if (isNamed(pattern, method)) {
        declared = true;
        hasBody |= (method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0;
        if (hasBody && (row.point() == null || contains(method, row.point()))) {
          return null;
        }
      }
    }
    String shown = Excerpt.of(pattern.toString());
    if (!declared) {
      return row.className() + " has no method " + shown + (suggests ? hint(pattern, methods) : "");
    }
    return row.className()
        + "."
        + shown
        + (hasBody
            ? " contains no '" + Excerpt.of(name(row.point())) + "'"
            : " is abstract or native; write the rule for a method that has a body");
  }

  private static int highestArgument(Row row) {
    int highest = 0;
    for (Action action : row.actions()) {
      for (String object : action.objects()) {
        highest = Math.max(highest, MethodPattern.argumentOf(object));
      }
    }
    return highest;
  }

  /** Returns true if the method exists, but never with that many parameters. */
  private static boolean isAlwaysShorter(
      MethodPattern pattern, int count, List<MethodNode> methods) {
    int most = -1;
    for (MethodNode method : methods) {
      if (isNamed(pattern, method)) {
        most = Math.max(most, Type.getArgumentCount(method.desc));
      }
    }
    return most >= 0 && most < count;
  }

  private static boolean isNamed(MethodPattern pattern, MethodNode method) {
    return pattern.isRest()
        || (pattern.name().equals(method.name)
            && (!pattern.isExact()
                || pattern.parameters().equals(MethodPattern.parametersOf(method.desc))));
  }

  /** Suggests an overload of the same name or, failing that, a method with a similar name. */
  private static String hint(MethodPattern pattern, List<MethodNode> methods) {
    List<String> names = new ArrayList<>();
    for (MethodNode method : methods) {
      names.add(method.name);
    }
    String name = Spelling.closest(pattern.name(), names);
    if (name == null) {
      return "";
    }
    String parameters = MethodPattern.parametersOf(methods.get(names.indexOf(name)).desc);
    return " (did you mean '" + name + "(" + parameters + ")'?)";
  }

  private static String name(Point point) {
    return point.kind().name().toLowerCase(Locale.ROOT) + " " + point.name();
  }

  private static boolean contains(MethodNode method, Point point) {
    int parenthesis = point.name().indexOf('(');
    String qualified = parenthesis < 0 ? point.name() : point.name().substring(0, parenthesis);
    String member = qualified.substring(qualified.lastIndexOf('.') + 1);
    boolean ofField = point.kind() == Point.Kind.GET || point.kind() == Point.Kind.PUT;
    for (AbstractInsnNode instruction : method.instructions) {
      if (ofField && instruction instanceof FieldInsnNode field && field.name.equals(member)) {
        boolean reads =
            field.getOpcode() == Opcodes.GETFIELD || field.getOpcode() == Opcodes.GETSTATIC;
        if (reads == (point.kind() == Point.Kind.GET)) {
          return true;
        }
      } else if (!ofField
          && instruction instanceof MethodInsnNode call
          && (member.equals("*") || member.equals(call.name))) {
        return true;
      }
    }
    return false;
  }
}
