package dev.redflag.cli.status;

import java.io.IOException;

/** A command that cannot be carried out: a sentence without its full stop, and an exit status. */
public final class CommandException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  public CommandException(int status, String sentence) {
    super(sentence);
    this.status = status;
  }

  /** Returns a usage error. */
  public static CommandException usage(String sentence) {
    return new CommandException(ExitStatus.WRONG_USE, sentence);
  }

  /** The folder for temporary files cannot be used. */
  public static CommandException ofTemporaryFolder(IOException e) {
    return usage(
        "cannot use the temporary directory ("
            + e
            + "); choose another one with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR");
  }

  /** See {@link ExitStatus}. */
  public int status() {
    return status;
  }
}
