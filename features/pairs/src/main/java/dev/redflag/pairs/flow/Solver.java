package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.MethodCode;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** Propagates object types and threads through the graph until nothing changes. */
@NullMarked
final class Solver {
  private static final int STEPS_PER_REPORT = 1024;

  private final FlowGraph graph;
  private final MethodConstraints methods;
  private final CallConstraints calls;
  private final Roots roots;
  private final ReflectionRoots reflection;
  private final LongConsumer progress;
  private long steps;

  Solver(
      FlowGraph graph,
      MethodConstraints methods,
      CallConstraints calls,
      Roots roots,
      ReflectionRoots reflection,
      LongConsumer progress) {
    this.graph = graph;
    this.methods = methods;
    this.calls = calls;
    this.roots = roots;
    this.reflection = reflection;
    this.progress = progress;
  }

  /** Computes the fixed point. It may be called again after more roots are added. */
  void solve() {
    int sizeBefore;
    do {
      propagateTypes();
      sizeBefore = size();
      reflection.add();
    } while (size() != sizeBefore || graph.hasWork());
    propagateThreads();
  }

  private int size() {
    return graph.methods().size() + graph.types.size();
  }

  private void propagateTypes() {
    while (graph.hasWork()) {
      MethodCode method = graph.pollNewMethod();
      if (method != null) {
        methods.add(method);
      } else {
        propagateFrom(graph.removeChangedNode());
      }
      steps++;
      if (steps % STEPS_PER_REPORT == 0) {
        progress.accept(steps);
      }
    }
  }

  /** Propagates, in one batch, all types that a node has gained since its last propagation. */
  private void propagateFrom(Node node) {
    BitSet added = (BitSet) node.arrived.clone();
    node.arrived.clear();
    node.ways()
        .forEach((to, filters) -> filters.forEach(filter -> graph.addTypes(to, filter.of(added))));
    for (int i = 0; i < node.dispatches.size(); i++) {
      calls.dispatch(node, node.dispatches.get(i), added);
    }
    if (node == graph.outside) {
      added.stream().forEach(roots::addCallbacks);
    }
  }

  /** A method may run in every thread in which one of its callers may run. */
  private void propagateThreads() {
    ArrayDeque<Node> work = new ArrayDeque<>(graph.methods().values());
    work.add(graph.outside);
    work.add(graph.start);
    work.addAll(graph.types.lambdaBodies());
    while (!work.isEmpty()) {
      Node caller = work.remove();
      for (Node callee : caller.calls) {
        if ((caller.inMain && !callee.inMain) || (caller.inOthers && !callee.inOthers)) {
          callee.inMain |= caller.inMain;
          callee.inOthers |= caller.inOthers;
          work.add(callee);
        }
      }
    }
  }
}
