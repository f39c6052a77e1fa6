package dev.redflag.agent.guard;

/**
 * An action on something that this build has not created and that the user has not named.
 *
 * @param target the address, the program or the file, as the user would name it in an option
 */
public record Effect(Kind kind, String target) {
  /** What an effect reaches. */
  public enum Kind {
    /** A port on loopback that was open before the build. */
    SERVER,
    /** An address outside loopback. */
    HOST,
    /** A file, an embedded database, or the file of a Unix domain socket. */
    FILE,
    /** A program that is started, or a process that gets a signal. */
    PROCESS
  }

  boolean isConnection() {
    return kind == Kind.SERVER || kind == Kind.HOST;
  }

  /** Returns why a test with this effect is not repeated, as a clause. */
  public String clause() {
    return switch (kind) {
      case SERVER -> "it uses " + target + ", which ran before the build";
      case HOST -> "it uses " + target + ", which is outside loopback";
      case FILE -> "it changes " + target + ", which the build has not created";
      case PROCESS -> "it starts or stops the process " + target;
    };
  }
}
