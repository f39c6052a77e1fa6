package dev.redflag.agent.transform;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Dependencies;
import dev.redflag.instrument.jdk.JdkWeaver;
import dev.redflag.instrument.jdk.OwnRules;
import dev.redflag.instrument.link.RelocatableClass;
import dev.redflag.instrument.reflect.HiddenClassWeaver;
import dev.redflag.instrument.reflect.MemberFilterWeaver;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.function.Consumer;

/**
 * Gives each class that the JVM loads to its weaver. Never throws: a class that cannot be woven is
 * loaded as it is, and entered into the coverage.
 *
 * <p>While it works, the runtime's hooks are off for the thread: what our own work locks and reads
 * orders nothing in the program.
 */
public final class HookTransformer implements ClassFileTransformer {

  private final Instrumenter instrumenter;

  /** For classes with rules, whose calls of their own methods may synchronize. */
  private final Instrumenter unpruned;

  private final JdkWeaver jdkWeaver;
  private final JdkEntryFields entryFields;
  private final JdkLibraries libraries;
  private final OwnRules ownRules;
  private final JarRules jarRules;
  private final Coverage coverage;
  private final ClassDump dump;
  private final ClassCache cache;
  private final Dependencies dependencies;
  private final Pipeline pipeline;
  private final boolean checksLateFinals = Detectors.installed().has(Capability.LATE_FINALS);

  /**
   * @param instrumenter weaves the classes outside the JDK
   * @param jdkWeaver weaves the JDK's
   * @param libraries weaves the JDK classes whose accesses are checked; null if there are none
   * @param ownRules weaves the rules for classes outside the JDK
   * @param warnings is given a sentence where the rules of a jar cannot be read, or a class not
   *     dumped
   * @param coverage is told of what could not be woven
   * @param dump folder into which woven classes are written, or null
   * @param cache the cache for JDK classes, or null
   * @param dependencies recognizes the classes of dependencies
   * @param pipeline the features that add their own hooks
   */
  public HookTransformer(
      Instrumenter instrumenter,
      JdkWeaver jdkWeaver,
      JdkLibraries libraries,
      OwnRules ownRules,
      Consumer<String> warnings,
      Coverage coverage,
      Path dump,
      ClassCache cache,
      Dependencies dependencies,
      Pipeline pipeline) {
    this.pipeline = pipeline;
    this.dependencies = dependencies;
    this.cache = cache;
    this.instrumenter = instrumenter;
    this.unpruned = instrumenter.withoutPruning();
    this.jdkWeaver = jdkWeaver;
    this.entryFields = new JdkEntryFields(jdkWeaver);
    this.libraries = libraries;
    this.ownRules = ownRules;
    this.jarRules = new JarRules(ownRules, warnings);
    this.coverage = coverage;
    this.dump = new ClassDump(dump, warnings);
  }

  /**
   * Goes the way of a class into which nothing is woven, before the JVM calls. A JDK class that
   * this way needs, and that came by it while it is being loaded itself, could not be resolved, and
   * the JVM would remember that failure for the program too.
   */
  public void warmUp() {
    transform(Object.class.getModule(), null, "java/lang/Object", Object.class, null, new byte[0]);
  }

  @Override
  public byte[] transform(
      Module module,
      ClassLoader loader,
      String given,
      Class<?> redefined,
      ProtectionDomain domain,
      byte[] bytes) {
    String name = CodeOrigin.nameOf(given, loader, bytes);
    if (name == null || loader instanceof AgentLoader) {
      return null;
    }
    boolean jdk = CodeOrigin.isJdk(name, module, loader);
    boolean library = jdk && libraries != null && libraries.concerns(module, name);
    if (jdk && !library && !concerns(jdkWeaver, name) && !waits(loader, module, bytes)) {
      return null;
    }
    boolean before = true;
    ThreadState t = null;
    try {
      t = Threads.current();
      before = t.enterRuntime();
      byte[] woven;
      if (library) {
        woven = libraries.weave(module, loader, name, redefined, bytes);
      } else {
        woven =
            jdk ? weaveJdk(name, redefined, bytes) : weave(loader, name, redefined, domain, bytes);
      }
      if (woven != null) {
        dump.write(name, woven);
      }
      return woven;
    } catch (Throwable error) {
      failed(name, error);
      return null;
    } finally {
      if (t != null) {
        t.inRuntime = before;
      }
    }
  }

  /** Whether a class of the JDK waits on monitors; ours are in no module. */
  private boolean waits(ClassLoader loader, Module module, byte[] bytes) {
    return (loader != null || module.isNamed()) && jdkWeaver.waits(bytes);
  }

  private byte[] weave(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    jarRules.of(domain);
    boolean hasRules = ownRules.concerns(name, bytes);
    Instrumenter chosen = hasRules ? unpruned : instrumenter;
    if (OtherAgents.own(loader)) {
      // The synchronization in its earlier classes is invisible, so a race would prove nothing.
      chosen = chosen.checkingNothing();
      HookLinks.link(loader);
    } else if (redefined != null) {
      HookLinks.link(loader);
    }
    boolean dependency = dependencies.contains(name.replace('/', '.'), domain, loader);
    NearbyClassFiles files = checksLateFinals ? new NearbyClassFiles(loader, domain) : null;
    byte[] woven =
        chosen.instrument(
            loader,
            name,
            redefined,
            redefined == null,
            dependency,
            files,
            bytes,
            pipeline.featuresOf(
                new Feature.Definition(loader, name.replace('/', '.'), redefined, domain, bytes)));
    byte[] ruled = hasRules ? ownRules.weave(name, bytes, woven == null ? bytes : woven) : null;
    return ruled == null ? woven : ruled;
  }

  /** Whether something is woven into a class of the JDK. */
  static boolean concerns(JdkWeaver jdkWeaver, String name) {
    return jdkWeaver.concerns(name)
        || MemberFilterWeaver.concerns(name)
        || HiddenClassWeaver.concerns(name);
  }

  private byte[] weaveJdk(String name, Class<?> redefined, byte[] bytes) {
    boolean entryField = entryFields.appliesTo(name, redefined);
    if (cache == null) {
      return weaveRelocatable(name, bytes, entryField).link(null);
    }
    String key = cache.key(name, bytes, entryField ? "jdk with entry field" : "jdk");
    String className = name.replace('/', '.');
    RelocatableClass woven = cache.findJdk(key, className);
    if (woven == null) {
      woven = weaveRelocatable(name, bytes, entryField);
      cache.storeJdk(key, className, woven);
    }
    return woven.link(null);
  }

  private RelocatableClass weaveRelocatable(String name, byte[] bytes, boolean entryField) {
    if (HiddenClassWeaver.concerns(name)) {
      return RelocatableClass.withoutPlaceholders(HiddenClassWeaver.weave(name, bytes));
    }
    return MemberFilterWeaver.concerns(name)
        ? RelocatableClass.withoutPlaceholders(MemberFilterWeaver.weave(bytes))
        : jdkWeaver.weaveRelocatable(name, bytes, entryField);
  }

  private void failed(String name, Throwable error) {
    try {
      coverage.failed(name.replace('/', '.'), "instrumentation failed with " + error);
    } catch (Throwable again) {
      // Out of memory or stack: the class is loaded as it is, and no more can be done.
    }
  }
}
