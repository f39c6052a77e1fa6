/** Dynamic attach: serves {@code redflag attach} and {@code redflag dump} in a running JVM. */
package dev.redflag.production.attach;
