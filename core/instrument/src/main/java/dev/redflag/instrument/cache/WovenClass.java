package dev.redflag.instrument.cache;

import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.link.RelocatableClass;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of instrumenting an application class, with everything that a report says about it.
 *
 * @param unchecked why no access of the class is checked, if a class file limit prevented it
 * @param lightened the methods that got fewer hooks than they need
 * @param hiddenUses the index of a rule for generated code, once per time that it applied
 */
public record WovenClass(
    RelocatableClass code,
    @Nullable String unchecked,
    List<Coverage.Lightened> lightened,
    List<Integer> hiddenUses) {}
