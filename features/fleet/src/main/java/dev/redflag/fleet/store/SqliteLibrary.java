package dev.redflag.fleet.store;

import dev.redflag.text.PrivateDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import org.sqlite.SQLiteDataSource;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * SQLite's native library, kept by a machine. The driver unpacks it anew for each JVM, which takes
 * longer than to ask the store.
 */
final class SqliteLibrary {
  private static final String PATH = "org.sqlite.lib.path";
  private static final String NAME = "org.sqlite.lib.name";
  private static final String UNPACK_TO = "org.sqlite.tmpdir";
  private static final String VERSION = "/sqlite-jdbc.properties";

  private SqliteLibrary() {}

  /**
   * Has the driver load the library from a folder; unpacks it where it is not there yet. Where that
   * fails or another user can write there, and where the library is one that this machine cannot
   * load, the driver unpacks its own.
   */
  static void keepIn(Path folder) {
    if (System.getProperty(PATH) != null) {
      return; // the user's own
    }
    try {
      Path library = PrivateDirectory.open(folder).file(name());
      if (!Files.exists(library)) {
        unpack(library);
      }
      System.setProperty(PATH, library.getParent().toString());
      System.setProperty(NAME, library.getFileName().toString());
    } catch (IOException e) {
      return; // the driver says what it cannot do
    }
  }

  /**
   * Makes the driver unpack its own library into a private directory, and not directly into the
   * shared temporary one.
   */
  static synchronized void unpackPrivately() {
    if (System.getProperty(PATH) == null && System.getProperty(UNPACK_TO) == null) {
      try {
        Path directory = Files.createTempDirectory("redflag-sqlite");
        directory.toFile().deleteOnExit();
        System.setProperty(UNPACK_TO, directory.toString());
      } catch (IOException e) {
        // The driver cannot unpack there either, and reports that.
      }
    }
  }

  /** Tells apart the libraries of versions of the driver and of machines that share a folder. */
  private static String name() throws IOException {
    Properties driver = new Properties();
    try (InputStream in = SQLiteDataSource.class.getResourceAsStream(VERSION)) {
      if (in == null) {
        throw new IOException(VERSION);
      }
      driver.load(in);
    }
    return String.join(
            "-",
            "sqlite",
            driver.getProperty("version", ""),
            System.getProperty("os.name"),
            System.getProperty("os.arch"))
        .replaceAll("[^A-Za-z0-9.-]", "_");
  }

  private static void unpack(Path library) throws IOException {
    String resource =
        LibraryLoaderUtil.getNativeLibResourcePath() + "/" + LibraryLoaderUtil.getNativeLibName();
    Path unfinished = Files.createTempFile(library.getParent(), "sqlite-", ".tmp");
    try (InputStream in = SQLiteDataSource.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IOException(resource);
      }
      Files.copy(in, unfinished, StandardCopyOption.REPLACE_EXISTING);
      Files.move(unfinished, library, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}
