package dev.redflag.twins.roots;

/** Which twins took part in a race, in their own threads or through others. */
public enum Parties {
  /** At most one did, so an ordinary run can have the same race. */
  ONE_TWIN,
  /** One access is a twin's. The other is by a thread that may have worked for the other twin. */
  TWIN_AND_THIRD,
  BOTH_TWINS
}
