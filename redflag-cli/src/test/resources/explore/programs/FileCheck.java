import java.nio.file.*;

/** Two threads create a file unless it exists. With an argument, they do so under a lock. */
public class FileCheck {
  public static void main(String[] args) throws Exception {
    Path file = Files.createTempDirectory(Path.of("."), "check").resolve("marker");
    Runnable create =
        () -> {
          synchronized (args.length > 0 ? FileCheck.class : new Object()) {
            try {
              if (!Files.exists(file)) Files.createFile(file);
            } catch (java.io.IOException e) {
              throw new IllegalStateException("created twice", e);
            }
          }
        };
    Thread other = new Thread(create);
    other.start();
    create.run();
    other.join();
  }
}
