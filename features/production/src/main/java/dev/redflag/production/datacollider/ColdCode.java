package dev.redflag.production.datacollider;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.options.Options;
import dev.redflag.instrument.cache.Checksums;
import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.instrument.sampling.ColdClass;
import dev.redflag.production.runtime.datacollider.Collider;
import dev.redflag.production.runtime.sampling.RetiredSites;
import dev.redflag.runtime.site.Sites;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Gives classes hooks as they load, which fade before their code is optimized. Thread-safe. */
@NullMarked
final class ColdCode {

  private static final int BYTES_PER_SITE = 200;

  /** These sites may take a tenth of the heap, and leave half of the numbers to the rotation. */
  private static final long MAX_SITES =
      Math.min(RetiredSites.MAX_SITES / 2, Runtime.getRuntime().maxMemory() / 10 / BYTES_PER_SITE);

  private final Collider collider;
  private final Scope scope;
  private final Coverage coverage;
  private final @Nullable ClassCache cache;
  private final ClassRoles roles;
  final LoadingBudget budget;

  /** The hook numbers of each class file, which all its loaders share. Guarded by this. */
  private final Map<String, List<Integer>> numbers = new HashMap<>();

  private int sites;

  ColdCode(
      Collider collider,
      Scope scope,
      Coverage coverage,
      @Nullable ClassCache cache,
      Options options) {
    this.collider = collider;
    this.scope = scope;
    this.coverage = coverage;
    this.cache = cache;
    roles = new ClassRoles(options.reporting().layout());
    budget = new LoadingBudget(options.collide().maxShare(), System.nanoTime());
  }

  /** Returns a class file with its hooks, or null if it gets none. */
  byte @Nullable [] instrument(
      String className, @Nullable ProtectionDomain domain, byte[] classFile) {
    if (!collider.isActive() || scope.of(className) != Scope.Verdict.WHOLE) {
      return null;
    }
    if (!budget.tryAdmit(System.nanoTime(), roles.locationOf(domain).isProject())) {
      return null;
    }
    String key = cache == null ? Checksums.of(classFile) : cache.key(className, classFile, "");
    byte[] woven = cache == null ? null : cache.findBytes(key);
    boolean wasCached = woven != null;
    if (woven == null) {
      woven = ColdClass.weave(classFile);
      if (cache != null) {
        cache.storeBytes(key, woven);
      }
    }
    budget.charge(System.nanoTime(), classFile.length, wasCached, ColdClass.siteCount(woven));
    return woven.length == 0 ? null : link(className, key, woven);
  }

  private synchronized byte @Nullable [] link(String className, String key, byte[] woven) {
    if (sites >= MAX_SITES) {
      coverage.untouched(
          className,
          "the hooks of earlier classes use all the memory that they may; only the rotation can sample it");
      return null;
    }
    List<Integer> known = numbers.computeIfAbsent(key, absent -> new ArrayList<>());
    if (known.isEmpty()) {
      coverage.woven(true);
    }
    return ColdClass.link(
        className,
        woven,
        (ordinal, access, endless) -> {
          if (ordinal == known.size()) {
            known.add(collider.add(access.armed(idOf(access))));
          }
          int number = known.get(ordinal);
          if (number != 0 && Sampling.isSampled(scope, access)) {
            collider.watch(number, !endless);
          } else {
            collider.nearMisses().retire(number);
          }
          return number;
        });
  }

  /**
   * Only a {@code super} call looks its site up again. The many others need their ids only as keys.
   */
  private int idOf(AccessSite access) {
    sites++;
    return access.opcode() == Opcodes.INVOKESPECIAL ? Sites.register(access.site()) : -sites;
  }
}
