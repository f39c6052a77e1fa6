package dev.redflag.instrument.roles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.config.NamePattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.objectweb.asm.tree.MethodNode;

/** The roles of a small application, with stand-ins for the types of its frameworks. */
class FrameworkRolesTest {
  private static final String FRAMEWORKS =
      """
      jakarta.ejb @interface Singleton {}
      jakarta.ejb @interface Lock { enum Type { READ, WRITE } Type value(); }
      jakarta.ejb @interface ConcurrencyManagement { enum Type { BEAN } Type value(); }
      jakarta.ws.rs @interface Path {}
      jakarta.ws.rs.ext @interface Provider {}
      jakarta.servlet.http class HttpServlet {}
      org.glassfish.jersey.server class ResourceConfig { public void register(Object o) {} }
      io.quarkus.arc class Arc {}
      io.quarkus.arc @interface Lock { enum Type { READ, WRITE, NONE } Type value() default Type.WRITE; }
      io.quarkus.scheduler @interface Scheduled { enum Mode { PROCEED, SKIP } Mode value() default Mode.PROCEED; }
      org.springframework.context.annotation @interface Scope { String value(); }
      org.springframework.beans.factory interface InitializingBean { void afterPropertiesSet(); }
      """;

  private static final String APPLICATION =
      """
      import jakarta.ejb.*;
      import org.springframework.context.annotation.Scope;
      @interface Bean {} @interface Service {} @interface GuardedBy {} @interface PostMapping {}
      @Service @interface UseCase {}
      @Scope("tenant") @interface PerTenant {}
      @UseCase class Meta {}
      @Service @PerTenant class Scoped {}
      @jakarta.ws.rs.ext.Provider class Mapper {}
      @jakarta.ws.rs.Path class Resource {}
      enum Stamp { DAY }
      class Single { static final Single ONE = new Single(); private Single() {} }
      class Lazy { static Lazy one; static Lazy getInstance() { return one == null ? one = new Lazy() : one; } }
      class Sentinel { static final Sentinel NONE = new Sentinel(); private Sentinel() {} static Sentinel of() { return new Sentinel(); } }
      class Default { static final Default ONE = new Default(); }
      class Product {} class Prototype {} class AlsoPlain {} class Registered {} class Listed {}
      class Config extends org.glassfish.jersey.server.ResourceConfig {
        @Bean Object product() { return new Product(); }
        @Bean @Scope("prototype") Prototype prototype() { return new Prototype(); }
        @Bean AlsoPlain plain() { return new AlsoPlain(); }
        void mount() { register(new Registered()); }
      }
      class Other { void register(Object o) { register(new Listed()); new AlsoPlain(); } }
      @Singleton class Ejb { void write() {} @Lock(Lock.Type.READ) void read() {} private void helper() {} }
      @Singleton @ConcurrencyManagement(ConcurrencyManagement.Type.BEAN) class OwnLocks { void write() {} }
      @io.quarkus.arc.Lock class Arc { void write() {} @io.quarkus.arc.Lock(io.quarkus.arc.Lock.Type.NONE) void free() {} }
      interface Api { @PostMapping void setName(String name); }
      class Jobs implements Api, org.springframework.beans.factory.InitializingBean {
        String name;
        public void setName(String given) { name = given; }
        public void afterPropertiesSet() {}
        @io.quarkus.scheduler.Scheduled void overlaps() {}
        @io.quarkus.scheduler.Scheduled(io.quarkus.scheduler.Scheduled.Mode.SKIP) void skips() {}
        @GuardedBy void evict() {}
        String start() { return name; }
      }
      class Page extends jakarta.servlet.http.HttpServlet { void doPost() {} }
      class Units {
        static final Runnable LATER = Units::stored;
        static { fill(); both(); }
        static void fill() { deep(); } static void deep() { deep(); }
        static void both() {} static void stored() {} static void request() { both(); }
      }
      """;

  @TempDir static Path directory;
  private static final Wiring WIRING = new Wiring();
  private static final CallChains CALLS = new CallChains();

  @BeforeAll
  static void compile() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
    arguments.add(Files.writeString(directory.resolve("App.java"), APPLICATION).toString());
    for (String line : FRAMEWORKS.lines().toList()) {
      String[] words = line.split(" ", -1);
      Path file = Files.createDirectories(directory.resolve(words[0])).resolve(words[2] + ".java");
      Files.writeString(file, "package " + line.replaceFirst(" ", "; public "));
      arguments.add(file.toString());
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    files()
        .forEachClass(
            name -> !name.contains("."),
            (name, bytes) -> {
              for (MethodNode method : Objects.requireNonNull(files().parse(name, 0)).methods) {
                WIRING.add(name, method, design());
                CALLS.add(name, method);
              }
            });
  }

  private static ClassFiles.OfRoot files() {
    return new ClassFiles.OfRoot(directory.toFile());
  }

  private static SharedByDesign design() {
    return new SharedByDesign(files(), NamePattern.of(""));
  }

  @ParameterizedTest
  @CsvSource({
    "Meta, SHARED", "Mapper, SHARED", "Resource, SHARED", "Page, SHARED", "Ejb, SHARED",
    "Product, SHARED", "Registered, SHARED", "Stamp, STATIC", "Single, STATIC", "Lazy, STATIC",
    "Scoped, NONE", "Prototype, NONE", "AlsoPlain, NONE", "Listed, NONE", "Sentinel, NONE",
    "Default, NONE", "Missing, NONE"
  })
  void decidesWhichClassesAreShared(String type, SharedByDesign.Intent expected) {
    assertThat(design().intentOf(type, WIRING)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "Ejb, write, OPERATION WRITE false",
    "Ejb, read, OPERATION READ false",
    "Ejb, helper, OPERATION NONE false",
    "OwnLocks, write, OPERATION NONE false",
    "Arc, write, OPERATION WRITE false",
    "Arc, free, OPERATION NONE false",
    "Jobs, evict, OPERATION CALLER false",
    "Jobs, setName, OPERATION NONE true",
    "Page, doPost, OPERATION NONE true",
    "Jobs, overlaps, OPERATION NONE false",
    "Jobs, skips, SERIAL NONE false",
    "Jobs, afterPropertiesSet, LIFECYCLE NONE false",
    "Jobs, start, MAYBE_LIFECYCLE NONE false"
  })
  void decidesWhatAMethodIsFor(String type, String method, String expected) {
    MethodRole role =
        new MethodPurposes(files(), new DeclaredFacts(files()))
            .of(new StackTraceElement(type, method, null, -1));

    assertThat(role.purpose() + " " + role.guard() + " " + role.handlesRequests())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"fill, true", "deep, true", "both, false", "stored, false", "request, false"})
  void findsTheCodeThatOnlyStaticInitializersCall(String method, boolean expected) {
    assertThat(
            CALLS.startsOf("Units", method, design().facts, start -> false).stream()
                .map(start -> start.name())
                .toList()
                .equals(List.of("<clinit>")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void eachFactHasARowThatDoesNotListEverything(RoleFact fact) {
    assertThat(fact.lists("unrelated")).isFalse();
  }
}
