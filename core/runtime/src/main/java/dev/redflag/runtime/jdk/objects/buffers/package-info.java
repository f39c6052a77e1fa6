/**
 * The elements of NIO buffers. Buffers that share an array or direct memory share its locations,
 * whatever their element types are.
 */
package dev.redflag.runtime.jdk.objects.buffers;
