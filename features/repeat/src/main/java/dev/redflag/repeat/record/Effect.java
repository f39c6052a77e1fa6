package dev.redflag.repeat.record;

/**
 * An action on something that this build has not created and that the user has not named.
 *
 * @param target the address, the program or the file, as the user would name it in an option
 */
public record Effect(Kind kind, String target) {
  /** What an effect reaches. */
  public enum Kind {
    /** A port on loopback on which another process listens. */
    SERVER,
    /** An address outside loopback. */
    HOST,
    /** A file, an embedded database, or the file of a Unix domain socket. */
    FILE,
    /** A program that is started, or a process that gets a signal. */
    PROCESS,
    /** Native code whose effects are unknown. The target is the class that uses it. */
    NATIVE
  }

  /** Returns why a test with this effect is not repeated, as a clause. */
  public String clause() {
    return switch (kind) {
      case SERVER -> "it uses " + target + ", which runs in another process";
      case HOST -> "it uses " + target + ", which is outside loopback";
      case FILE -> "it changes " + target + ", which the build has not created";
      case PROCESS -> "it starts or stops the process " + target;
      case NATIVE -> "it runs native code through " + target;
    };
  }
}
