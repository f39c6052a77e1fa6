package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

/** Applies the rules for JDK 26's lazy constants to stand-ins that have the same member names. */
@Tag("full")
@EnabledForJreRange(maxVersion = 25)
@Tag("gate")
class LazyConstantsIT {
  private static final String CONSTANT =
      """
      package jdk.internal.lang;
      public class LazyConstantImpl {
        volatile Object held;
        public void setRelease(Object o) { held = o; }
        public Object getAcquire() { return held; }
      }
      """;

  private static final String COLLECTIONS =
      """
      package java.util;
      public class LazyCollections {
        public static class Constant extends jdk.internal.lang.LazyConstantImpl {}
        public static class LazyList {
          public final Object[] elements = {null};
          public Object get(int i) { return elements[i]; }
        }
        public static class AbstractLazyMap extends HashMap<Object, Object> {
          public final Object[] values = {null};
          public Object orElseCompute(Object key, int i) { return values[i]; }
        }
        public static void set(Object[] to, int i, Object mutex, Object o) { to[i] = o; }
      }
      """;

  private static final String PROGRAM =
      """
      import static java.util.LazyCollections.*;
      public class Lazy {
        static int ofConstant, ofList, ofMap, tooLate;
        public static void main(String[] args) {
          Constant constant = new Constant();
          LazyList list = new LazyList();
          AbstractLazyMap map = new AbstractLazyMap();
          Thread writer = new Thread(() -> {
            ofConstant++; constant.setRelease(1);
            ofList++; set(list.elements, 0, null, 1);
            ofMap++; set(map.values, 0, null, 1);
            tooLate++;
          });
          writer.start();
          while (writer.getThreadGroup() != null) Thread.yield();
          constant.getAcquire(); ofConstant++;
          list.get(0); ofList++;
          map.orElseCompute(1, 0); ofMap++;
          tooLate++;
        }
      }
      """;

  @TempDir Path base;
  @TempDir Path directory;

  @Test
  void settingAValueHappensBeforeReadingIt() throws IOException {
    Jdk jdk = Jdk.running();
    String patch = "--patch-module=java.base=" + base;
    String export = "--add-exports=java.base/jdk.internal.lang=ALL-UNNAMED";
    Javac.compile(
        jdk,
        List.of(
            Files.writeString(base.resolve("LazyConstantImpl.java"), CONSTANT),
            Files.writeString(base.resolve("LazyCollections.java"), COLLECTIONS)),
        base,
        patch);
    Javac.compile(
        jdk,
        List.of(Files.writeString(directory.resolve("Lazy.java"), PROGRAM)),
        directory,
        patch,
        export);
    Path json = directory.resolve("found.json");
    Outcome outcome =
        ForkedJvm.of(jdk)
            .agent(ForkedJvm.agentJar(), "json=" + json)
            .option(patch)
            .classPath(directory)
            .run("Lazy");
    assertThat(outcome.stderr()).doesNotContain("does not fit");
    assertThat(Findings.read(json).findings())
        .extracting(Findings.Finding::variable)
        .containsOnly("Lazy.tooLate");
  }
}
