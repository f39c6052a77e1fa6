package dev.redflag.build;

/** A reason to fail the build. Its message is complete and names the remedy. */
public final class BuildException extends Exception {
  private static final long serialVersionUID = 1L;

  public BuildException(String message) {
    super(message);
  }

  public BuildException(String message, Throwable cause) {
    super(message + " (" + cause.getMessage() + ")", cause);
  }
}
