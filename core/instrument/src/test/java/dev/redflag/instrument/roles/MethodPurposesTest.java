package dev.redflag.instrument.roles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.classfile.ClassFiles;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MethodPurposesTest {
  @interface PostConstruct {}

  @interface Scheduled {}

  @interface PostMapping {}

  static class Bean {
    static final Map<String, String> CODECS = new HashMap<>();
    static int visits;
    Map<String, String> codes = new HashMap<>();
    String zone;

    void switchTo(String name) {
      zone = Objects.requireNonNull(name);
    }

    Bean inUtc() {
      switchTo("UTC");
      return this;
    }

    Bean offset(int hours) {
      zone = java.time.ZoneOffset.ofHours(hours).getId();
      return this;
    }

    String greet(String name) {
      zone = name;
      return name;
    }

    static void visit() {
      visits++;
    }

    void resetPassword(String user) {
      codes.put(user, "");
    }

    void setPrice(String product, String price) {
      codes.put(product, price);
    }

    void setCodes(Map<String, String> given) {
      codes = new HashMap<>(given);
    }

    void close(String ticket) {
      codes.remove(ticket);
    }

    void init() {
      codes.put("", "");
    }

    @PostConstruct
    void readRates() {
      fill();
    }

    void fill() {
      codes.put("EUR", "1");
    }

    @Scheduled
    void sweep() {
      codes.clear();
    }

    @PostMapping
    void stop() {
      zone = "";
    }

    static void register(String name) {
      CODECS.put(name, name);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "switchTo, SETTER",
    "inUtc, SETTER",
    "switchTo$default, SETTER",
    "greet, OPERATION",
    "visit, OPERATION",
    "resetPassword, OPERATION",
    "setPrice, OPERATION",
    "close, OPERATION",
    "stop, OPERATION",
    "<init>, OPERATION",
    "missing, OPERATION",
    "init, MAYBE_LIFECYCLE",
    "readRates, LIFECYCLE",
    "sweep, SERIAL",
    "setCodes, MAYBE_START_UP",
    "fill, MAYBE_START_UP",
    "offset, MAYBE_START_UP",
    "register, MAYBE_START_UP"
  })
  void annotationsAndCodeCountBeforeNames(String method, MethodRole.Purpose expected) {
    var files = new ClassFiles.OfLoader(new WeakReference<>(Bean.class.getClassLoader()));

    assertThat(
            new MethodPurposes(files, new DeclaredFacts(files))
                .of(new StackTraceElement(Bean.class.getName(), method, null, -1))
                .purpose())
        .isEqualTo(expected);
  }
}
