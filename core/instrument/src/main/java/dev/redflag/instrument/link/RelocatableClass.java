package dev.redflag.instrument.link;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.UnmodelledCalls;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An instrumented class file whose constant pool still holds {@link Placeholders}. */
public final class RelocatableClass {
  /** The result for a class that needs no instrumentation. */
  public static final RelocatableClass UNCHANGED = new RelocatableClass(new byte[0], List.of());

  /** A placeholder at an offset in the class file. */
  public record Relocation(int offset, Target target) {}

  private final byte[] bytes;
  private final List<Relocation> relocations;

  /** Takes ownership of a class file. Relocations with the same target must be adjacent. */
  public RelocatableClass(byte[] bytes, List<Relocation> relocations) {
    this.bytes = bytes;
    this.relocations = relocations;
  }

  /** Wraps a class file that needs no linking, or null for an unchanged class. */
  public static RelocatableClass withoutPlaceholders(byte @Nullable [] bytes) {
    return bytes == null ? UNCHANGED : new RelocatableClass(bytes, List.of());
  }

  /** Returns the class file, which callers must not modify. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the placeholders, in the order in which they were issued. */
  public List<Relocation> relocations() {
    return relocations;
  }

  /**
   * Registers the sites with the runtime, and replaces the placeholders in place. A site for which
   * no id is left gets id 0, which is never bound.
   *
   * @param owner the class that holds the sites; null for a JDK class, which has none
   * @return the class file, or null if the class is unchanged
   */
  public byte @Nullable [] link(@Nullable ClassRecord owner) {
    return link(owner, List.of());
  }

  /** Links a class that also has the hooks of features, given the ids that those take. */
  @SuppressWarnings("ReferenceEquality")
  public byte @Nullable [] link(@Nullable ClassRecord owner, List<Integer> hookNumbers) {
    SiteNumbers sites = owner == null ? null : new SiteNumbers(owner);
    ByteBuffer file = ByteBuffer.wrap(bytes);
    Target previous = null;
    int number = 0;
    for (Relocation relocation : relocations) {
      if (relocation.target() != previous) {
        previous = relocation.target();
        number =
            previous instanceof Target.OfHookNumber hook
                ? hookNumbers.get(hook.ordinal())
                : numberOf(previous, sites);
      }
      int offset = relocation.offset();
      file.putInt(offset, Placeholders.withNumber(file.getInt(offset), number));
    }
    return bytes.length == 0 ? null : bytes;
  }

  private static int numberOf(Target target, @Nullable SiteNumbers sites) {
    if (target instanceof Target.OfSite site && sites != null) {
      return sites.of(site.site());
    } else if (target instanceof Target.OfClass used) {
      return used.record().number;
    } else if (target instanceof Target.OfStateMethod method) {
      return method.number();
    } else if (target instanceof Target.OfArrayEffect effect) {
      return effect.number();
    } else if (target instanceof Target.OfUnmodelledCall call) {
      return UnmodelledCalls.number(call.method(), call.position());
    }
    throw new IllegalStateException("a site has no class");
  }
}
