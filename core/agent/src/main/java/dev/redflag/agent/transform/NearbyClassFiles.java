package dev.redflag.agent.transform;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.CodeOrigin;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads class files from the jar or directory of a class, or from the class path. It never asks a
 * class loader of the program, because the JVM would not transform the classes that this loads.
 */
@NullMarked
record NearbyClassFiles(@Nullable ClassLoader loader, @Nullable ProtectionDomain domain)
    implements ClassFiles {
  private static final String APPLICATION_LOADER =
      "jdk.internal.loader.ClassLoaders$AppClassLoader";

  @Override
  public byte @Nullable [] read(String file) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    URL own = source == null ? null : source.getLocation();
    try {
      byte[] bytes =
          (own != null && own.getProtocol().equals("file"))
              ? read("file:" + own.getPath(), file)
              : null;
      if (bytes != null
          || loader == null
          || !loader.getClass().getName().equals(APPLICATION_LOADER)
          || isOfJdk(file)) {
        return bytes;
      }
      URL found = loader.getResource(file);
      if (found == null) {
        return null;
      }
      String path = found.getPath();
      return found.getProtocol().equals("jar")
          ? read(path.substring(0, path.indexOf("!/")), file)
          : read(URI.create(found.toString()).resolve(".").toString(), new File(file).getName());
    } catch (IOException | IllegalArgumentException | SecurityException e) {
      return null;
    }
  }

  private static boolean isOfJdk(String name) {
    String inPackage = name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
    for (Module module : ModuleLayer.boot().modules()) {
      if (module.getPackages().contains(inPackage)) {
        return CodeOrigin.isJdk(name, module, module.getClassLoader());
      }
    }
    return false;
  }

  private static byte @Nullable [] read(String location, String name) throws IOException {
    return new ClassFiles.OfRoot(new File(URI.create(location))).read(name);
  }
}
