package dev.redflag.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.runtime.thread.Prefixes;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each fact of the table has exactly the subjects of the list that it is to replace. */
class JdkFactsTest {
  @ParameterizedTest
  @CsvSource({
    "dev.redflag.instrument.classfile.ComparedFields, VALUES, COMPARED_BY_VALUE",
    "dev.redflag.instrument.flow.ValueFlow, BOXES, BOX",
    "dev.redflag.instrument.mode.escape.KeepingCalls, VALUES, CONCRETE",
    "dev.redflag.instrument.mode.escape.KeepingCalls, OFTEN, COMMON_INTERFACE",
    "dev.redflag.instrument.optimize.QuietCode, ARITHMETIC, ARITHMETIC",
    "dev.redflag.instrument.mode.explore.ProjectCalls, PURE, PURE",
    "dev.redflag.instrument.jdk.JdkStates, STATELESS, NEVER_CHECKED",
    "dev.redflag.instrument.jdk.WatchableCalls, STATELESS, UNWATCHED",
    "dev.redflag.instrument.effects.JdkEffects, XML_PROCESSORS, XML_PROCESSOR",
    "dev.redflag.agent.context.ThreadSafety, SYNCHRONIZING, SUGGESTS_THREADS",
    "dev.redflag.agent.context.ThreadSafety, NOT_SYNCHRONIZING, SUGGESTS_NO_THREADS",
    "dev.redflag.instrument.optimize.LocalCalls, READERS, READS_ARRAY",
    "dev.redflag.instrument.optimize.LocalCalls, CLASSES, FOLLOWED",
    "dev.redflag.instrument.optimize.LocalCalls, METHODS, KEEPS_NO_RECEIVER",
    "dev.redflag.instrument.optimize.LocalCalls, OF_DEQUES, MAY_BE_DEQUE",
    "dev.redflag.instrument.mode.escape.FreshAccesses, COLLECTIONS, FRESH_COLLECTION",
    "dev.redflag.pairs.heap.JdkFlows, VIEWS, RETURNS_VIEW",
    "dev.redflag.pairs.heap.JdkFlows, BULK_OPERATIONS, KEEPS_NO_COLLECTION",
    "dev.redflag.pairs.heap.JdkFlows, ALGORITHMS, COLLECTION_ALGORITHM",
    "dev.redflag.pairs.heap.JdkFlows, ARRAY_ALGORITHMS, ARRAY_ALGORITHM",
    "dev.redflag.pairs.heap.JdkFlows, TEXTS, KEEPS_NO_ARRAY",
    "dev.redflag.pairs.heap.JdkFlows, PLAIN_RECEIVERS, PUBLISHES_NO_RECEIVER",
    "dev.redflag.pairs.code.ArrayCalls, TAKE_OBJECTS, TAKES_ARRAY_AS_OBJECT",
    "dev.redflag.pairs.code.ArrayCalls, DEEP, READS_NESTED_ARRAYS",
    "dev.redflag.pairs.code.ArrayCalls, READING, WRITES_NO_ARRAY",
    "dev.redflag.instrument.flow.StreamUse, STAGES, STREAM_STAGE",
    "dev.redflag.instrument.flow.StreamUse, ENDS, STREAM_END",
    "dev.redflag.instrument.flow.StreamUse, SHORT_ENDS, STREAM_SHORT_END",
    "dev.redflag.pairs.code.HeldLocks, EXCLUSIVE, EXCLUSIVE_LOCK",
    "dev.redflag.instrument.schedule.JdkVisibility, LOCK_METHODS, LOCKING",
    "dev.redflag.instrument.schedule.JdkVisibility, INSPECTING, INSPECTS_THREADS",
    "dev.redflag.instrument.schedule.JdkVisibility, PRINTING, PRINTING",
    "dev.redflag.instrument.weave.StampWeaver, NOT_LOOKING, VALIDATES_NO_STAMP",
    "dev.redflag.pairs.threads.ThreadCalls, PACKAGES, STARTS_NO_THREAD",
    "dev.redflag.pairs.threads.ThreadCalls, OTHER_CLASSES, ALSO_STARTS_NO_THREAD",
    "dev.redflag.pairs.threads.ThreadCalls, EXCLUDED_CLASSES, MAY_START_THREAD",
    "dev.redflag.pairs.threads.ThreadCalls, EXCLUDED_METHODS, MAY_USE_THREADS",
    "dev.redflag.instrument.mode.explore.AccessPoints, RECEIVERS, SHAREABLE",
    "dev.redflag.instrument.mode.explore.AccessPoints, UNSHARED, UNSHARED",
    "dev.redflag.instrument.mode.explore.AccessPoints, LOCAL_METHODS, THREAD_LOCAL_EFFECT",
    "dev.redflag.instrument.mode.explore.AccessPoints, STATIC_POINTS, GLOBAL_EFFECT",
    "dev.redflag.instrument.mode.explore.AccessPoints, FILE_CALLS, USES_FILES",
    "dev.redflag.instrument.mode.explore.AccessPoints, RANDOM_CALLS, RANDOM",
    "dev.redflag.instrument.mode.explore.MemoryCalls, ATOMICS, ATOMIC_VARIABLE",
    "dev.redflag.instrument.mode.explore.MemoryCalls, KNOWN, MODELLED_MEMORY_EFFECT",
    "dev.redflag.instrument.mode.explore.ProgressMarks, INEXHAUSTIBLE, INEXHAUSTIBLE",
    "dev.redflag.pairs.flow.ReflectionUse, FIELD_ACCESSORS, ACCESSES_FIELDS",
    "dev.redflag.pairs.flow.ReflectionUse, BEAN_CLASSES, INTROSPECTS_BEANS",
    "dev.redflag.pairs.flow.ReflectionUse, FIELD_HANDLE_FACTORIES, CREATES_FIELD_HANDLE",
    "dev.redflag.pairs.flow.ReflectionUse, OBJECT_CREATORS, CREATES_OBJECTS",
    "dev.redflag.pairs.flow.ReflectionUse, METHOD_FINDERS, FINDS_METHOD",
    "dev.redflag.pairs.flow.ReflectionUse, METHOD_LISTERS, LISTS_METHODS",
    "dev.redflag.pairs.flow.ReflectionUse, FIELD_FINDERS, FINDS_FIELD",
    "dev.redflag.instrument.mode.escape.KeepingCalls, KEEP_NOTHING, KEEPS_NO_ARGUMENT"
  })
  void theTableEqualsTheList(String owner, String list, JdkFact fact) throws Exception {
    Object old = read(Class.forName(owner), list, null);
    List<Object> names = new ArrayList<>(fact.subjects());
    List<Object> prefixes = new ArrayList<>((List<?>) read(JdkFact.class, "prefixes", fact));
    if (old instanceof Prefixes) {
      assertThat(names).isEmpty();
      assertThat(prefixes).containsOnly((Object[]) read(Prefixes.class, "prefixes", old));
    } else if (fact == JdkFact.UNWATCHED || fact == JdkFact.MAY_USE_THREADS) {
      assertThat(names).isEmpty();
      assertThat(prefixes).containsOnly(((Collection<?>) old).toArray());
    } else {
      assertThat(prefixes).isEmpty();
      if (fact == JdkFact.KEEPS_NO_ARGUMENT) {
        names.replaceAll(name -> name.toString().replace('.', '/'));
      }
      assertThat(names).containsOnly(((Collection<?>) old).toArray());
    }
  }

  private static Object read(Class<?> type, String name, Object owner) throws Exception {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
