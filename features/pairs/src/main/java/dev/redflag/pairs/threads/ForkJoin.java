package dev.redflag.pairs.threads;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.CodeSource;
import dev.redflag.pairs.code.MethodBodies;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.TypeFlow;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Finds the instructions that the main thread executes only while all other threads of the program
 * either have not been started or have been joined. Each of them happens before or after all
 * accesses of other threads, so it cannot race.
 */
@NullMarked
public final class ForkJoin {
  private static final BitSet NONE = new BitSet();

  /** The methods that may be entered while another thread runs. */
  private final Set<MethodCode> parallelMethods;

  /** For the other methods, the bytecode indices at which a thread that they started may run. */
  private final Map<MethodCode, BitSet> parallelIndices;

  private ForkJoin(Set<MethodCode> parallelMethods, Map<MethodCode, BitSet> parallelIndices) {
    this.parallelMethods = parallelMethods;
    this.parallelIndices = parallelIndices;
  }

  /** Analyzes a solved type flow. {@code mainClass} is an internal name. */
  public static ForkJoin of(
      CodeSource source, ClassTable table, TypeFlow flow, String mainClass, MethodCode main)
      throws IOException {
    CallGraph graph = new CallGraph(table, flow);
    List<MethodCode> startup = graph.initializersOf(mainClass);
    Set<MethodCode> parallel = new HashSet<>(flow.calledUnseen());
    parallel.remove(main);
    parallel.removeAll(startup);
    flow.methods().stream().filter(flow::inOtherThreads).forEach(parallel::add);
    RunningThreads.Context context =
        new RunningThreads.Context(flow, graph, new Forks(flow, graph, parallel));
    if (!main.isStatic()
        || startup.stream().anyMatch(context.forks()::inMethod)
        || hasFinalizer(flow)) {
      return new ForkJoin(flow.methods(), Map.of());
    }
    Set<MethodCode> mainOnly =
        flow.methods().stream().filter(m -> !parallel.contains(m)).collect(Collectors.toSet());
    Map<MethodCode, BitSet> indices = new HashMap<>();
    MethodBodies.forEach(
        source,
        mainOnly,
        (method, body) -> {
          try {
            RunningThreads.Result result = RunningThreads.of(context, method, body);
            indices.put(method, result.parallelIndices());
            parallel.addAll(result.parallelCallees());
          } catch (AnalyzerException e) {
            parallel.add(method);
          }
        });
    return new ForkJoin(graph.reachableFrom(parallel), indices);
  }

  /** The JVM runs finalizers in a thread that the program does not start. */
  private static boolean hasFinalizer(TypeFlow flow) {
    return flow.methods().stream().anyMatch(method -> method.signature().equals("finalize()V"));
  }

  /** Whether no other thread of the program can run during the instruction at a bytecode index. */
  public boolean isSequential(MethodCode method, int index) {
    return !parallelMethods.contains(method)
        && !parallelIndices.getOrDefault(method, NONE).get(index);
  }
}
