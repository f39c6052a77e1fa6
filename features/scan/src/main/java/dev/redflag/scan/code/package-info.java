/** The scanned classes, and the facts about them that do not depend on a caller. */
@NullMarked
package dev.redflag.scan.code;

import org.jspecify.annotations.NullMarked;
