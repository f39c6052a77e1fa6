package dev.redflag.analysis.finding;

import dev.redflag.analysis.finding.Finding.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The elements of the code whose annotations speak for a finding: the field, its class, and the
 * methods of both accesses; for an array element or a JDK object, which no field names, the class
 * that both accesses are in.
 */
public final class Elements {
  private static final String LAMBDA = "lambda$";

  private Elements() {}

  /** Classes, fields as {@code a.B.f}, methods as {@code a.B.m()}. */
  static List<String> of(Finding finding) {
    List<String> elements = new ArrayList<>();
    String ofCurrent = method(finding.current());
    String ofEarlier = method(finding.earlier());
    if (finding.kind() == Kind.FIELD || finding.kind() == Kind.STATIC) {
      elements.add(finding.variable());
      elements.add(FindingNames.declaringClass(finding));
    } else if (className(ofCurrent).equals(className(ofEarlier))) {
      elements.add(className(ofCurrent));
    }
    elements.add(ofCurrent);
    elements.add(ofEarlier);
    return elements;
  }

  private static String className(String method) {
    return method.substring(0, Math.max(0, method.lastIndexOf('.')));
  }

  /** The method that makes an access; of a lambda the method that it stands in. */
  private static String method(FindingAccess access) {
    return access.stack().isEmpty() ? "" : method(access.stack().get(0));
  }

  /** Returns the element whose annotations cover an access at a stack frame. */
  public static String method(String frame) {
    String qualified = frame.substring(0, frame.indexOf('('));
    int dot = qualified.lastIndexOf('.');
    return method(qualified.substring(0, Math.max(dot, 0)), qualified.substring(dot + 1));
  }

  /** Returns the element whose annotations cover the accesses in a method. */
  public static String method(String className, String method) {
    String name = NormalizedNames.method(method);
    if (name.startsWith(LAMBDA)) {
      name = name.substring(LAMBDA.length());
      name = name.equals("new") ? "<init>" : name;
    }
    return className + '.' + name + "()";
  }
}
