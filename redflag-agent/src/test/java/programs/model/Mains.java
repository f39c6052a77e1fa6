package programs.model;

import java.lang.reflect.Method;

/** Runs the main methods of the classes that its arguments name, in one JVM. */
public class Mains {
  public static void main(String[] args) throws Exception {
    for (String name : args) {
      Method main = Class.forName(name).getMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) new String[0]);
    }
  }
}
