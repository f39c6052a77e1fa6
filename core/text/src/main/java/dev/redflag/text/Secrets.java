package dev.redflag.text;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values of the environment variables and system properties that look secret. Each writer of a
 * report replaces them with their names, such as <code>${API_TOKEN}</code>, before it escapes a
 * text. A checked JVM does so in its results, because its launcher may not know its secrets.
 */
public final class Secrets {
  /** A shorter value, such as "test" or "root", is a word of most reports. */
  private static final int MIN_LENGTH = 6;

  /** Reports end a long text with this, which may be in the middle of a secret. */
  private static final String CUT = "...";

  private static final String SHARED = "secrets-";

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "token|secret|passw|passphrase|credential|(api|access|private)key|authorization|webhook"
              + "|(?<![a-z])(keys?|pass|pwd?|pat|auth|sshpass|cookie|jwt|dsn)(?![a-z])");

  private static final Pattern WORD_START = Pattern.compile("(?<=[a-z])(?=[A-Z])");

  /** A setting inside another value, such as a JDBC URL or the options of a JVM. */
  private static final Pattern SETTING =
      Pattern.compile("(?<![\\w.-])(?:-D|--)?([\\w.-]++)=([^\\s&;,\"']++)");

  private static final Pattern URL_PASSWORD = Pattern.compile("://[^\\s/:@]*+:([^\\s/@]++)@");

  /** A value that may also name a package, a class or a directory, or be a part of an id. */
  private static final Pattern LIKE_A_NAME =
      Pattern.compile("[A-Z]?[a-z]++(?:[._-][A-Za-z]++)*+|[0-9]++");

  /** By value, the names of the secrets that this JVM has set after its start. */
  private static final Map<String, String> REMEMBERED = new ConcurrentHashMap<>();

  /** By value, the name. The longest value is first, because it may contain another. */
  private final Map<String, String> names =
      new TreeMap<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

  private Secrets() {}

  /** Returns the secrets that this JVM has now, and those that it remembers. */
  public static Secrets ofThisJvm() {
    Properties all = System.getProperties();
    Map<String, String> properties = new HashMap<>();
    for (String name : all.stringPropertyNames()) {
      properties.put(name, all.getProperty(name, ""));
    }
    Secrets secrets = of(System.getenv(), properties);
    REMEMBERED.forEach(secrets.names::putIfAbsent);
    return secrets;
  }

  /** Remembers the secrets among some new system properties for good, and returns them. */
  public static Secrets remember(Map<?, ?> properties) {
    Secrets secrets = new Secrets();
    properties.forEach(
        (name, value) -> secrets.collect(String.valueOf(name), String.valueOf(value)));
    REMEMBERED.putAll(secrets.names);
    return secrets;
  }

  /** Returns the secrets of a JVM with this environment and these system properties. */
  public static Secrets of(Map<String, String> environment, Map<String, String> properties) {
    Secrets secrets = new Secrets();
    for (Map<String, String> settings : List.of(environment, properties)) {
      new TreeMap<>(settings).forEach(secrets::collect);
    }
    return secrets;
  }

  /** Leaves these secrets in a private directory for a launcher, unless the directory has them. */
  public void shareIn(Path directory) throws IOException {
    Path file = directory.resolve(SHARED + Integer.toHexString(names.hashCode()));
    if (!names.isEmpty() && !Files.exists(file)) {
      Properties all = new Properties();
      all.putAll(names);
      try (Writer out = Files.newBufferedWriter(file)) {
        all.store(out, null);
      }
    }
  }

  /** Adds the secrets that JVMs have left in a directory, and returns this object. */
  public Secrets withShared(Path directory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, SHARED + "*")) {
      for (Path file : files) {
        Properties all = new Properties();
        try (BufferedReader in = Files.newBufferedReader(file)) {
          all.load(in);
        }
        all.stringPropertyNames()
            .forEach(value -> names.putIfAbsent(value, all.getProperty(value)));
      }
    }
    return this;
  }

  private void collect(String name, String value) {
    if (looksSecret(name)) {
      value.lines().forEach(line -> add(name, line.strip()));
    }
    for (Matcher setting = SETTING.matcher(value); setting.find(); ) {
      if (looksSecret(setting.group(1))) {
        add(setting.group(1), setting.group(2));
      }
    }
    for (Matcher url = URL_PASSWORD.matcher(value); url.find(); ) {
      add(name + ".password", url.group(1));
    }
  }

  private static boolean looksSecret(String name) {
    return SECRET_NAME
        .matcher(WORD_START.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT))
        .find();
  }

  private void add(String name, String value) {
    File file = new File(value);
    if (value.length() >= MIN_LENGTH
        && !name.contains(value)
        && !(file.isAbsolute() && file.exists())) {
      names.putIfAbsent(value, name);
      String inQuery = URLEncoder.encode(value, StandardCharsets.UTF_8);
      names.putIfAbsent(inQuery, name);
      names.putIfAbsent(inQuery.replace("+", "%20"), name);
      names.putIfAbsent(inQuery.replace("+", "%20").replace("%7E", "~").replace("*", "%2A"), name);
    }
  }

  /** Returns the text with a name in place of each secret, and of the start of one that was cut. */
  public String hideIn(String text) {
    String hidden = text;
    for (Map.Entry<String, String> secret : names.entrySet()) {
      hidden = replace(hidden, secret.getKey(), "${" + secret.getValue() + "}");
    }
    return hidden;
  }

  private static String replace(String text, String value, String name) {
    String start = value.substring(0, MIN_LENGTH);
    int at = text.indexOf(start);
    if (at < 0) {
      return text;
    }
    boolean isLikeAName = LIKE_A_NAME.matcher(value).matches();
    StringBuilder out = new StringBuilder();
    int copied = 0;
    while (at >= 0) {
      int end = at;
      while (end < text.length()
          && end - at < value.length()
          && text.charAt(end) == value.charAt(end - at)
          && (!text.startsWith(CUT, end) || value.startsWith(CUT, end - at))) {
        end++;
      }
      boolean isSecret = end - at == value.length() || (end > at && text.startsWith(CUT, end));
      if (isSecret && !(isLikeAName && (continues(text, at - 1, -1) || continues(text, end, 1)))) {
        out.append(text, copied, at).append(name);
        copied = end;
      }
      at = text.indexOf(start, Math.max(copied, at + 1));
    }
    return out.append(text, copied, text.length()).toString();
  }

  /** Returns true if the character beside a value makes it a part of a longer name or a path. */
  private static boolean continues(String text, int index, int direction) {
    if (index < 0 || index >= text.length()) {
      return false;
    }
    char beside = text.charAt(index);
    int next = index + direction;
    return beside == '.'
        ? (next >= 0 && next < text.length() && Character.isJavaIdentifierPart(text.charAt(next)))
        : (Character.isLetterOrDigit(beside) || "_$/\\".indexOf(beside) >= 0);
  }

  /** Appends what a process has printed to a log, without the secrets. */
  public void appendHidden(Path printed, Path log) throws IOException {
    try (BufferedReader in =
            new BufferedReader(
                new InputStreamReader(Files.newInputStream(printed), StandardCharsets.UTF_8));
        Writer out =
            Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.append(hideIn(line)).append(System.lineSeparator());
      }
    }
  }
}
