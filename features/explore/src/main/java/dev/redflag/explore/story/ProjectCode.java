package dev.redflag.explore.story;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.context.ClassRoles.ClassRole;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.explore.ReplayContext;
import dev.redflag.analysis.explore.TestPath;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.explore.instrument.ExploreWeaver.Role;
import dev.redflag.explore.runtime.hook.ConstantHashes;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides which classes are the project's, whose code the search and the story concentrate on. */
public final class ProjectCode {
  private static final Set<String> CLASSES = Collections.synchronizedSet(new HashSet<>());

  /** By the file name of a jar or a directory, the roles that locations of that name have. */
  private static final Map<String, Set<Role>> ROLES = new HashMap<>();

  private final ClassRoles roles;
  private final ReplayContext recorded;
  private final Map<String, Role> byLocation = Collections.synchronizedMap(new HashMap<>());
  private volatile String subjectClass = "";
  private volatile Role subjectRole = Role.PROJECT;

  /**
   * Creates the classification of a JVM.
   *
   * @param recorded the project's code in the run that is replayed
   */
  public ProjectCode(BuildLayout layout, ReplayContext recorded) {
    this.roles = new ClassRoles(layout);
    this.recorded = recorded;
  }

  /** Shares the set of the project's classes with the runtime, which must be initialized. */
  public static void publish() {
    ConstantHashes.setProjectClasses(CLASSES);
  }

  /** Returns what a replay of these tests, or of the program, must know. */
  public static ReplayContext contextOf(List<TestPath> tests) {
    return new ReplayContext(tests, namesOf(Role.PROJECT), namesOf(Role.TEST));
  }

  private static Set<String> namesOf(Role role) {
    synchronized (ROLES) {
      return ROLES.entrySet().stream()
          .filter(entry -> entry.getValue().equals(Set.of(role)))
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }
  }

  private static void note(String location, Role role) {
    synchronized (ROLES) {
      ROLES.putIfAbsent(nameOf(location), new HashSet<>());
      Objects.requireNonNull(ROLES.get(nameOf(location))).add(role);
    }
  }

  private static String nameOf(String location) {
    int end = location.length() - (location.endsWith("/") ? 1 : 0);
    return location.substring(location.lastIndexOf('/', end - 1) + 1);
  }

  /** Returns true if a stack frame lies in a project class that has been loaded. */
  static boolean containsFrame(String frame) {
    return CLASSES.contains(Frames.className(frame));
  }

  /** Names the program or the test. A jar that contains it belongs to the project. */
  public void setSubject(String name) {
    subjectRole = name.contains("#") ? Role.TEST : Role.PROJECT;
    subjectClass = name.replaceFirst("[$#].*", "");
  }

  /** Returns the role of a class outside the JDK. */
  public Role roleOf(String className, @Nullable ProtectionDomain domain) {
    ClassRole general = roles.of(className, domain);
    if (general == ClassRole.FRAMEWORK) {
      return Role.FRAMEWORK;
    }
    CodeSource source = domain == null ? null : domain.getCodeSource();
    if (domain == null || source == null || source.getLocation() == null) {
      return Role.LIBRARY; // The class is generated.
    }
    String location = source.getLocation().toString();
    Role role = byLocation.get(location);
    boolean ofSubject = className.equals(subjectClass) || className.startsWith(subjectClass + '$');
    if (role == null || (role == Role.LIBRARY && ofSubject)) {
      role = classify(general, location);
      role = (role == Role.LIBRARY && ofSubject) ? subjectRole : role;
      byLocation.put(location, role);
      if (role != Role.LIBRARY) {
        note(location, role);
      }
    }
    if (role == Role.LIBRARY) {
      return role;
    }
    CLASSES.add(className);
    return ofSubject ? subjectRole : role;
  }

  private Role classify(ClassRole general, String location) {
    if (recorded.testCode().contains(nameOf(location))) {
      return Role.TEST;
    } else if (recorded.projectCode().contains(nameOf(location))) {
      return Role.PROJECT;
    }
    if (general == ClassRole.DEPENDENCY) {
      return Role.LIBRARY;
    }
    return general == ClassRole.TEST ? Role.TEST : Role.PROJECT;
  }
}
