package dev.redflag.text;

import java.io.IOException;

/** Text that cannot be accepted. The message names the file and the cause, without a full stop. */
public final class TextException extends IOException {
  private static final long serialVersionUID = 1L;

  TextException(String message) {
    super(message);
  }
}
