package dev.redflag.deep.agent;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.context.ClassRoles;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/** Logs the directories and jars from which a JVM loads the project's classes. */
record CodeRoots(ClassRoles roles, TestLog log) implements ClassFileTransformer {
  /** Returns false for a class of the JDK or of the agent. */
  static boolean mayBeOfProject(String name, Module module, @Nullable ClassLoader loader) {
    return loader != null
        && !(loader instanceof AgentLoader)
        && !CodeOrigin.isJdk(name, module, loader);
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (name == null || !mayBeOfProject(name, module, loader)) {
      return null;
    }
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      String className = name.replace('/', '.');
      Path root = roles.locationOf(className, domain).path();
      ClassRoles.ClassRole role = root == null ? null : roles.of(className, domain);
      if (root != null && role == ClassRoles.ClassRole.MAIN) {
        log.addOnce(TestLog.Kind.CODE, "", root.toString());
      } else if (root != null && role == ClassRoles.ClassRole.TEST) {
        log.addOnce(TestLog.Kind.TEST_CODE, "", root.toString());
      }
      return null;
    } finally {
      t.inRuntime = outer;
    }
  }
}
