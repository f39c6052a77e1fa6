package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.ClassTable;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Numbers the object types as they are discovered, and keeps the subtype filters up to date. */
@NullMarked
final class ObjectTypes {
  static final String OBJECT = "java/lang/Object";

  private final ClassTable table;
  private final List<ObjectType> types = new ArrayList<>();
  private final Map<String, TypeFilter> filters = new HashMap<>();

  ObjectTypes(ClassTable table) {
    this.table = table;
  }

  /** Returns a live view of all types, indexed by their numbers. */
  List<ObjectType> all() {
    return Collections.unmodifiableList(types);
  }

  ObjectType get(int number) {
    return types.get(number);
  }

  int size() {
    return types.size();
  }

  /** Returns the bodies of all lambdas. */
  List<Node> lambdaBodies() {
    List<Node> bodies = new ArrayList<>();
    for (ObjectType type : types) {
      if (type.lambda() != null) {
        bodies.add(type.lambda().body());
      }
    }
    return bodies;
  }

  /** Adds a type, and returns its number. */
  int add(ObjectType type) {
    int number = types.size();
    types.add(type);
    for (String name : type.supertypes()) {
      TypeFilter filter = filters.get(name);
      if (filter != null) {
        filter.add(number);
      }
    }
    return number;
  }

  /** Adds the type of all dynamic proxies, which implements every interface. */
  int addProxy() {
    int number = add(new ObjectType("$Proxy", new ProxySupertypes(), null));
    filters.forEach(
        (name, filter) -> {
          if (isInterface(name)) {
            filter.add(number);
          }
        });
    return number;
  }

  /** Returns the filter for the subtypes of a type, which is given by its internal name. */
  TypeFilter filter(String name) {
    TypeFilter filter = filters.get(name);
    if (filter == null) {
      filter = new TypeFilter();
      for (int i = 0; i < types.size(); i++) {
        if (types.get(i).supertypes().contains(name)) {
          filter.add(i);
        }
      }
      filters.put(name, filter);
    }
    return filter;
  }

  private boolean isInterface(String name) {
    ClassCode code = table.get(name);
    return code != null && code.isInterface();
  }

  /** Contains every interface, but iterates only over {@code Object}. */
  private final class ProxySupertypes extends AbstractSet<String> {
    @Override
    public boolean contains(Object type) {
      return type instanceof String name && (name.equals(OBJECT) || isInterface(name));
    }

    @Override
    public Iterator<String> iterator() {
      return Set.of(OBJECT).iterator();
    }

    @Override
    public int size() {
      return 1;
    }
  }
}
