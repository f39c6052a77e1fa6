package dev.redflag.production.instrument.sampling;

import dev.redflag.instrument.cache.EntryReader;
import dev.redflag.instrument.cache.EntryWriter;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.link.RelocatableClass;
import dev.redflag.instrument.link.Target;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A class with hooks at its {@link ColdAccesses}, in a form that the class cache can store. */
@NullMarked
public final class ColdClass {

  /** Gives the sites of a class their numbers. */
  public interface Linker {

    /** Returns the number for the hook of a site, given its position among those of the class. */
    int numberOf(int ordinal, AccessSite access, boolean endless);
  }

  private ColdClass() {}

  /** Instruments a class file. The result is empty if the class gets no hook. */
  public static byte[] weave(byte[] classFile) {
    SiteWeaver weaver = new SiteWeaver(classFile);
    List<ColdAccesses.Choice> chosen = ColdAccesses.in(weaver);
    if (chosen.isEmpty()) {
      return new byte[0];
    }
    Placeholders placeholders = new Placeholders(weaver.reader());
    IdentityHashMap<AccessSite, Integer> hooks = new IdentityHashMap<>();
    for (ColdAccesses.Choice choice : chosen) {
      hooks.put(choice.access(), placeholders.of(new Target.OfHookNumber(hooks.size())));
    }
    RelocatableClass woven = placeholders.collect(weaver.weave(hooks));
    EntryWriter out = new EntryWriter().number(chosen.size()).bytes(woven.bytes());
    for (int i = 0; i < chosen.size(); i++) {
      AccessSite access = chosen.get(i).access();
      out.number(woven.relocations().get(i).offset());
      out.number(access.opcode()).flag(chosen.get(i).endless());
      out.string(access.method())
          .string(access.file())
          .number(access.line())
          .number(access.index());
      out.string(access.fieldOwner()).string(access.field()).string(access.type());
      out.number(access.shape());
    }
    return out.toByteArray();
  }

  /** Returns the number of hooks in a result of {@link #weave}. */
  public static int siteCount(byte[] woven) {
    return woven.length == 0 ? 0 : new EntryReader(woven).number();
  }

  /** Returns the class file for a result of {@link #weave} that is not empty. */
  public static byte[] link(String className, byte[] woven, Linker linker) {
    EntryReader in = new EntryReader(woven);
    int count = in.number();
    byte[] classFile = in.bytes();
    ByteBuffer constants = ByteBuffer.wrap(classFile);
    for (int i = 0; i < count; i++) {
      int offset = in.number();
      int opcode = in.number();
      boolean endless = in.flag();
      AccessSite access =
          new AccessSite(
              className,
              in.string(),
              "",
              in.nullableString(),
              in.number(),
              in.number(),
              opcode,
              in.nullableString(),
              in.nullableString(),
              in.nullableString(),
              in.longNumber(),
              null,
              false);
      constants.putInt(offset, linker.numberOf(i, access, endless));
    }
    return classFile;
  }
}
