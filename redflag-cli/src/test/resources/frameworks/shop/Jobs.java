package shop;

/** Uses entities and beans in the way that its argument names. */
public class Jobs {
  static class Orders {
    int placed;

    void place() {
      synchronized (this) {
        placed++;
      }
    }

    int count() {
      return placed;
    }
  }

  /** Like the subclass through which Quarkus calls interceptors. */
  static class Orders_Subclass extends Orders {
    boolean arc$constructed;

    @Override
    void place() {
      arc$constructed = true;
      place$$superforward();
    }

    void place$$superforward() {
      super.place();
    }
  }

  static class Orders$quarkusrestinvoker$count_5f1c {
    static int invoke(Orders orders) {
      return orders.count();
    }
  }

  public static void main(String[] args) throws InterruptedException {
    Job job = new Job();
    Orders orders = new Orders_Subclass();
    Own_Subclass own = new Own_Subclass();
    switch (args[0]) {
      case "properties" -> Turns.take(() -> job.setState("done"), () -> job.setNote("fine"));
      case "property" -> Turns.take(() -> job.setState("done"), () -> job.setState("lost"));
      case "keys" -> Turns.take(() -> new Job().setState("done"), () -> job.setNote("fine"));
      case "invoker" ->
          Turns.take(orders::place, () -> Orders$quarkusrestinvoker$count_5f1c.invoke(orders));
      case "subclass" -> Turns.take(() -> orders.place(), () -> orders.place());
      default -> Turns.take(() -> own.uses++, () -> own.uses++);
    }
  }
}

/** The user has written this class, and no class has the first part of its name. */
class Own_Subclass {
  int uses;
}
