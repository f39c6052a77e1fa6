package dev.redflag.instrument.weave.emit;

import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.UnmodelledCalls;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Registers the sites of one class with the runtime. */
@NullMarked
public final class ClassSites {
  private final ClassRecord record;
  private final SiteNumbers numbers;

  /** For the class of a method reference, the position of the reference, which all sites use. */
  private final @Nullable StackTraceElement reference;

  private final Map<String, String> binaryNames = new HashMap<>();
  private final Map<String, String> interned = new HashMap<>();
  private @Nullable String sourceFile;

  ClassSites(ClassRecord record, @Nullable StackTraceElement reference) {
    this.record = record;
    this.numbers = new SiteNumbers(record);
    this.reference = reference;
    this.sourceFile = reference == null ? null : reference.getFileName();
  }

  /** Sets the source file. The class of a method reference keeps the file of the reference. */
  public void setSourceFile(@Nullable String file) {
    if (reference == null) {
      sourceFile = file;
    }
  }

  /** Formats a position in the class like a stack trace element. */
  public String describe(String method, int line) {
    return reference != null
        ? reference.toString()
        : UnmodelledCalls.place(record.name, method, sourceFile, line);
  }

  /**
   * Registers a site.
   *
   * @param shape the {@link AccessShape} of the access, or 0 if the site is not an access
   * @return the site number, or 0 if no number is left
   */
  int register(
      String method,
      int line,
      int index,
      @Nullable String owner,
      @Nullable String name,
      @Nullable String descriptor,
      boolean isStatic,
      boolean isChecked,
      long shape) {
    return numbers.of(
        new Site(
            record.name,
            intern(reference != null ? reference.getMethodName() : method),
            intern(sourceFile),
            reference != null ? Math.max(reference.getLineNumber(), -1) : line,
            reference != null ? -1 : index,
            record,
            owner == null
                ? null
                : binaryNames.computeIfAbsent(owner, o -> o.replace('/', '.').intern()),
            intern(name),
            intern(descriptor),
            isStatic,
            isChecked,
            reference != null ? shape | AccessShape.FRAMELESS : shape));
  }

  /** Sites share their strings across classes, because they are many and outlive their code. */
  private @Nullable String intern(@Nullable String text) {
    return text == null ? null : interned.computeIfAbsent(text, String::intern);
  }
}
