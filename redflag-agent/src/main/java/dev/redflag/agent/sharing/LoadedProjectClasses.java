package dev.redflag.agent.sharing;

import dev.redflag.agent.context.ClassRoot;
import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.transform.ProjectPass;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.sharing.ClassSummary;
import dev.redflag.instrument.sharing.SharedByDesign;
import dev.redflag.instrument.sharing.SharingWeaver;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.ClassUse;
import java.io.File;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;

/** Notes the project's classes as they load, and prepares them to record their sharing. */
public final class LoadedProjectClasses implements ProjectPass {
  private final List<BuildLayout.Output> outputs;
  private final Scope scope;
  private final NamePattern threadSafe;

  /** Guarded by this object, like the other collections. */
  private final Map<String, ClassSummary> classes = new HashMap<>();

  private final Map<ProtectionDomain, CodeLocation> locations = new WeakHashMap<>();
  private final Map<Path, SharedByDesign> designs = new HashMap<>();
  private final Set<Path> roots = new HashSet<>();
  private final Set<String> testedModules = new HashSet<>();

  /** Creates the record. This loads what {@link #apply} needs, which must not load classes. */
  public LoadedProjectClasses(BuildLayout layout, Scope scope, NamePattern threadSafe) {
    this.threadSafe = threadSafe;
    this.outputs = layout.outputs();
    this.scope = scope;
    CodeLocation.among(LoadedProjectClasses.class.getProtectionDomain(), outputs);
  }

  @Override
  public byte @Nullable [] apply(
      ClassLoader loader,
      String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] original,
      byte @Nullable [] woven) {
    String className = name.replace('/', '.');
    Path root = rootOf(domain);
    ClassRecord record = root == null ? null : ClassRecords.classRecord(className, loader);
    if (root == null
        || record == null
        || !isChecked(className)
        || (record.use == null && isGenerated(root, name))) {
      return woven;
    }
    ClassSummary summary = ClassSummary.of(original, designOf(root));
    boolean hasUserField =
        redefined == null
            ? summary.isForSeveralThreads()
            : ClassRecords.hasMember(redefined, ClassUse.USER_FIELD);
    byte[] result = woven;
    if (hasUserField || summary.isForSeveralThreads() || summary.usesOthers()) {
      try {
        result = SharingWeaver.weave(woven == null ? original : woven, summary, hasUserField);
      } catch (MethodTooLargeException | ClassTooLargeException e) {
        return woven;
      }
    }
    if (record.use == null) {
      record.fieldUses = new byte[record.fields.length];
      record.use = ClassUse.of(className);
      String parent = summary.superName();
      record.use.parent = parent.startsWith("java/") ? null : ClassUse.of(parent.replace('/', '.'));
    }
    record.use.hasUserField |= hasUserField;
    synchronized (this) {
      classes.put(className, summary);
    }
    return result;
  }

  synchronized SharedByDesign designOf(Path root) {
    SharedByDesign design = designs.get(root);
    if (design == null) {
      design = new SharedByDesign(new ClassRoot(root.toFile()), threadSafe);
      designs.put(root, design);
    }
    return design;
  }

  boolean isChecked(String className) {
    return scope.of(className) == Scope.Verdict.WHOLE;
  }

  /** A mock or a proxy has the protection domain of the class that it extends. */
  private static boolean isGenerated(Path root, String name) {
    File directory = root.toFile();
    return directory.isDirectory()
        ? !new File(directory, name + ".class").isFile()
        : (name.contains("$$") || name.contains("$MockitoMock$"));
  }

  /** Returns the directory or jar of a domain, if it holds code of the project other than tests. */
  private @Nullable Path rootOf(ProtectionDomain domain) {
    CodeLocation location;
    synchronized (this) {
      location = locations.get(domain);
    }
    boolean isNew = location == null;
    location = location == null ? CodeLocation.among(domain, outputs) : location;
    Path path = location.path();
    boolean test = location.test() || String.valueOf(path).endsWith("-tests.jar");
    Path root = (location.isProject() && !test) ? path : null;
    if (isNew) {
      note(domain, location, root);
    }
    return root;
  }

  private synchronized void note(
      ProtectionDomain domain, CodeLocation location, @Nullable Path root) {
    locations.put(domain, location);
    if (root != null) {
      roots.add(root);
    } else if (location.test() && location.module() != null) {
      testedModules.add(location.module());
    }
  }

  synchronized Map<String, ClassSummary> classes() {
    return new HashMap<>(classes);
  }

  /**
   * Returns the directories and jars from which classes were loaded, and the tested modules' own.
   */
  synchronized Set<Path> roots() {
    Set<Path> all = new HashSet<>(roots);
    for (BuildLayout.Output output : outputs) {
      if (!output.test()
          && testedModules.contains(output.module())
          && output.path().toFile().isDirectory()) {
        all.add(output.path());
      }
    }
    return all;
  }
}
