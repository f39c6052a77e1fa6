package dev.redflag.instrument.classfile;

import org.jspecify.annotations.NullMarked;

/** What an access to a field requires. */
@NullMarked
public enum FieldKind {
  /** A race check. */
  PLAIN,
  /** A happens-before edge. */
  VOLATILE,
  /** Nothing. */
  FINAL,
  /** The declaration is not known yet, so the hook resolves the field when the site first runs. */
  UNKNOWN
}
