package dev.redflag.happensbefore;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a call of a JDK method without a rule may take part in a happens-before edge.
 *
 * @param releases whether the call may publish what its thread has done
 * @param acquiresFirst whether it may acquire before it calls back into the program
 * @param acquires whether it may have acquired when it returns
 * @param channel a name that both ends share; null if they share the receiver
 */
@NullMarked
public record PossibleEdge(
    boolean releases, boolean acquiresFirst, boolean acquires, @Nullable String channel) {
  private static final PossibleEdge RELEASE = new PossibleEdge(true, false, false, null);
  private static final PossibleEdge ACQUIRE = new PossibleEdge(false, false, true, null);
  private static final String SWITCH_POINT = "java/lang/invoke/SwitchPoint";

  /**
   * Returns the role of a call, or null if it has none.
   *
   * @param owner the internal name of the class that the call names
   */
  public static @Nullable PossibleEdge of(UnmodelledMethods unmodelled, String owner, String name) {
    if (unmodelled.isUnknown(owner)) {
      return name.equals("<init>")
          ? null
          : new PossibleEdge(true, true, true, "java/util/concurrent");
    }
    return switch (owner) {
      case "java/nio/channels/Selector" ->
          switch (name) {
            case "wakeup" -> RELEASE;
            case "select", "selectNow" -> ACQUIRE;
            default -> null;
          };
      case "java/lang/Process" ->
          switch (name) {
            case "destroy", "destroyForcibly", "getOutputStream", "outputWriter" -> RELEASE;
            case "waitFor", "exitValue" -> ACQUIRE;
            default -> null;
          };
      case "java/beans/PropertyChangeSupport" ->
          switch (name) {
            case "addPropertyChangeListener" -> RELEASE;
            case "firePropertyChange", "fireIndexedPropertyChange" ->
                new PossibleEdge(false, true, false, null);
            default -> null;
          };
      case SWITCH_POINT ->
          switch (name) {
            case "invalidateAll" -> new PossibleEdge(true, false, false, SWITCH_POINT);
            case "hasBeenInvalidated" -> new PossibleEdge(false, false, true, SWITCH_POINT);
            default -> null;
          };
      case "java/lang/LazyConstant" ->
          name.equals("get") ? new PossibleEdge(true, false, true, null) : null;
      default -> null;
    };
  }
}
