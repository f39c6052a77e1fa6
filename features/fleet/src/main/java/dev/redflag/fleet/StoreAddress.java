package dev.redflag.fleet;

import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Where a store is.
 *
 * @param url JDBC URL, without credentials
 * @param user null where none is needed
 * @param password null where none is needed
 */
public record StoreAddress(String url, String user, String password) {
  /** Environment variable of the user's name. */
  public static final String USER = "REDFLAG_STORE_USER";

  /** Environment variable of the password. */
  public static final String PASSWORD = "REDFLAG_STORE_PASSWORD";

  /** Environment variable of a file whose first line is the password. */
  public static final String PASSWORD_FILE = "REDFLAG_STORE_PASSWORD_FILE";

  private static final String SQLITE = "jdbc:sqlite:";
  private static final String POSTGRESQL = "jdbc:postgresql:";

  /** Matches {@code user:password@host} and {@code password=}, in a URL of any kind. */
  private static final Pattern CREDENTIALS =
      Pattern.compile(
          "(password|pwd)\\s*=|://([^?]*|[^=]*)@|^(?!jdbc:sqlite:)[^/\\\\:]++:(?![/\\\\])[^@=]*+@");

  /**
   * Reads an address.
   *
   * @param text a JDBC URL, or the path of a file
   * @param environment where credentials come from
   */
  public static StoreAddress of(String text, UnaryOperator<String> environment)
      throws StoreException {
    String lower = text.toLowerCase(Locale.ROOT);
    // Neither message quotes the text, which may contain a password in any form.
    if (CREDENTIALS.matcher(lower).find()) {
      throw StoreException.wrongUse(
          "the store's URL contains credentials, which other users of this machine can read;"
              + " write jdbc:postgresql://HOST/DATABASE, and put the user in "
              + USER
              + " and the password in "
              + PASSWORD
              + " or in the file that "
              + PASSWORD_FILE
              + " names");
    }
    if (lower.startsWith(POSTGRESQL)) {
      return new StoreAddress(text, environment.apply(USER), password(environment));
    }
    boolean isUrl =
        lower.startsWith("jdbc:") || lower.contains("://") || lower.matches("postgres(ql)?:.*");
    if (isUrl && !lower.startsWith(SQLITE)) {
      throw StoreException.wrongUse(
          "the store's URL is not supported; give the path of a file, or"
              + " jdbc:postgresql://HOST/DATABASE");
    }
    String file = lower.startsWith(SQLITE) ? text.substring(SQLITE.length()) : text;
    if (file.isBlank()) {
      throw StoreException.wrongUse(
          "the store is empty; give the path of a file, or jdbc:postgresql://HOST/DATABASE");
    }
    try {
      Path path = Path.of(file).toAbsolutePath();
      if (Files.isDirectory(path)) {
        throw StoreException.wrongUse(
            "the store '" + file + "' is a directory; give the path of a file in it");
      }
      return new StoreAddress(SQLITE + path, null, null);
    } catch (InvalidPathException e) {
      throw StoreException.wrongUse("the store '" + file + "' is not a valid path");
    }
  }

  private static String password(UnaryOperator<String> environment) throws StoreException {
    String file = environment.apply(PASSWORD_FILE);
    if (file == null) {
      return environment.apply(PASSWORD);
    }
    try (LineReader in = LineReader.open(Path.of(file), SizeLimit.SETTINGS)) {
      Line first = in.next();
      return first == null ? "" : first.raw();
    } catch (IOException | InvalidPathException e) {
      throw StoreException.wrongUse(
          "cannot read the file that " + PASSWORD_FILE + " names, '" + file + "'; check its path");
    }
  }

  /** Removes the password from the environment of a process that is about to start. */
  public static void hidePassword(Map<String, String> environment) {
    environment.remove(PASSWORD);
    environment.remove(PASSWORD_FILE);
  }

  /** Whether it is a file of this machine. */
  public boolean isFile() {
    return url.startsWith(SQLITE);
  }

  /** The file; only where it is one. */
  public Path file() {
    return Path.of(url.substring(SQLITE.length()));
  }

  /** As it may stand in messages. */
  @Override
  public String toString() {
    int parameters = url.indexOf('?');
    String shown = parameters < 0 ? url : url.substring(0, parameters);
    return isFile() ? file().toString() : shown;
  }
}
