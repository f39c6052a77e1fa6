package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Finds each private field and method that the agent uses in the last patch of every supported
 * minor release.
 */
@Tag("full")
class LibraryFieldsIT {
  private static final String PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:";
  private static final Pattern RELEASE =
      Pattern.compile("<version>((\\d+\\.\\d+)(?:\\.(\\d+))?(?:\\.Final|\\.RELEASE)?)</version>");

  /** Maven cannot resolve these releases, because their parent POM was never published. */
  private static final Set<String> WITHOUT_PARENT = Set.of("NARAYANA 6.0.3.Final");

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(Library.class)
  void everyReleaseHasItsFields(Library library) throws IOException {
    List<String> missing = new ArrayList<>();
    Map<Integer, String> releases = releasesOf(library);
    assertThat(releases).containsKey(numberOf(library.oldest));
    copy(library, releases.values());
    for (Map.Entry<Integer, String> release : releases.entrySet()) {
      try (ZipFile jar = new ZipFile(directory.resolve(release.getValue() + ".jar").toFile())) {
        for (LibraryField field : LibraryField.values()) {
          if (field.library == library && isNeededIn(field, release.getKey())) {
            Set<String> declared = fieldsOf(jar, field.owners);
            if (Collections.disjoint(declared, field.names)) {
              missing.add(field + " in " + release.getValue() + ", which has " + declared);
            }
          }
        }
        for (LibraryMethod method : LibraryMethod.values()) {
          if (method.library == library
              && classesOf(jar, method.owners).stream()
                  .flatMap(type -> type.methods.stream())
                  .noneMatch(declared -> declared.name.equals(method.methodName))) {
            missing.add(method + " in " + release.getValue());
          }
        }
      }
    }
    assertThat(missing).isEmpty();
  }

  private static int numberOf(String minor) {
    String[] parts = minor.split("\\.", -1);
    return 1_000 * Integer.parseInt(parts[0]) + Integer.parseInt(parts[1]);
  }

  private static boolean isNeededIn(LibraryField field, int release) {
    String[] ends = field.releases.split("\\.\\.", -1);
    return (ends[0].isEmpty() || release >= numberOf(ends[0]))
        && (ends[1].isEmpty() || release <= numberOf(ends[1]));
  }

  /** Maven stores the list of an artifact's versions when it looks for the latest one. */
  private Map<Integer, String> releasesOf(Library library) throws IOException {
    run(
        "-U",
        PLUGIN + "get",
        "-Dtransitive=false",
        "-Dartifact=" + library.artifact + ":RELEASE:pom");
    String[] parts = library.artifact.split(":", -1);
    Path list =
        Maven.REPOSITORY
            .resolve(parts[0].replace('.', '/'))
            .resolve(parts[1])
            .resolve("maven-metadata-central.xml");
    Map<Integer, String> releases = new TreeMap<>();
    RELEASE
        .matcher(Files.readString(list))
        .results()
        .filter(release -> !WITHOUT_PARENT.contains(library + " " + release.group(1)))
        .filter(release -> numberOf(release.group(2)) >= numberOf(library.oldest))
        .sorted(
            Comparator.comparingInt(
                release -> Integer.parseInt(Objects.requireNonNullElse(release.group(3), "0"))))
        .forEach(release -> releases.put(numberOf(release.group(2)), release.group(1)));
    return releases;
  }

  private void copy(Library library, Collection<String> versions) throws IOException {
    String[] parts = library.artifact.split(":", -1);
    String items =
        versions.stream()
            .map(
                version ->
                    "<artifactItem><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><destFileName>%s.jar</destFileName></artifactItem>"
                        .formatted(parts[0], parts[1], version, version))
            .collect(Collectors.joining());
    Files.writeString(
        directory.resolve("pom.xml"),
        """
        <project><modelVersion>4.0.0</modelVersion><groupId>com.acme</groupId><artifactId>releases</artifactId><version>1</version>
          <build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId>
            <configuration><outputDirectory>.</outputDirectory><artifactItems>%s</artifactItems></configuration>
          </plugin></plugins></build>
        </project>
        """
            .formatted(items));
    run(PLUGIN + "copy");
  }

  private void run(String... arguments) throws IOException {
    Execution.of(directory, Maven.ENVIRONMENT, Maven.command(arguments)).passed();
  }

  private static Set<String> fieldsOf(ZipFile jar, List<String> owners) throws IOException {
    Set<String> names = new TreeSet<>();
    classesOf(jar, owners).forEach(type -> type.fields.forEach(field -> names.add(field.name)));
    return names;
  }

  private static List<ClassNode> classesOf(ZipFile jar, List<String> owners) throws IOException {
    List<ClassNode> classes = new ArrayList<>();
    for (ZipEntry entry : Collections.list(jar.entries())) {
      if (owners.stream().anyMatch(owner -> entry.getName().endsWith('/' + owner + ".class"))) {
        try (InputStream in = jar.getInputStream(entry)) {
          ClassNode type = new ClassNode();
          new ClassReader(in).accept(type, ClassReader.SKIP_CODE);
          classes.add(type);
        }
      }
    }
    return classes;
  }
}
