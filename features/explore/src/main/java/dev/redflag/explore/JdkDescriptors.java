package dev.redflag.explore;

import dev.redflag.explore.runtime.hook.IoHooks;
import java.io.File;
import java.io.FileDescriptor;
import java.lang.reflect.Method;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.Buffer;
import org.jspecify.annotations.Nullable;

/** Polls and configures file descriptors with the JDK's internal methods. */
final class JdkDescriptors implements IoHooks.Descriptors {
  private @Nullable Methods methods;

  /** The methods are looked up on first use, because most programs need none of them. */
  private record Methods(
      Method poll,
      Method localPort,
      Method release,
      Method setOption,
      Method configure,
      Method newDescriptor,
      int input) {}

  private synchronized Methods methods() {
    if (methods == null) {
      try {
        Class<?> net = Class.forName("sun.nio.ch.Net");
        Class<?> util = Class.forName("sun.nio.ch.IOUtil");
        methods =
            new Methods(
                find(net, "poll", FileDescriptor.class, int.class, long.class),
                find(net, "localPort", FileDescriptor.class),
                findRelease(),
                find(
                    net, "setSocketOption", FileDescriptor.class, SocketOption.class, Object.class),
                find(util, "configureBlocking", FileDescriptor.class, boolean.class),
                find(util, "newFD", int.class),
                net.getField("POLLIN").getShort(null));
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("the sockets of this JDK cannot be controlled", e);
      }
    }
    return methods;
  }

  /**
   * Finds the method that closes a socket so that a second close cannot hit another file. Only
   * Linux frees a listening port at a mere {@code shutdown}.
   */
  private static Method findRelease() throws ReflectiveOperationException {
    if (File.separatorChar == '\\') {
      return find(
          Class.forName("sun.nio.ch.SocketDispatcher"), "invalidateAndClose", FileDescriptor.class);
    }
    try {
      return find(Class.forName("sun.nio.ch.UnixDispatcher"), "preClose0", FileDescriptor.class);
    } catch (ClassNotFoundException olderJdk) {
      return find(
          Class.forName("sun.nio.ch.FileDispatcherImpl"), "preClose0", FileDescriptor.class);
    }
  }

  private static Method find(Class<?> type, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = type.getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  @Override
  public int inputEvent() {
    return methods().input();
  }

  @Override
  public boolean isReady(Object descriptor, int event) {
    Object wrapped =
        descriptor instanceof Integer ? call(methods().newDescriptor(), descriptor) : descriptor;
    boolean closed = !(wrapped instanceof FileDescriptor open) || !open.valid();
    return closed || !Integer.valueOf(0).equals(call(methods().poll(), wrapped, event, 0L));
  }

  @Override
  public void prepare(Object descriptor, boolean writes) {
    call(methods().configure(), descriptor, false);
    if (writes) { // Data that the kernel holds back would arrive in real time.
      call(methods().setOption(), descriptor, StandardSocketOptions.TCP_NODELAY, true);
    }
  }

  @Override
  public int localPort(Object descriptor) {
    return call(methods().localPort(), descriptor) instanceof Integer port ? port : -1;
  }

  @Override
  public boolean isOpen(Object descriptor) {
    return descriptor instanceof FileDescriptor file && file.valid();
  }

  @Override
  public boolean hasRemaining(Object buffer) {
    return buffer instanceof Buffer bytes && bytes.hasRemaining();
  }

  @Override
  public void stopListening(Object descriptor) {
    if (isOpen(descriptor)) {
      call(methods().release(), descriptor);
    }
  }

  /**
   * Returns null if the descriptor is closed or of another kind. The JDK's own call reports that.
   */
  private static @Nullable Object call(Method method, @Nullable Object... arguments) {
    try {
      return method.invoke(null, arguments);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }
}
