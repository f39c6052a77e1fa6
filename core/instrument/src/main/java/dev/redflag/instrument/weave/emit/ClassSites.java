package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.link.SharedStrings;
import dev.redflag.instrument.link.Target;
import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.UnmodelledCalls;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes the sites of one class. They are registered when the class is linked. */
@NullMarked
public final class ClassSites {
  private final ClassRecord record;
  private final Placeholders placeholders;

  /** For the class of a method reference, the position of the reference, which all sites use. */
  private final @Nullable StackTraceElement reference;

  private final Map<String, String> binaryNames = new HashMap<>();

  private @Nullable String sourceFile;

  ClassSites(ClassRecord record, Placeholders placeholders, @Nullable StackTraceElement reference) {
    this.record = record;
    this.placeholders = placeholders;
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
   * Adds a site.
   *
   * @param shape the {@link AccessShape} of the access, or 0 if the site is not an access
   * @return the placeholder for the site id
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
    Site site =
        new Site(
            record.name,
            intern(reference != null ? reference.getMethodName() : method),
            intern(sourceFile),
            reference != null ? Math.max(reference.getLineNumber(), -1) : line,
            reference != null ? -1 : index,
            record,
            owner == null ? null : binaryName(owner),
            intern(name),
            intern(descriptor),
            isStatic,
            isChecked,
            reference != null ? shape | AccessShape.FRAMELESS : shape);
    return placeholders.of(new Target.OfSite(site));
  }

  /** Sites share their strings across classes, because they are many and outlive their code. */
  private static @Nullable String intern(@Nullable String text) {
    return text == null ? null : SharedStrings.of(text);
  }

  private String binaryName(String internalName) {
    String name = binaryNames.get(internalName);
    if (name == null) {
      name = SharedStrings.of(internalName.replace('/', '.'));
      binaryNames.put(internalName, name);
    }
    return name;
  }
}
