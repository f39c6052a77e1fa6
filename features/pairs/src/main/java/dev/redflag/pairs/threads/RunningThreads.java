package dev.redflag.pairs.threads;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.Producers;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.CallTargets;
import dev.redflag.pairs.flow.TypeFlow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Computes, for each instruction of a method, the threads that the method has started and not yet
 * joined. A thread is identified by the number of the {@code new} instruction that creates it. A
 * thread that cannot be identified in this way is never joined.
 */
@NullMarked
final class RunningThreads {
  /** What all methods share. */
  record Context(TypeFlow flow, CallGraph graph, Forks forks) {}

  /**
   * The result for a method.
   *
   * @param parallelIndices the bytecode indices at which one of its threads may be running
   * @param parallelCallees the methods that it may run at these indices
   */
  record Result(BitSet parallelIndices, Set<MethodCode> parallelCallees) {}

  private final Context context;
  private final RecordedMethod body;
  private final AbstractInsnNode[] code;
  private final ValueSources sources;
  private final Map<Integer, List<ValueSources.Edge>> successors = new HashMap<>();
  private final Map<Integer, BitSet> before = new HashMap<>();

  /** The number that stands for all unidentified threads. */
  private final int unknown;

  private RunningThreads(Context context, String owner, RecordedMethod body)
      throws AnalyzerException {
    this.context = context;
    this.body = body;
    this.code = body.instructions.toArray();
    this.unknown = code.length;
    Set<ValueSources.Edge> edges = new HashSet<>();
    this.sources = ValueSources.of(owner, body, new Producers(), edges);
    edges.forEach(
        edge -> successors.computeIfAbsent(edge.from(), key -> new ArrayList<>()).add(edge));
  }

  static Result of(Context context, MethodCode method, RecordedMethod body)
      throws AnalyzerException {
    RunningThreads threads = new RunningThreads(context, method.owner().name(), body);
    threads.solve();
    return threads.result();
  }

  private void solve() {
    ArrayDeque<Integer> work = new ArrayDeque<>(List.of(0));
    before.put(0, new BitSet());
    while (!work.isEmpty()) {
      int at = work.remove();
      for (ValueSources.Edge edge : successors.getOrDefault(at, List.of())) {
        BitSet running = during(at);
        int joined = edge.exceptional() ? unknown : joinedThread(at);
        if (joined != unknown) {
          running.clear(joined);
        }
        BitSet known = before.get(edge.to());
        if (known != null) {
          running.or(known);
        }
        if (!running.equals(known)) {
          before.put(edge.to(), running);
          work.add(edge.to());
        }
      }
    }
  }

  private Result result() {
    BitSet indices = new BitSet();
    Set<MethodCode> callees = new HashSet<>();
    int[] offsets = body.indices();
    before.forEach(
        (at, running) -> {
          if (code[at].getOpcode() >= 0 && !during(at).isEmpty()) {
            indices.set(offsets[at]);
            Collection<MethodCode> called = calleesAt(at);
            // A single callee that forks is analyzed itself, and starts with no running thread.
            if (!running.isEmpty() || called.size() > 1 || forksInJdk(at)) {
              callees.addAll(called);
            }
          }
        });
    return new Result(indices, callees);
  }

  /** Returns the threads that may run while an instruction executes. */
  private BitSet during(int at) {
    BitSet running = (BitSet) before.getOrDefault(at, new BitSet()).clone();
    if (running.get(at)) { // A loop creates the next thread while the previous one still runs.
      running.set(unknown);
    }
    if (calleesAt(at).stream().anyMatch(context.forks()::inMethod)) {
      running.set(unknown);
    }
    if (forksInJdk(at)) {
      running.set(startedThread(at));
    }
    return running;
  }

  private boolean forksInJdk(int at) {
    if (code[at] instanceof InvokeDynamicInsnNode call) {
      return context.forks().inDynamicCall(call.bsm);
    }
    return code[at] instanceof MethodInsnNode insn && context.forks().inCall(callOf(insn));
  }

  private int startedThread(int at) {
    return code[at] instanceof MethodInsnNode insn
            && ThreadCalls.isStart(onlyJdkOwner(insn), callOf(insn))
        ? receiverOf(at)
        : unknown;
  }

  private int joinedThread(int at) {
    return code[at] instanceof MethodInsnNode insn
            && ThreadCalls.isJoin(onlyJdkOwner(insn), callOf(insn))
        ? receiverOf(at)
        : unknown;
  }

  private String onlyJdkOwner(MethodInsnNode insn) {
    CallTargets targets = context.flow().targetsOf(callOf(insn));
    String owner = targets.jdkOwner();
    return owner == null || targets.opaque() || context.forks().inCallbacks() ? "" : owner;
  }

  /**
   * A receiver with a single producer is the latest object of that instruction, because an older
   * one could only arrive around a loop, where it would merge with another producer.
   */
  private int receiverOf(int at) {
    Set<AbstractInsnNode> producers = sources.operands(at, 1).get(0);
    AbstractInsnNode producer = producers.iterator().next();
    return producers.size() == 1 && producer.getOpcode() == Opcodes.NEW
        ? body.instructions.indexOf(producer)
        : unknown;
  }

  private Collection<MethodCode> calleesAt(int at) {
    int opcode = code[at].getOpcode();
    if (code[at] instanceof MethodInsnNode call) {
      return context.graph().calleesOf(callOf(call));
    }
    if (code[at] instanceof TypeInsnNode created && opcode == Opcodes.NEW) {
      return context.graph().initializersOf(created.desc);
    }
    return code[at] instanceof FieldInsnNode field
            && (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC)
        ? context.graph().initializersOf(field.owner)
        : List.of();
  }

  private static MethodCode.Call callOf(MethodInsnNode insn) {
    return new MethodCode.Call(insn.getOpcode(), insn.owner, insn.name, insn.desc);
  }
}
