package dev.redflag.instrument.classfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Which classes compare their fields and do nothing else. */
class ComparedFieldsTest {
  private static List<String> of(Class<?> c) {
    try (InputStream in = c.getResourceAsStream("/" + c.getName().replace('.', '/') + ".class")) {
      RecordedMethod.Reader reader = new RecordedMethod.Reader(in.readAllBytes());
      String[] found = reader.shape().comparedFields(reader);
      return found == null ? null : List.of(found);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  record Numbers(int x, double y) {}

  record Generic<T>(String name, T value, int[] array) {}

  record WithOwnHash(Object a) {
    @Override
    public int hashCode() {
      return 1;
    }
  }

  /** As Eclipse writes them. */
  static class Written {
    private final String name;
    private final int[] array;
    private Object id;
    private final float weight;
    private final List<String> others;

    Written(String name, int[] array, Object id, float weight, List<String> others) {
      this.name = name;
      this.array = array;
      this.id = id;
      this.weight = weight;
      this.others = others;
    }

    @Override
    public int hashCode() {
      final int prime = 31;
      int result = 1;
      result = prime * result + Arrays.hashCode(array);
      result = prime * result + ((name == null) ? 0 : name.hashCode());
      result = prime * result + Float.floatToIntBits(weight);
      return result;
    }

    @Override
    public boolean equals(Object obj) {
      if (this == obj) {
        return true;
      }
      if (obj == null) {
        return false;
      }
      if (getClass() != obj.getClass()) {
        return false;
      }
      Written other = (Written) obj;
      if (name == null) {
        if (other.name != null) {
          return false;
        }
      } else if (!name.equals(other.name)) {
        return false;
      }
      return Objects.equals(id, other.id)
          && Arrays.equals(array, other.array)
          && Float.compare(weight, other.weight) == 0;
    }

    List<String> others() {
      return others;
    }
  }

  /** Declares neither method. */
  static class Hashed {
    final Object a;
    final Object[] several;

    Hashed(Object a, Object... several) {
      this.a = a;
      this.several = several;
    }
  }

  static final class Boxed extends Hashed {
    private final Object b;
    private final long c;

    Boxed(Object b, long c) {
      super(b);
      this.b = b;
      this.c = c;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Boxed other && Objects.equals(b, other.b) && c == other.c;
    }

    @Override
    public int hashCode() {
      return Objects.hash(b, c);
    }
  }

  static final class OfSuperclass extends Hashed {
    OfSuperclass(Object b) {
      super(b);
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof OfSuperclass other && super.a == ((Hashed) other).a;
    }

    @Override
    public int hashCode() {
      return super.several.length;
    }
  }

  static final class Locking {
    private int a;

    @Override
    public boolean equals(Object o) {
      return o instanceof Locking other && a == other.a;
    }

    @Override
    public synchronized int hashCode() {
      return a;
    }
  }

  static final class Caching {
    private final Object a = "a";
    private int cached;

    @Override
    public boolean equals(Object o) {
      return o instanceof Caching other && a.equals(other.a);
    }

    @Override
    public int hashCode() {
      if (cached == 0) {
        cached = a.hashCode();
      }
      return cached;
    }
  }

  static final class Volatile {
    private volatile int a;

    @Override
    public boolean equals(Object o) {
      return o instanceof Volatile other && a == other.a;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class AskingTheOther {
    private final Object a = "a";

    @Override
    public boolean equals(Object o) {
      return o != null && o.hashCode() == 1 && a != null;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class AskingAnArgument {
    private final Object a = "a";

    @Override
    public boolean equals(Object o) {
      return o instanceof AskingAnArgument && Objects.equals(o, a);
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class Getting {
    private final int a = 1;

    int a() {
      return a;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Getting other && a() == other.a();
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class Looping {
    private final int[] a = {1};

    @Override
    public boolean equals(Object o) {
      return o instanceof Looping other && a == other.a;
    }

    @Override
    public int hashCode() {
      int sum = 0;
      for (int i = 0; i < a.length; i++) {
        sum += i;
      }
      return sum;
    }
  }

  static final class Writing {
    private final Object[] a = {1};

    @Override
    public boolean equals(Object o) {
      a[0] = 2;
      return o instanceof Writing;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class Static {
    static int count;

    @Override
    public boolean equals(Object o) {
      return o instanceof Static && count == 1;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class HashOnly {
    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class ElementsOfObjects {
    private final Object[] a = {1};

    @Override
    public boolean equals(Object o) {
      return o instanceof ElementsOfObjects other && Arrays.equals(a, other.a);
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  /** An object of a subclass may equal one, by methods of its own. */
  static class Open {
    final Object a = "a";

    @Override
    public boolean equals(Object o) {
      return o instanceof Open other && a.equals(other.a);
    }

    @Override
    public int hashCode() {
      return a.hashCode();
    }
  }

  static class Closed {
    final Object a = "a";

    @Override
    public final boolean equals(Object o) {
      return o instanceof Closed other && a.equals(other.a);
    }

    @Override
    public final int hashCode() {
      return a.hashCode();
    }
  }

  static class OfOneClass {
    final Object a = "a";

    @Override
    public boolean equals(Object o) {
      return o != null && getClass() == o.getClass() && a.equals(((OfOneClass) o).a);
    }

    @Override
    public int hashCode() {
      return a.hashCode();
    }
  }

  /** Compares classes of some objects. */
  static class OfOneClassAtTimes {
    final boolean strict = hashCode() == 1;

    @Override
    public boolean equals(Object o) {
      if (strict && getClass() != o.getClass()) {
        return false;
      }
      return strict == ((OfOneClassAtTimes) o).strict;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  /** Equal to those of other classes. */
  static class OfOtherClasses {
    final Object a = "a";

    @Override
    public boolean equals(Object o) {
      if (getClass() != o.getClass()) {
        return true;
      }
      return a == ((OfOtherClasses) o).a;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  @Test
  void recordsThatDeclareNoComparison() {
    assertThat(of(Numbers.class)).isEmpty();
    assertThat(of(Generic.class)).containsExactly("name", "value", "array");
  }

  @Test
  void whatIsWrittenByHand() {
    assertThat(of(WithOwnHash.class)).containsExactly("a");
    assertThat(of(Written.class)).containsExactlyInAnyOrder("array", "name", "id");
    assertThat(of(Boxed.class)).containsExactly("b");
  }

  @Test
  void whatNoObjectWithOtherMethodsEquals() {
    assertThat(of(Open.class)).isNull();
    assertThat(of(OfOneClassAtTimes.class)).isNull();
    assertThat(of(OfOtherClasses.class)).isNull();
    assertThat(of(Closed.class)).containsExactly("a");
    assertThat(of(OfOneClass.class)).containsExactly("a");
  }

  @Test
  void whatDoesMore() {
    for (Class<?> c :
        List.of(
            Hashed.class,
            OfSuperclass.class,
            Locking.class,
            Caching.class,
            Volatile.class,
            AskingTheOther.class,
            AskingAnArgument.class,
            Getting.class,
            Looping.class,
            Writing.class,
            Static.class,
            HashOnly.class,
            ElementsOfObjects.class)) {
      assertThat(of(c)).as(c.getSimpleName()).isNull();
    }
  }
}
