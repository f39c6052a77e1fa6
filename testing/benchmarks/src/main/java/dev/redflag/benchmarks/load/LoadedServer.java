package dev.redflag.benchmarks.load;

import com.sun.management.OperatingSystemMXBean;
import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.Service;
import dev.redflag.benchmarks.Size;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Saturates a {@link Service} and prints each {@link Window}: {@code LoadedServer NAME CLIENTS
 * WINDOWS WINDOW_MS}. The first window begins when standard input is closed, and includes the start
 * of the service and its warm-up. With the property {@code redflag.idle}, the service instead
 * starts before that window, answers one request, and is idle for so many milliseconds.
 */
@NullMarked
public final class LoadedServer {
  /** The line that says that the JVM and its agent have started. */
  static final String READY = "redflag-ready";

  private static volatile boolean finished;

  private LoadedServer() {}

  /** Runs the load, and exits with status 1 if a request fails. */
  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> fail(failure));
    Service service = (Service) Kernels.named(args[0]);
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    Latencies latencies = new Latencies();
    long idleMillis = Long.getLong("redflag.idle", 0);
    if (idleMillis > 0) {
      service.setUp(Size.QUICK);
      service.connect(0).request(0);
      Thread.sleep(idleMillis);
    }
    System.out.println(READY);
    System.in.readAllBytes();

    long start = System.nanoTime();
    long cpu = system.getProcessCpuTime();
    if (idleMillis <= 0) {
      service.setUp(Size.QUICK);
    }
    Thread[] clients = new Thread[Integer.parseInt(args[1])];
    for (int i = 0; i < clients.length; i++) {
      Service.Session session = service.connect(i);
      clients[i] = new Thread(() -> sendRequests(session, latencies), "client-" + i);
      clients[i].start();
    }
    for (int left = Integer.parseInt(args[2]); left > 0; left--) {
      Thread.sleep(Math.max(1, Long.parseLong(args[3]) - (System.nanoTime() - start) / 1_000_000));
      long end = System.nanoTime();
      long cpuAtEnd = system.getProcessCpuTime();
      System.out.println(latencies.endWindow(end - start, cpuAtEnd - cpu).toLine());
      start = end;
      cpu = cpuAtEnd;
    }
    finished = true;
    for (Thread client : clients) {
      client.join();
    }
    service.close();
    System.exit(0);
  }

  private static void sendRequests(Service.Session session, Latencies latencies) {
    try {
      for (int number = 0; !finished; number = (number + 1) & Integer.MAX_VALUE) {
        long start = System.nanoTime();
        session.request(number);
        latencies.record(System.nanoTime() - start);
      }
    } catch (Exception e) {
      fail(e);
    }
  }

  private static void fail(Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }
}
