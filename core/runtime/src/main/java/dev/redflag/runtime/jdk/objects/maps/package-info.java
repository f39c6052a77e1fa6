/**
 * The values of a map as separate locations. {@link MapPlaces} finds the slot of a value without
 * calling the map, {@link EntryMaps} finds the map of an entry, and {@link MapValues} checks the
 * access.
 */
package dev.redflag.runtime.jdk.objects.maps;
