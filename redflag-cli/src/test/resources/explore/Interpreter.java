import java.nio.file.*;
import java.util.*;
import java.util.concurrent.atomic.*;

/**
 * Runs one of several tiny programs, and appends its outcome to a file. Usage: {@code Interpreter
 * FILE PROGRAM...}. Threads are separated by dots. {@code a} and {@code b} read a variable, {@code
 * A} and {@code B} write the thread's number to it, and {@code L} runs the rest under a lock.
 */
public class Interpreter {
  public static void main(String[] args) throws Exception {
    String program = args[1 + new Random().nextInt(args.length - 1)];
    String[] threads = program.split("\\.");
    AtomicInteger[] variables = {new AtomicInteger(), new AtomicInteger()};
    StringBuilder[] seen = new StringBuilder[threads.length];
    Bugs.Body[] bodies = new Bugs.Body[threads.length];
    Arrays.setAll(seen, i -> new StringBuilder());
    Arrays.setAll(bodies, i -> () -> run(threads[i], i + 1, variables, seen[i]));
    Bugs.together(bodies);
    String outcome = program + " " + String.join(".", seen) + " " + variables[0] + variables[1];
    Files.writeString(
        Path.of(args[0]), outcome + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  static void run(String code, int number, AtomicInteger[] variables, StringBuilder seen) {
    for (int i = 0; i < code.length(); i++) {
      char c = code.charAt(i);
      if (c == 'L') {
        synchronized (variables) {
          run(code.substring(i + 1), number, variables, seen);
        }
        return;
      } else if (c >= 'a') {
        seen.append(variables[c - 'a'].get());
      } else {
        variables[c - 'A'].set(number);
      }
    }
  }
}
