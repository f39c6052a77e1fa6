package dev.redflag.agent.mode.explore.story;

import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.instrument.mode.explore.ExploreWeaver.Role;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which classes are the project's, whose code the search and the story concentrate on. */
public final class ProjectCode {
  private static final Set<String> CLASSES = Collections.synchronizedSet(new HashSet<>());

  private final List<BuildLayout.Output> outputs;
  private final Map<String, Role> byLocation = Collections.synchronizedMap(new HashMap<>());
  private volatile String subjectClass = "";
  private volatile Role subjectRole = Role.PROJECT;

  public ProjectCode(BuildLayout layout) {
    this.outputs = layout.outputs();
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

  /** Returns the role of a class that has scheduling points. */
  public Role roleOf(String className, @Nullable ProtectionDomain domain) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    if (domain == null || source == null || source.getLocation() == null) {
      return Role.LIBRARY; // The class is generated.
    }
    String location = source.getLocation().toString();
    Role role = byLocation.get(location);
    boolean ofSubject = className.equals(subjectClass) || className.startsWith(subjectClass + '$');
    if (role == null || (role == Role.LIBRARY && ofSubject)) {
      role = classify(domain, location);
      role = (role == Role.LIBRARY && ofSubject) ? subjectRole : role;
      byLocation.put(location, role);
    }
    if (role == Role.LIBRARY) {
      return role;
    }
    CLASSES.add(className);
    return ofSubject ? subjectRole : role;
  }

  private Role classify(ProtectionDomain domain, String location) {
    CodeLocation code = CodeLocation.among(domain, outputs);
    if (!code.isProject()) {
      return Role.LIBRARY;
    }
    return (code.test() || location.matches(".*-tests?\\.jar")) ? Role.TEST : Role.PROJECT;
  }
}
