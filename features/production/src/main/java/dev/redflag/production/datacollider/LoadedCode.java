package dev.redflag.production.datacollider;

import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.transform.OtherAgents;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Scope;
import dev.redflag.production.aim.Suspects;
import dev.redflag.runtime.memory.Memory;
import java.lang.instrument.Instrumentation;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import jdk.internal.access.SharedSecrets;
import jdk.internal.reflect.ConstantPool;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The classes that are checked and loaded, with the fields that their code names: read from their
 * constant pools, so that no class is transformed for it and no code of the program runs.
 *
 * <p>Their accesses are chosen from in groups: all accesses of a class to one field, or four of its
 * accesses to array elements. How many accesses to elements a class has is known once it was woven;
 * until then it is taken to have few.
 *
 * <p>Used by one thread at a time, but for {@link #learn}.
 */
final class LoadedCode {
  /** Accesses to elements in a group. */
  static final int ELEMENTS = 4;

  /** The descriptor of a field or a getter whose type is a collection, a calendar or a format. */
  private static final Pattern COLLECTION =
      Pattern.compile(
          "(\\(\\))?Ljava/(util|text)/\\w*(Collection|List|Set|Map|Queue|Deque|Calendar|Format);");

  private static final Set<ConstantPool.Tag> MEMBERS =
      Set.of(
          ConstantPool.Tag.FIELDREF,
          ConstantPool.Tag.METHODREF,
          ConstantPool.Tag.INTERFACEMETHODREF);

  private final Instrumentation instrumentation;
  private final Scope scope;
  private final Suspects suspects;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Set<String> refused;

  /** By class, how many groups of accesses to elements it has, where that is known. */
  private final Map<String, Integer> elements = new ConcurrentHashMap<>();

  /** What classes name, by class; kept for as long as a batch is made up. */
  private final Map<Class<?>, Map<FieldName, Class<?>>> pools = new HashMap<>();

  /** A class. */
  private static final class Entry {
    final String name;
    WeakReference<Class<?>> loaded;

    /** One a field, sorted. */
    final int[] fields;

    /** The numbers of those that are suspected. */
    final int[] suspects;

    /** Null until a collection has failed. */
    Set<String> collectionOwners;

    Entry(String name, int[] fields, int[] suspects) {
      this.name = name;
      this.fields = fields;
      this.suspects = suspects;
    }
  }

  /** A group of accesses of one class: those to a field, or, where that is null, to elements. */
  record Group(String className, FieldName field, int number) {

    /** Returns the group of all calls on and with JDK objects in a class. */
    static Group ofCalls(String className) {
      return new Group(className, null, -1);
    }
  }

  /**
   * @param suspects what is to be told apart, since it is sampled before others
   * @param refused names of classes that the JVM does not let us change; safe for several threads
   */
  LoadedCode(Instrumentation instrumentation, Scope scope, Suspects suspects, Set<String> refused) {
    this.suspects = suspects;
    this.instrumentation = instrumentation;
    this.scope = scope;
    this.refused = refused;
  }

  /** Looks which classes were loaded since the last time. */
  void scan() {
    for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
      if (c.isArray() || c.isPrimitive() || c.getClassLoader() == null) {
        continue;
      }
      Entry known = entries.get(c.getName());
      if (known != null) {
        if (known.loaded.refersTo(null)) {
          known.loaded = new WeakReference<>(c);
        }
      } else if (isChecked(c)) {
        Set<FieldName> names = read(c).keySet();
        int[] hashes = hashes(names.stream());
        int[] hashesOfSuspects =
            hashes(names.stream().filter(name -> suspects.contains(c.getName(), name.name())));
        Entry made = new Entry(c.getName(), hashes, places(hashesOfSuspects, hashes));
        made.loaded = new WeakReference<>(c);
        entries.put(made.name, made);
      }
    }
  }

  boolean isChecked(Class<?> c) {
    return !CodeOrigin.isJdk(c.getName().replace('.', '/'), c.getModule(), c.getClassLoader())
        && scope.of(c.getName()) == Scope.Verdict.WHOLE
        && !OtherAgents.own(c)
        && instrumentation.isModifiableClass(c)
        && !c.isHidden();
  }

  /** Whether a class is one of those that may be sampled, as far as it was looked at. */
  boolean isKnown(String className) {
    return entries.containsKey(className);
  }

  /** A class has so many accesses to elements, as its code tells. */
  void learn(String className, int accesses) {
    elements.put(className, (accesses + ELEMENTS - 1) / ELEMENTS);
  }

  /**
   * Tells how many groups each class has.
   *
   * @param all of all groups
   * @param suspected of those that are suspected, by numbers of their own
   */
  void count(Rotation all, Rotation suspected) {
    for (Entry e : entries.values()) {
      if (!canRun(e.loaded.get())) {
        continue;
      }
      int ofElements = elements.getOrDefault(e.name, 1);
      all.has(e.name, e.fields.length + ofElements);
      boolean also = suspects.contains(e.name, null);
      suspected.has(e.name, e.suspects.length + (also ? ofElements : 0));
    }
  }

  /**
   * A group that is suspected, or null where its accesses cannot race.
   *
   * @param at its number among those
   */
  Group suspected(String className, int at) {
    Entry e = entries.get(className);
    return group(
        className,
        at < e.suspects.length ? e.suspects[at] : e.fields.length + at - e.suspects.length);
  }

  /**
   * A group, or null where its accesses cannot race.
   *
   * @param className a class that has groups
   * @param at from 0 to the number that it has, less than it
   */
  Group group(String className, int at) {
    return refused.contains(className) ? null : group(entries.get(className), at);
  }

  /** Returns all groups of a class whose accesses can race. */
  List<Group> groups(String className) {
    int count = entries.get(className).fields.length + elements.getOrDefault(className, 1);
    return IntStream.range(0, count)
        .mapToObj(at -> group(className, at))
        .filter(Objects::nonNull)
        .toList();
  }

  private Group group(Entry e, int at) {
    if (at >= e.fields.length) {
      return new Group(e.name, null, at - e.fields.length);
    }
    Class<?> c = e.loaded.get();
    if (c == null) {
      return null;
    }
    for (Map.Entry<FieldName, Class<?>> field : fields(c).entrySet()) {
      FieldName name = field.getKey();
      if (FieldName.hash(name.name(), name.type()) == e.fields[at]) {
        return name.canRace(field.getValue()) ? new Group(e.name, name, 0) : null;
      }
    }
    return null;
  }

  /**
   * Where a field may be accessed.
   *
   * @param className a class that names it
   * @param field as it does
   * @return by the names of classes, how they name it
   */
  Map<String, List<FieldName>> touching(String className, FieldName field) {
    Class<?> from = entries.get(className).loaded.get();
    Class<?> owner = from == null ? null : fields(from).get(field);
    int hash = FieldName.hash(field.name(), field.type());
    Map<String, List<FieldName>> found = new HashMap<>();
    for (Entry e : entries.values()) {
      Class<?> c = Arrays.binarySearch(e.fields, hash) < 0 ? null : e.loaded.get();
      if (canRun(c) && !refused.contains(e.name)) {
        fields(c)
            .forEach(
                (name, named) -> {
                  if (name.resembles(field)
                      && (name.owner().equals(field.owner()) || related(named, owner))) {
                    found.computeIfAbsent(e.name, n -> new ArrayList<>()).add(name);
                  }
                });
      }
    }
    return found;
  }

  /** Names of the classes that name a field so, or one of the same name and type. */
  List<String> resembling(FieldName field) {
    int hash = FieldName.hash(field.name(), field.type());
    List<String> found = new ArrayList<>();
    for (Entry e : entries.values()) {
      if (Arrays.binarySearch(e.fields, hash) >= 0 && !refused.contains(e.name)) {
        found.add(e.name);
      }
    }
    return found;
  }

  /**
   * Returns some classes, followed by those that take a collection from one of them, or from the
   * same class as they do.
   */
  Set<String> sharingCollectionsWith(Set<String> classes) {
    Set<String> found = new LinkedHashSet<>(classes);
    found.retainAll(entries.keySet());
    Set<String> owners = new HashSet<>(found);
    found.forEach(name -> owners.addAll(collectionOwners(entries.get(name))));
    for (Entry e : entries.values()) {
      if (!owners.isEmpty() && !Collections.disjoint(owners, collectionOwners(e))) {
        found.add(e.name);
      }
    }
    return found;
  }

  /** Returns the classes outside the JDK from whose fields or getters a class takes collections. */
  private static Set<String> collectionOwners(Entry e) {
    Class<?> c = e.loaded.get();
    if (e.collectionOwners == null && canRun(c)) {
      Set<String> owners = new HashSet<>();
      ConstantPool pool = SharedSecrets.getJavaLangAccess().getConstantPool(c);
      for (int i : references(pool, MEMBERS)) {
        String[] parts = pool.getMemberRefInfoAt(i);
        if (!parts[0].startsWith("java/") && COLLECTION.matcher(parts[2]).matches()) {
          owners.add(parts[0].replace('/', '.'));
        }
      }
      e.collectionOwners = Set.copyOf(owners);
    }
    return e.collectionOwners == null ? Set.of() : e.collectionOwners;
  }

  /** Returns false if the class file shows that the method of a frame has no such loop. */
  boolean mayHave(Predicate<MethodNode> loop, StackTraceElement frame) {
    Entry e = entries.get(frame.getClassName());
    Class<?> c = e == null ? null : e.loaded.get();
    ClassNode code = c == null ? null : parse(c);
    return code == null
        || code.methods.stream()
            .anyMatch(m -> m.name.equals(frame.getMethodName()) && loop.test(m));
  }

  /** Returns the code of a class, or null if only a class loader of the program could find it. */
  static ClassNode parse(Class<?> c) {
    ClassFiles files = new ClassFiles.OfLoader(c.getClassLoader());
    for (ClassLoader at = c.getClassLoader(); at != null; at = at.getParent()) {
      if (CodeOrigin.isProgram(at.getClass())) {
        Path root = CodeLocation.among(c.getProtectionDomain(), List.of()).path();
        files = root == null ? path -> null : new ClassFiles.OfRoot(root.toFile());
      }
    }
    return files.parse(c.getName().replace('.', '/'), ClassReader.SKIP_DEBUG);
  }

  /** Returns true if the code of a class calls a method whose name is accepted. */
  static boolean calls(Class<?> c, Predicate<String> method) {
    ConstantPool pool = SharedSecrets.getJavaLangAccess().getConstantPool(c);
    return references(pool, MEMBERS).stream()
        .anyMatch(i -> method.test(pool.getMemberRefInfoAt(i)[1]));
  }

  /** A class that is not initialized has not run, and may be one that the JVM cannot link. */
  private static boolean canRun(Class<?> c) {
    return c != null && !Memory.U.shouldBeInitialized(c);
  }

  private static boolean related(Class<?> a, Class<?> b) {
    return a != null && b != null && (a.isAssignableFrom(b) || b.isAssignableFrom(a));
  }

  /** A batch is made up: what was looked up for it is forgotten. */
  void forget() {
    pools.clear();
  }

  private Map<FieldName, Class<?>> fields(Class<?> c) {
    return pools.computeIfAbsent(c, LoadedCode::read);
  }

  private static int[] hashes(Stream<FieldName> names) {
    return names
        .mapToInt(name -> FieldName.hash(name.name(), name.type()))
        .sorted()
        .distinct()
        .toArray();
  }

  private static int[] places(int[] some, int[] sorted) {
    return Arrays.stream(some).map(one -> Arrays.binarySearch(sorted, one)).toArray();
  }

  /** The fields that a class's code names, with the classes that it names for them, if loaded. */
  private static Map<FieldName, Class<?>> read(Class<?> c) {
    ConstantPool pool = SharedSecrets.getJavaLangAccess().getConstantPool(c);
    Map<FieldName, Class<?>> found = new LinkedHashMap<>();
    for (int i : references(pool, Set.of(ConstantPool.Tag.FIELDREF))) {
      String[] parts = pool.getMemberRefInfoAt(i);
      String owner = parts[0].replace('/', '.');
      found.put(
          new FieldName(owner, parts[1], parts[2]),
          owner.equals(c.getName()) ? c : pool.getClassAtIfLoaded(pool.getClassRefIndexAt(i)));
    }
    return found;
  }

  private static List<Integer> references(ConstantPool pool, Set<ConstantPool.Tag> tags) {
    List<Integer> found = new ArrayList<>();
    for (int i = 1, size = pool.getSize(); i < size; i++) {
      try {
        if (tags.contains(pool.getTagAt(i))) {
          found.add(i);
        }
      } catch (IllegalArgumentException between) {
        // the second entry of a long or double, or one that the class's change left empty
      }
    }
    return found;
  }
}
