package dev.redflag.pairs.heap;

import static dev.redflag.pairs.heap.ContainerTypes.OBJECT;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.pairs.code.ArrayCalls;
import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.CodeSource;
import dev.redflag.pairs.code.JdkCalls;
import dev.redflag.pairs.code.MethodBodies;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.code.StateCalls;
import dev.redflag.pairs.file.ObjectSet;
import dev.redflag.pairs.flow.TypeFlow;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Computes which shared arrays and JDK objects each site may access. The queries return sets of
 * object numbers, which {@link #distinguish} turns into the form that pairs files store.
 */
@NullMarked
public final class AllocationSites {
  /** Calls that advance an iterator, and only read the collection behind it. */
  private static final Set<String> MOVES =
      Set.of("next", "previous", "forEachRemaining", "hasNext");

  /** Calls that write only to a map that is ordered by access. */
  private static final Set<String> LOOKUPS = Set.of("get", "getOrDefault");

  private final PointsToGraph graph;
  private final StateCalls states;
  private final AccessedObjects accessed;
  private final Map<MethodCode, Map<Integer, List<Pointer>>> operands = new HashMap<>();
  private final Map<MethodCode.Call, Map<String, StateCalls.Effect>> argumentEffects =
      new HashMap<>();

  /** False if the flow of some method is unknown, so that any site may access any object. */
  private boolean complete = true;

  private AllocationSites(ClassTable table, TypeFlow flow) {
    states = new StateCalls(table, flow.programTypes());
    graph = new PointsToGraph(new ContainerTypes(table, flow, states));
    accessed = new AccessedObjects(graph);
  }

  /** Analyzes the reachable methods of a solved type flow. */
  public static AllocationSites of(CodeSource source, ClassTable table, TypeFlow flow)
      throws IOException {
    AllocationSites sites = new AllocationSites(table, flow);
    PointsToGraph graph = sites.graph;
    Map<MethodCode, String> factories = new HashMap<>();
    MethodBodies.forEach(
        source,
        flow.methods(),
        (method, body) -> factories.compute(method, (key, old) -> Factories.createdClass(body)));
    MethodFlows.Context context =
        new MethodFlows.Context(graph, new ProgramPointers(graph, table, flow), flow, factories);
    MethodBodies.forEach(
        source, flow.methods(), (method, body) -> sites.add(context, method, body));
    if (flow.findsMethods() && flow.names("asList")) {
      graph.addOutside(graph.listed);
    }
    graph.solve();
    return sites;
  }

  private void add(MethodFlows.Context context, MethodCode method, RecordedMethod body) {
    try {
      ValueSources sources = ValueSources.of(method.owner().name(), body);
      operands.put(method, new MethodFlows(context, method, sources).add(body));
    } catch (AnalyzerException e) {
      complete = false;
    }
  }

  /** Whether the queries can be used. They cannot if a method's bytecode is malformed. */
  public boolean isComplete() {
    return complete;
  }

  /** Whether a variable stands for arrays or JDK objects, as opposed to a field. */
  public boolean covers(String variable) {
    return ArrayCalls.ALL.contains(variable) || graph.types.variablesOf(OBJECT).contains(variable);
  }

  /** Returns the shared arrays that a load or store instruction may access. */
  public BitSet ofElement(MethodCode method, int index, String variable) {
    BitSet objects = new BitSet();
    operandsAt(method, index).forEach(array -> accessed.addArrays(array, variable, objects));
    return objects;
  }

  /** Returns the shared objects of a variable that a call may write, or else may read. */
  public BitSet ofCall(
      MethodCode method, MethodCode.CallSite site, String variable, boolean write) {
    MethodCode.Call call = site.call();
    List<Pointer> pointers = operandsAt(method, site.index());
    int first = call.opcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    BitSet objects = new BitSet();
    if (site.isIndirect() || JdkCalls.hasHiddenOperands(call)) {
      for (Pointer pointer : pointers) {
        accessed.addStates(pointer, variable, objects);
      }
      accessed.addEverythingLeaked(variable, objects);
      return objects;
    }
    if (first == 1 && !pointers.isEmpty()) {
      addReceiver(call, pointers.get(0), variable, write, objects);
    }
    StateCalls.Effect effect =
        argumentEffects.computeIfAbsent(call, key -> states.of(key, true)).get(variable);
    boolean accessesStates = effect != null && (!write || effect.writes());
    Type[] types = Type.getArgumentTypes(call.descriptor());
    for (int i = first; i < pointers.size(); i++) {
      if (accessesStates) {
        accessed.addStates(pointers.get(i), variable, objects);
      }
      if (ArrayCalls.mayAccessArgument(call, types[i - first], i - first, write)) {
        accessed.addArrays(pointers.get(i), variable, objects);
      }
    }
    return objects;
  }

  private void addReceiver(
      MethodCode.Call call, Pointer receiver, String variable, boolean write, BitSet objects) {
    if (call.owner().startsWith("[")) {
      accessed.addArrays(receiver, variable, objects);
    } else if (write && MOVES.contains(call.name())) {
      accessed.addOwnStates(receiver, variable, objects);
    } else if (write && LOOKUPS.contains(call.name()) && variable.equals(StateCalls.COLLECTIONS)) {
      BitSet maps = new BitSet();
      accessed.addStates(receiver, variable, maps);
      maps.stream()
          .map(map -> graph.narrow(map, "java/util/LinkedHashMap"))
          .filter(map -> map >= 0)
          .forEach(objects::set);
    } else {
      accessed.addStates(receiver, variable, objects);
    }
  }

  private List<Pointer> operandsAt(MethodCode method, int index) {
    return operands.getOrDefault(method, Map.of()).getOrDefault(index, List.of());
  }

  /** Converts the non-empty results of the queries for one variable. */
  public Map<BitSet, ObjectSet> distinguish(Set<BitSet> results) {
    return ObjectNumbering.of(graph, results);
  }
}
