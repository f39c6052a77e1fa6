package dev.redflag.predict;

import com.google.gson.Gson;
import dev.redflag.instrument.config.SteeringPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What {@code redflag confirm} asks the JVMs of one run to force. It is a file in the directory
 * that the launcher shares with them.
 *
 * @param points one point per party: the two sides of a race or check-then-act, or the places where
 *     the threads of a cycle take their first locks
 * @param first the party that goes first when two have met
 * @param comparesKeys whether two calls meet only if their first arguments are equal
 * @param waitMillis how long a thread waits for the others
 * @param scheduled whether threads are held back only under the scheduler
 */
@NullMarked
public record SteeringPlan(
    List<SteeringPoint> points,
    int first,
    boolean comparesKeys,
    int waitMillis,
    boolean scheduled) {
  private static final String PLAN = "steering.plan";
  private static final String MET = "steering.met";

  /** Writes the plan for the JVMs that share a directory. */
  public void write(Path directory) throws IOException {
    Files.writeString(directory.resolve(PLAN), new Gson().toJson(this));
  }

  static @Nullable SteeringPlan read(Path directory) throws IOException {
    Path file = directory.resolve(PLAN);
    return Files.exists(file)
        ? new Gson().fromJson(Files.readString(file), SteeringPlan.class)
        : null;
  }

  /** Records that the parties have met. It uses a stream that an interrupt does not close. */
  static void recordMeeting(Path directory) throws IOException {
    new java.io.FileOutputStream(directory.resolve(MET).toFile()).close();
  }

  /** Returns whether the parties have met in any JVM that shares a directory. */
  public static boolean hasMet(Path directory) {
    return Files.exists(directory.resolve(MET));
  }

  /** Returns this plan for a program that the scheduler cannot control. */
  public SteeringPlan inRealTime() {
    return new SteeringPlan(points, first, comparesKeys, waitMillis, false);
  }

  /** Returns whether the points are the first locks of a cycle. */
  public boolean forcesDeadlock() {
    return points.get(0).action() == SteeringPoint.Action.LOCK;
  }
}
