package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.MethodPattern;
import dev.redflag.happensbefore.Row;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.RuleSyntaxException;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.config.StateMethods;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Weaves rules into classes outside the JDK: those of a file that the user gives, those that a jar
 * ships, and those that annotations of {@code redflag-api} state. Safe for use by several threads.
 */
public final class OwnRules {
  private static final String RELEASES = "Ldev/redflag/api/Releases;";
  private static final String ACQUIRES = "Ldev/redflag/api/Acquires;";

  /** What the constant pool of a class with such annotations has in it. */
  private static final String MARK = "Ldev/redflag/api/";

  private final Map<String, List<Row>> rows = new HashMap<>();
  private final Set<String> seen = new HashSet<>();
  private final Consumer<String> warnings;

  /**
   * @param warnings is given a sentence for each row that fits no method
   */
  public OwnRules(Consumer<String> warnings) {
    this.warnings = warnings;
    add(RuleSet.ofApi());
    add(RuleSet.ofLibraries());
  }

  /** Adds rules; they hold for classes that are woven from now on. */
  public synchronized void add(RuleSet rules) {
    for (Map.Entry<String, List<Row>> e : rules.byClass().entrySet()) {
      rows.computeIfAbsent(e.getKey().replace('.', '/'), name -> new ArrayList<>())
          .addAll(e.getValue());
    }
  }

  private synchronized List<Row> rowsOf(String internalName) {
    List<Row> own = rows.get(internalName);
    int netty = own == null ? internalName.lastIndexOf("/netty/channel/") : -1;
    if (netty >= 0) {
      return shaded(rows.get("io" + internalName.substring(netty)), internalName);
    }
    return own == null ? List.of() : List.copyOf(own);
  }

  /** Returns the rows of a class for a copy of it in another package. */
  private static List<Row> shaded(List<Row> original, String internalName) {
    List<Row> moved = new ArrayList<>();
    for (Row row : original == null ? List.<Row>of() : original) {
      moved.add(row.forClass(internalName.replace('/', '.')));
    }
    return moved;
  }

  /** Whether methods of a class may order threads by a rule of the user, of a jar, or their own. */
  public boolean concerns(String internalName, byte[] bytes) {
    return !rowsOf(internalName).isEmpty() || isMarked(bytes);
  }

  /**
   * Weaves a class for which {@link #concerns} is true. Rules have other numbers in each JVM, so
   * their hooks are added to what the class cache keeps.
   *
   * @param bytes the class file as it was received, which alone decides what rules apply
   * @param woven the class file with all other hooks
   * @return the woven class file; null where there is no rule for it
   */
  public byte[] weave(String internalName, byte[] bytes, byte[] woven) {
    List<Row> found = rowsOf(internalName);
    List<Row> all = new ArrayList<>(found);
    if (!found.isEmpty()) {
      markSeen(internalName);
      for (RuleTargets.Missing missing : RuleTargets.missing(found, bytes)) {
        warnings.accept(missing.sentence());
      }
    }
    String annotations = isMarked(bytes) ? annotationsAsRules(bytes) : "";
    if (!annotations.isEmpty()) {
      all.addAll(stated(internalName.replace('/', '.'), annotations));
    }
    if (all.isEmpty()) {
      return null;
    }
    ClassRules rules = new ClassRules();
    for (Row row : all) {
      rules.add(row);
    }
    ClassReader reader = new ClassReader(woven);
    WovenClassWriter writer = new WovenClassWriter(reader);
    RuleClassVisitor visitor = new RuleClassVisitor(writer, rules, internalName, StateMethods.NONE);
    reader.accept(visitor, 0);
    return visitor.isWoven() ? writer.toByteArray() : null;
  }

  /** The rows that the annotations of a class state; none where one of them cannot be read. */
  private List<Row> stated(String className, String text) {
    try {
      return RuleSet.empty().addOwn(className, "class " + className + "\n" + text).rows();
    } catch (RuleSyntaxException e) {
      warnings.accept("The annotations of " + className + " are left out: " + e.getMessage());
      return List.of();
    }
  }

  private synchronized void markSeen(String internalName) {
    seen.add(internalName);
  }

  /** Returns true if a class that has rules was loaded at some time. */
  public synchronized boolean hasSeen(String internalName) {
    return seen.contains(internalName);
  }

  private static boolean isMarked(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1).contains(MARK); // a JIT intrinsic
  }

  /** Returns the text of the rows that the annotations on the methods of a class state. */
  private static String annotationsAsRules(byte[] bytes) {
    StringBuilder rules = new StringBuilder();
    for (MethodNode method :
        new RecordedMethod.Reader(bytes).decode(null, ClassReader.SKIP_CODE).methods) {
      StringJoiner actions = new StringJoiner("; ");
      for (AnnotationNode mark : RecordedMethod.annotationsOf(method)) {
        if (mark.desc.equals(RELEASES) || mark.desc.equals(ACQUIRES)) {
          Object object = mark.values == null ? "this" : mark.values.get(1);
          actions.add((mark.desc.equals(RELEASES) ? "release " : "acquire ") + object);
        }
      }
      if (actions.length() > 0) {
        String parameters = MethodPattern.parametersOf(method.desc);
        rules.append("  " + method.name + "(" + parameters + ") : " + actions + "\n");
      }
    }
    return rules.toString();
  }
}
