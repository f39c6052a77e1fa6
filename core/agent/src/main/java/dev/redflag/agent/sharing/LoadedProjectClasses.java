package dev.redflag.agent.sharing;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.context.ClassRoles.ClassRole;
import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.instrument.sharing.ClassSummary;
import dev.redflag.instrument.sharing.SharingWeaver;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.ClassUse;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notes the project's classes as they load, and prepares them to record their sharing. */
public final class LoadedProjectClasses implements Feature {
  private final List<BuildLayout.Output> outputs;
  private final ClassRoles roles;
  private final Scope scope;
  private final NamePattern threadSafe;

  /** Guarded by this object, like the other collections. */
  private final Map<String, ClassSummary> classes = new HashMap<>();

  private final Map<Path, SharedByDesign> designs = new HashMap<>();
  private final Set<Path> roots = new HashSet<>();
  private final Set<String> testedModules = new HashSet<>();

  public LoadedProjectClasses(
      BuildLayout layout, ClassRoles roles, Scope scope, NamePattern threadSafe) {
    this.threadSafe = threadSafe;
    this.outputs = layout.outputs();
    this.scope = scope;
    this.roles = roles;
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    String className = definition.className();
    Class<?> redefined = definition.redefined();
    CodeLocation declared = roles.locationOf(definition.domain());
    boolean isFromBytes = declared.path() == null && isChecked(className);
    Path root = rootOf(isFromBytes ? roles.locationOf(className, definition.domain()) : declared);
    ClassRecord record =
        root == null ? null : ClassRecords.classRecord(className, definition.loader());
    if (root == null
        || record == null
        || !isChecked(className)
        || (record.use == null && isGenerated(root, received.reader.getClassName()))) {
      return;
    }
    ClassSummary summary = ClassSummary.of(received.reader, designOf(root));
    boolean hasUserField =
        redefined == null
            ? summary.isForSeveralThreads()
            : ClassRecords.hasMember(redefined, ClassUse.USER_FIELD);

    if (hasUserField || summary.isForSeveralThreads() || summary.usesOthers()) {
      if (!new SharingWeaver(summary, hasUserField).tryWeave(received)) {
        return;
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
  }

  @Override
  public synchronized void reportFailure(String className, Throwable error) {
    classes.remove(className);
  }

  synchronized SharedByDesign designOf(Path root) {
    SharedByDesign design = designs.get(root);
    if (design == null) {
      design = new SharedByDesign(new ClassFiles.OfRoot(root.toFile()), threadSafe);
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
        : (name.contains("$$") || GeneratedNames.isGenerated(name.replace('/', '.')));
  }

  /** Returns the directory or jar of a domain, if it holds code of the project other than tests. */
  private @Nullable Path rootOf(CodeLocation location) {
    if (!location.isProject()) {
      return null;
    }
    Path root = ClassRoles.of(location) == ClassRole.MAIN ? location.path() : null;
    synchronized (this) {
      if (root != null) {
        roots.add(root);
      } else if (location.test() && location.module() != null) {
        testedModules.add(location.module());
      }
    }
    return root;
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
