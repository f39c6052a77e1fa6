package dev.redflag.agent.mode.twins.roots;

import java.util.List;
import java.util.function.Supplier;

/**
 * Where the paths of one test start and end.
 *
 * @param classes returns the loaded classes, among which those of main code have the static roots
 * @param instances the instances that are meant to be shared, and that the test has used
 * @param fixtures the objects of the JDK that test code has created
 */
public record Roots(
    Supplier<Class<?>[]> classes,
    List<Object> instances,
    List<Object> fixtures,
    List<Object> mocks) {}
