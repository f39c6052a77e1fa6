package programs.model;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;

/** Has the JDK generate classes, hidden ones among them, in modules of their own. */
public class Proxies {
  public interface Greeter {
    void greet(Object whom);
  }

  static void say(Object text) {
    System.out.println(text);
  }

  public static void main(String[] args) throws Exception {
    MethodHandle say =
        MethodHandles.lookup()
            .findStatic(Proxies.class, "say", MethodType.methodType(void.class, Object.class));
    MethodHandleProxies.asInterfaceInstance(Greeter.class, say).greet("handle");
    Object proxy =
        Proxy.newProxyInstance(
            Proxies.class.getClassLoader(),
            new Class<?>[] {Greeter.class},
            (self, method, arguments) -> {
              say(arguments[0]);
              return null;
            });
    ((Greeter) proxy).greet("proxy");
  }
}
