package dev.redflag.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.Row;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.RuleVersions;
import dev.redflag.instrument.jdk.RuleTargets;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each JDK has every class, method and point that the built-in rules require of its version. */
@Tag("oldest")
class RuleVersionsTest {
  @Test
  void eachJdkHasWhatTheRulesRequire() throws IOException {
    RuleVersions versions = RuleVersions.builtIn();
    List<String> lacking = new ArrayList<>();
    for (Jdk jdk : Jdk.all()) {
      try (FileSystem image =
          FileSystems.newFileSystem(
              URI.create("jrt:/"), Map.of("java.home", jdk.home().toString()))) {
        for (List<Row> rows : RuleSet.ofJdk().byClass().values()) {
          String name = rows.get(0).internalName();
          if (name.endsWith("*")) {
            continue;
          }
          for (RuleTargets.Missing missing : RuleTargets.missing(rows, classFile(image, name))) {
            if (versions.requires(missing.target(), jdk.feature(), System.getProperty("os.name"))) {
              lacking.add("JDK " + jdk.feature() + " lacks " + missing.target());
            }
          }
        }
      }
    }
    assertThat(String.join("\n", lacking))
        .as("Correct the rule, or give its JDK versions in dev/redflag/rules/jdk.versions")
        .isEmpty();
  }

  private static byte[] classFile(FileSystem image, String name) throws IOException {
    try (Stream<Path> modules = Files.list(image.getPath("/modules"))) {
      for (Path module : modules.toList()) {
        if (Files.exists(module.resolve(name + ".class"))) {
          return Files.readAllBytes(module.resolve(name + ".class"));
        }
      }
    }
    return null;
  }

  @Test
  void aRuleForSomeVersionsIsRequiredOfThoseOnly() {
    RuleVersions versions = RuleVersions.builtIn();
    assertThat(versions.requires("java.lang.VirtualThread", 17, "Linux")).isFalse();
    assertThat(versions.requires("java.lang.VirtualThread", 26, "Linux")).isTrue();
    assertThat(versions.requires("java.lang.Thread", 17, "Linux")).isTrue();
  }

  @Test
  void aPreviewApiIsNotRequiredOfLaterJdks() {
    RuleVersions versions = RuleVersions.builtIn();
    assertThat(versions.requires("jdk.internal.lang.stable.StableValueImpl", 26, "Linux"))
        .isFalse();
    assertThat(versions.requires("jdk.internal.lang.LazyConstantImpl", 26, "Linux")).isTrue();
    assertThat(versions.requires("jdk.internal.lang.LazyConstantImpl", 99, "Linux")).isFalse();
  }

  @Test
  void aRuleForOnePlatformIsRequiredOfThatOnly() {
    RuleVersions versions = RuleVersions.builtIn();
    String unix = "sun.nio.ch.UnixAsynchronousSocketChannelImpl";
    String windows = "sun.nio.ch.WindowsAsynchronousSocketChannelImpl";
    assertThat(versions.requires(unix, 17, "Linux")).isTrue();
    assertThat(versions.requires(unix, 17, "Mac OS X")).isTrue();
    assertThat(versions.requires(unix, 17, "Windows 11")).isFalse();
    assertThat(versions.requires(windows, 17, "Windows 11")).isTrue();
    assertThat(versions.requires(windows, 17, "Mac OS X")).isFalse();
  }
}
