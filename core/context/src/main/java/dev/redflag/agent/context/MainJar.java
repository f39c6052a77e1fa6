package dev.redflag.agent.context;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.finding.Frames;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The jar that holds the main class. It belongs to the project, unless it is a test runner's. */
@NullMarked
public final class MainJar {
  private MainJar() {}

  static @Nullable Path find() {
    String command = System.getProperty("sun.java.command", "");
    String classPath = System.getProperty("java.class.path", "");
    if (classPath.endsWith(".jar") && command.startsWith(classPath)) {
      return CodeLocation.canonical(new File(classPath));
    }
    String main = command.split(" ", 2)[0];
    String mainClass = main.substring(main.indexOf('/') + 1); // after the name of its module
    URL file =
        Frames.isTool(mainClass)
            ? null
            : ClassLoader.getSystemResource(mainClass.replace('.', '/') + ".class");
    return file == null ? null : CodeLocation.ofResource(file, List.of()).path();
  }

  /** Returns a layout in which that jar is an output of the build. */
  public static BuildLayout addTo(BuildLayout layout) {
    List<BuildLayout.Output> outputs = new ArrayList<>(layout.outputs());
    Path jar = find();
    if (jar != null) {
      outputs.add(new BuildLayout.Output(jar, null, false));
    }
    return new BuildLayout(outputs, layout.shared());
  }
}
