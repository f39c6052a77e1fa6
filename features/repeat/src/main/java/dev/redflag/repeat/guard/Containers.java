package dev.redflag.repeat.guard;

import dev.redflag.agent.tests.Reflective;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the objects of Testcontainers. */
final class Containers {
  private Containers() {}

  /** Testcontainers gives a hash only to a container that it keeps for later builds. */
  static boolean isReused(Object container) {
    return at(container, "getContainerInfo", "getConfig", "getLabels") instanceof Map<?, ?> labels
        && labels.containsKey("org.testcontainers.hash");
  }

  /** Returns the host's ports of a container, or none if it has not started. */
  static Stream<String> portsOf(Object container) {
    return elementsOf(
            at(container, "getContainerInfo", "getNetworkSettings", "getPorts", "getBindings"))
        .flatMap(Containers::elementsOf)
        .map(binding -> String.valueOf(at(binding, "getHostPortSpec")));
  }

  /**
   * Returns the paths and the names of the volumes to which a new container could write, given the
   * command that creates it. Docker's own socket does not count.
   */
  static List<String> writableMounts(Object command) {
    Stream<Object> binds =
        elementsOf(at(command, "getHostConfig", "getBinds"))
            .filter(bind -> !"ro".equals(String.valueOf(at(bind, "getAccessMode"))))
            .flatMap(bind -> Stream.ofNullable(at(bind, "getPath")));
    Stream<Object> mounts =
        elementsOf(at(command, "getHostConfig", "getMounts"))
            .filter(mount -> !Boolean.TRUE.equals(at(mount, "getReadOnly")))
            .flatMap(mount -> Stream.ofNullable(at(mount, "getSource")));
    return Stream.concat(binds, mounts)
        .map(Object::toString)
        .filter(source -> !source.endsWith(".sock"))
        .toList();
  }

  /** Follows a chain of getters, any of which may return null. */
  private static @Nullable Object at(Object start, String... getters) {
    Object value = start;
    for (String getter : getters) {
      value = value == null ? null : Reflective.call(value, getter);
    }
    return value;
  }

  private static Stream<?> elementsOf(@Nullable Object group) {
    if (group instanceof Map<?, ?> map) {
      return map.values().stream();
    } else if (group instanceof List<?> list) {
      return list.stream();
    }
    return group == null ? Stream.empty() : Stream.of((Object[]) group);
  }
}
