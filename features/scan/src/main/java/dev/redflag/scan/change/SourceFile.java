package dev.redflag.scan.change;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.tree.ClassNode;

/**
 * One version of a source file.
 *
 * @param path relative to the repository, with slashes
 * @param directory its declared package with slashes, and with one at its end unless it is empty
 */
record SourceFile(String path, String text, String directory) {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\p{L}\\w$.`]+)");
  private static final Pattern LEADING_COMMENTS =
      Pattern.compile("(?s)^(\\s++|//[^\\n]*+|/\\*.*?\\*/)*+");

  static SourceFile of(String path, String text) {
    String code = text.replace("\uFEFF", "");
    Matcher declared = PACKAGE.matcher(LEADING_COMMENTS.matcher(code).replaceFirst(""));
    return new SourceFile(
        path,
        code,
        declared.find() ? declared.group(1).replace("`", "").replace('.', '/') + '/' : "");
  }

  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  boolean isJava() {
    return path.endsWith(".java");
  }

  /** Returns the internal name of the class that is named after this file. */
  String mainClass() {
    return directory + name().substring(0, name().lastIndexOf('.'));
  }

  /** Returns the directory that holds this file's package. */
  String root() {
    String inRoot = directory + name();
    return path.substring(0, path.length() - (path.endsWith(inRoot) ? inRoot : name()).length());
  }

  /** Returns true if a class was compiled from this file, or has inlined a function of it. */
  boolean isSourceOf(ClassNode type) {
    int start = type.name.lastIndexOf('/') + 1;
    boolean isOwn =
        type.name.substring(0, start).equals(directory)
            && (type.sourceFile != null
                ? type.sourceFile.equals(name())
                : name().startsWith(type.name.substring(start).replaceFirst("\\$.*", "") + '.'));
    return isOwn
        || (type.sourceDebug != null && type.sourceDebug.contains(' ' + name() + '\n' + directory));
  }
}
