package dev.redflag.maven;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.eclipse.aether.SessionData;

/**
 * Runs all goals of a build in one class loader. Maven loads the plugin again for a module with
 * build extensions, and that copy could not share the build's {@link Reactor}.
 */
final class FirstRealm {
  private static final String KEY = "dev.redflag.maven.realm";

  private FirstRealm() {}

  /** Runs a goal in the class loader of the build's first goal, unless that is its own. */
  static boolean tryDelegate(RedflagMojo mojo) throws MojoFailureException {
    SessionData data = mojo.session.getRepositorySession().getData();
    ClassLoader own = mojo.getClass().getClassLoader();
    data.set(KEY, null, own);
    if (!(data.get(KEY) instanceof ClassLoader first) || first.equals(own)) {
      return false;
    }
    try {
      AbstractMojo twin =
          first
              .loadClass(mojo.getClass().getName())
              .asSubclass(AbstractMojo.class)
              .getConstructor()
              .newInstance();
      // The parameters have types of the JDK and of Maven, which both class loaders share.
      Class<?> to = twin.getClass();
      for (Class<?> from = mojo.getClass();
          from != AbstractMojo.class;
          from = from.getSuperclass()) {
        for (Field field : from.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers())) {
            Field target = to.getDeclaredField(field.getName());
            field.setAccessible(true);
            target.setAccessible(true);
            target.set(twin, field.get(mojo));
          }
        }
        to = to.getSuperclass();
      }
      twin.setLog(mojo.getLog());
      twin.execute();
      return true;
    } catch (ReflectiveOperationException | MojoExecutionException e) {
      throw new MojoFailureException(
          "Redflag: use the same version of the plugin in all modules.", e);
    }
  }
}
