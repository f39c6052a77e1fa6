/**
 * What a method does to the state of a receiver of a given class. {@link EffectResolver} derives a
 * {@link StateEffect} from the table, {@link ClassEffects} caches it per class, and {@link
 * SiteEffects} caches it per call site. Nothing in this package checks an access.
 */
package dev.redflag.runtime.jdk.objects.effects;
