/**
 * What twins and rehearsals share: they hide their own work from the detector, read and copy the
 * program's objects, and give a second thread the context of the first.
 */
@NullMarked
package dev.redflag.twins.shared;

import org.jspecify.annotations.NullMarked;
