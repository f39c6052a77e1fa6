package dev.redflag.twins.roots;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.Site;
import dev.redflag.twins.shared.CodeRoles;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The sites whose races the {@link DecisionTable} may drop or doubt: those of test code, of
 * setters, start-up code and guarded methods, and of the methods that these call in their own
 * class. Naming a site changes no ruling. It only keeps that site's accesses from hiding others.
 * Callers have the hooks off.
 */
public final class SettingSites implements ExcusedSites.Rules {
  private final CodeRoles roles;

  /** The names of such methods, by their class of main code. */
  private final Map<String, Set<String>> methods = new ConcurrentHashMap<>();

  public SettingSites(CodeRoles roles) {
    this.roles = roles;
  }

  /** Examines a class of main code, before its sites are registered. */
  public void add(ClassNode type, ClassLoader loader) {
    MethodPurposes purposes =
        new MethodPurposes(new ClassFiles.OfLoader(loader), roles.readerOf(loader).facts);
    Set<String> names = new HashSet<>();
    Deque<MethodNode> left = new ArrayDeque<>();
    for (MethodNode method : type.methods) {
      if (!method.name.startsWith("<") && mayBeExcused(purposes.of(type, method))) {
        names.add(method.name);
        left.add(method);
      }
    }
    while (!left.isEmpty()) {
      for (AbstractInsnNode insn : left.remove().instructions) {
        if (insn instanceof MethodInsnNode call
            && call.owner.equals(type.name)
            && !call.name.equals("<init>")
            && !names.contains(call.name)) {
          names.add(call.name);
          for (MethodNode callee : type.methods) {
            if (callee.name.equals(call.name)) {
              left.add(callee);
            }
          }
        }
      }
    }
    methods.put(type.name.replace('/', '.'), names);
  }

  private static boolean mayBeExcused(MethodRole role) {
    return role.purpose() != MethodRole.Purpose.OPERATION || role.guard() != MethodRole.Guard.NONE;
  }

  @Override
  public int[] tagsOf(Site site) {
    boolean isOwnField = site.className().equals(site.fieldOwner());
    boolean isExcused =
        roles.isTest(site.className())
            ? !isOwnField
            : methods.getOrDefault(site.className(), Set.of()).contains(site.method());
    return isExcused ? new int[] {ExcusedSites.ALWAYS} : new int[0];
  }
}
