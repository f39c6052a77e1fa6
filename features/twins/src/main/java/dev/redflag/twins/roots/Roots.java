package dev.redflag.twins.roots;

import java.util.List;

/**
 * Where the paths of one test start and end.
 *
 * @param instances the instances that are meant to be shared, and that the test has used
 * @param fixtures the objects of the JDK that test code has created, and the others that it gives
 *     to both twins
 * @param arguments the arguments that both twins got, because their source gave no second ones
 */
public record Roots(
    List<Object> instances, List<Object> fixtures, List<Object> mocks, List<Object> arguments) {
  public Roots(List<Object> instances, List<Object> fixtures, List<Object> mocks) {
    this(instances, fixtures, mocks, List.of());
  }

  public Roots withArguments(List<Object> shared) {
    return new Roots(instances, fixtures, mocks, shared);
  }
}
