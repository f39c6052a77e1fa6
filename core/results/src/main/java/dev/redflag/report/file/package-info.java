/** Protects existing files from being replaced by reports. */
@NullMarked
package dev.redflag.report.file;

import org.jspecify.annotations.NullMarked;
