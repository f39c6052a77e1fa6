/**
 * The model of roles: which objects an application shares, and when it calls a method. The facts
 * about frameworks and names are in {@code roles.txt}.
 */
@NullMarked
package dev.redflag.instrument.roles;

import org.jspecify.annotations.NullMarked;
