package dev.redflag.agent.mode.datacollider;

import org.jspecify.annotations.NullMarked;

/**
 * The recent load of the JIT compilers. It is a moving average, because the JVM counts a long
 * compilation only when it ends. Times are in nanoseconds.
 */
@NullMarked
final class CompilerLoad {
  private static final double MEMORY = 4e9;
  private static final double SATURATED = 0.5;

  private long lastTime;
  private long lastCompilerTime;
  private double elapsed;
  private double compiling;

  CompilerLoad(long now, long compilerTime) {
    lastTime = now;
    lastCompilerTime = compilerTime;
  }

  void update(long now, long compilerTime) {
    double kept = Math.exp((lastTime - now) / MEMORY);
    elapsed = elapsed * kept + (now - lastTime);
    compiling = compiling * kept + (compilerTime - lastCompilerTime);
    lastTime = now;
    lastCompilerTime = compilerTime;
  }

  /** Returns true if the program is waiting for the compilers, as it does while it warms up. */
  boolean isSaturated() {
    return compiling > SATURATED * elapsed;
  }
}
