package dev.redflag.instrument.cache;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.config.ArrayMethods;
import dev.redflag.instrument.link.RelocatableClass;
import dev.redflag.instrument.link.RelocatableClass.Relocation;
import dev.redflag.instrument.link.Target;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stores a {@link RelocatableClass}, with each target by name instead of by number. */
final class RelocatableFormat {
  private static final int SAME_TARGET = 0;
  private static final int SITE = 1;
  private static final int CLASS = 2;
  private static final int STATE_METHOD = 3;
  private static final int ARRAY_EFFECT = 4;
  private static final int UNMODELLED_CALL = 5;
  private static final int HOOK_NUMBER = 6;

  private RelocatableFormat() {}

  @SuppressWarnings("ReferenceEquality")
  static void write(EntryWriter out, RelocatableClass woven) {
    out.number(woven.relocations().size());
    Target previous = null;
    for (Relocation relocation : woven.relocations()) {
      out.number(relocation.offset());
      if (relocation.target() == previous) {
        out.number(SAME_TARGET);
      } else {
        previous = relocation.target();
        writeTarget(out, previous);
      }
    }
    out.bytes(woven.bytes());
  }

  private static void writeTarget(EntryWriter out, Target target) {
    if (target instanceof Target.OfSite of) {
      Site site = of.site();
      out.number(SITE).string(site.method()).string(site.file());
      out.number(site.line()).number(site.index());
      out.string(site.fieldOwner()).string(site.field()).string(site.descriptor());
      out.flag(site.isStatic()).flag(site.checked()).number(site.shape());
    } else if (target instanceof Target.OfClass used) {
      out.number(CLASS).string(used.record().name.replace('.', '/'));
    } else if (target instanceof Target.OfStateMethod of) {
      StateTable.Method method = StateTable.method(of.number());
      out.number(STATE_METHOD).string(method.name()).string(method.parameters());
    } else if (target instanceof Target.OfArrayEffect effect) {
      out.number(ARRAY_EFFECT).number(effect.opcode()).string(effect.owner());
      out.string(effect.name()).string(effect.descriptor()).number(effect.index());
    } else if (target instanceof Target.OfUnmodelledCall call) {
      out.number(UNMODELLED_CALL).string(call.method()).string(call.position());
    } else if (target instanceof Target.OfHookNumber hook) {
      out.number(HOOK_NUMBER).number(hook.ordinal());
    }
  }

  /** Reads a class. The context is null for a JDK class, which names no sites or classes. */
  static RelocatableClass read(
      EntryReader in, @Nullable ClassContext context, ArrayMethods arrays) {
    int count = in.number();
    List<Relocation> relocations = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int offset = in.number();
      int kind = in.number();
      Target target =
          switch (kind) {
            case SAME_TARGET -> relocations.get(i - 1).target();
            case SITE -> readSite(in, Objects.requireNonNull(context).record());
            case CLASS ->
                new Target.OfClass(
                    Objects.requireNonNull(Objects.requireNonNull(context).recordOf(in.string())));
            case STATE_METHOD ->
                new Target.OfStateMethod(StateTable.number(in.string(), in.string()));
            case ARRAY_EFFECT -> readArrayEffect(in, arrays);
            case UNMODELLED_CALL -> new Target.OfUnmodelledCall(in.string(), in.string());
            case HOOK_NUMBER -> new Target.OfHookNumber(in.number());
            default -> throw new IllegalArgumentException("unknown target " + kind);
          };
      relocations.add(new Relocation(offset, target));
    }
    return new RelocatableClass(in.bytes(), relocations);
  }

  private static Target readSite(EntryReader in, ClassRecord owner) {
    return new Target.OfSite(
        new Site(
            owner.name,
            in.string(),
            in.nullableString(),
            in.number(),
            in.number(),
            owner,
            in.nullableString(),
            in.nullableString(),
            in.nullableString(),
            in.flag(),
            in.flag(),
            in.longNumber()));
  }

  private static Target readArrayEffect(EntryReader in, ArrayMethods arrays) {
    int opcode = in.number();
    String owner = in.string();
    String name = in.string();
    String descriptor = in.string();
    int index = in.number();
    int number = arrays.find(opcode, owner, name, descriptor).numbers()[index];
    return new Target.OfArrayEffect(opcode, owner, name, descriptor, index, number);
  }
}
