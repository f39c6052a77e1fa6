package dev.redflag.analysis.explore;

/**
 * Selects one execution of a test in another JVM.
 *
 * @param method the test as {@code Class#method}
 * @param path distinguishes the execution from the method's others, by arguments or by position
 */
public record TestPath(String method, String path) {}
