import java.util.HashSet;
import java.util.List;

/** Depends on the order of enum constants in a hash table. Usage: {@code EnumOrder FIRST}. */
public class EnumOrder {
  enum Step {
    OPEN,
    CLOSE
  }

  public static void main(String[] args) {
    Step first = new HashSet<>(List.of(Step.values())).iterator().next();
    if (!first.name().equals(args[0])) throw new AssertionError("another order");
  }
}
