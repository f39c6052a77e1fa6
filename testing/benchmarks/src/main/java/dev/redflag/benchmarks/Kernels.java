package dev.redflag.benchmarks;

import dev.redflag.benchmarks.classic.Colt;
import dev.redflag.benchmarks.classic.Elevator;
import dev.redflag.benchmarks.classic.Hedc;
import dev.redflag.benchmarks.classic.Jbb;
import dev.redflag.benchmarks.classic.Mtrt;
import dev.redflag.benchmarks.classic.Philo;
import dev.redflag.benchmarks.classic.Raja;
import dev.redflag.benchmarks.classic.Tsp;
import dev.redflag.benchmarks.grande.Crypt;
import dev.redflag.benchmarks.grande.LuFact;
import dev.redflag.benchmarks.grande.MolDyn;
import dev.redflag.benchmarks.grande.MonteCarlo;
import dev.redflag.benchmarks.grande.RayTracer;
import dev.redflag.benchmarks.grande.Series;
import dev.redflag.benchmarks.grande.Sor;
import dev.redflag.benchmarks.grande.Sparse;
import dev.redflag.benchmarks.numeric.Ciphers;
import dev.redflag.benchmarks.numeric.Ejml;
import dev.redflag.benchmarks.numeric.Fft;
import dev.redflag.benchmarks.numeric.MathLu;
import dev.redflag.benchmarks.real.CaffeineCache;
import dev.redflag.benchmarks.real.Derby;
import dev.redflag.benchmarks.real.H2;
import dev.redflag.benchmarks.real.Hsqldb;
import dev.redflag.benchmarks.real.Jackson;
import dev.redflag.benchmarks.real.LuceneIndex;
import dev.redflag.benchmarks.real.LuceneSearch;
import dev.redflag.benchmarks.real.Netty;
import dev.redflag.benchmarks.real.Reactor;
import dev.redflag.benchmarks.real.RxJava;
import dev.redflag.benchmarks.real.Tomcat;
import dev.redflag.benchmarks.real.Xalan;
import dev.redflag.benchmarks.suites.TestSuite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The list of all benchmark programs. */
public final class Kernels {
  private Kernels() {}

  /** New instances of the programs of a group. */
  public static List<Kernel> of(Group group) {
    return switch (group) {
      case GRANDE ->
          List.of(
              new Crypt(),
              new LuFact(),
              new MolDyn(),
              new MonteCarlo(),
              new RayTracer(),
              new Series(),
              new Sor(),
              new Sparse());
      case CLASSIC ->
          List.of(
              new Colt(),
              new Elevator(),
              new Hedc(),
              new Jbb(),
              new Mtrt(),
              new Philo(),
              new Raja(),
              new Tsp());
      case REAL ->
          List.of(
              new CaffeineCache(),
              new Derby(),
              new H2(),
              new Hsqldb(),
              new Jackson(),
              new LuceneIndex(),
              new LuceneSearch(),
              new Netty(),
              new Reactor(),
              new RxJava(),
              new Tomcat(),
              new Xalan());
      case NUMERIC -> List.of(new Ciphers(), new Ejml(), new Fft(), new MathLu());
      case SUITES -> List.of(TestSuite.codec(), TestSuite.collections());
      case RACY -> List.of(new RaceStorm());
    };
  }

  /** Returns a line for each program, with its group, its name and what it does. */
  public static String list() throws IOException {
    try (InputStream in = Kernels.class.getResourceAsStream("programs.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the group of the program with that name. */
  public static Group groupOf(String name) {
    for (Group group : Group.values()) {
      if (of(group).stream().anyMatch(kernel -> kernel.name().equals(name))) {
        return group;
      }
    }
    throw new IllegalArgumentException("no benchmark is called '" + name + "'");
  }

  /** New instances of all programs, in the order of tables. */
  public static List<Kernel> all() {
    return Stream.of(Group.values()).flatMap(group -> of(group).stream()).toList();
  }

  /**
   * A new instance of one program.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  public static Kernel named(String name) {
    // Only as many groups as necessary are created, because each loads classes of its libraries.
    return of(groupOf(name)).stream().filter(k -> k.name().equals(name)).findFirst().orElseThrow();
  }
}
