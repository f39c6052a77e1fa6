package dev.redflag.analysis;

import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.Finding.Kind;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.RaceClass;
import java.util.List;

/** Findings between two methods, with contexts. */
public final class Races {
  private Races() {}

  public static Finding onField(String variable, String one, String other) {
    return of(variable, Kind.FIELD, one, other);
  }

  /** A race on a JDK object, whose holder may be null. */
  public static Finding onObject(String type, String holder, String one, String other) {
    SharedObject object = new SharedObject(type, holder == null ? one : holder, holder != null);
    return of(type, Kind.OBJECT, one, other)
        .withContext(new FindingContext(Origin.PROJECT, null, null, List.of(), object, null));
  }

  public static Finding inJar(String jar, String variable) {
    return onField(variable, "lib.A.get", "lib.A.put")
        .withContext(new FindingContext(Origin.DEPENDENCY, jar, null, List.of(), null, null));
  }

  private static Finding of(String variable, Kind kind, String one, String other) {
    RaceClass pattern = kind == Kind.OBJECT ? RaceClass.COLLECTION_MISUSE : RaceClass.UNORDERED;
    return new Finding(
        variable + one + other,
        variable,
        kind,
        -1,
        Confidence.PROVED,
        0,
        null,
        pattern,
        null,
        1,
        1,
        null,
        false,
        in(one),
        in(other),
        FindingContext.UNKNOWN);
  }

  private static FindingAccess in(String method) {
    return new FindingAccess(
        true,
        "t",
        List.of(),
        true,
        List.of(method + "(F.java:1)"),
        true,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        AccessContext.UNKNOWN);
  }
}
