package dev.redflag.production.instrument.escape;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

class FreshAccessesTest {
  static final class Subject {
    static Object shared;

    private Subject() {}

    static void initializer() {
      shared = new int[] {1, 2};
    }

    static void beforeAndAfter() {
      Map<String, String> map = new HashMap<>();
      map.put("before", "");
      shared = map;
      map.put("after", "");
    }

    static void loop() {
      int[] array = new int[2];
      for (int i = 0; i < array.length; i++) {
        array[i] = i;
        shared = array;
      }
    }

    static void view() {
      List<String> list = new ArrayList<>();
      shared = list.iterator();
      list.add("");
    }

    static void parameter(int[] given) {
      int[] array = given == null ? new int[1] : given;
      array[0] = 1;
    }
  }

  @ParameterizedTest
  @CsvSource({"initializer,2", "beforeAndAfter,1", "loop,0", "view,0", "parameter,0"})
  void onlyStoresBeforeEveryEscapeAreFound(String name, int fills) throws IOException {
    ClassNode subject = new ClassNode();
    new ClassReader(Subject.class.getName()).accept(subject, 0);
    MethodNode method =
        subject.methods.stream().filter(m -> m.name.equals(name)).findFirst().orElseThrow();
    assertThat(FreshAccesses.ofContainers(method, subject.name)).hasSize(fills);
  }
}
