package dev.redflag.agent.mode.libraries;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;

/**
 * The artifacts that have a {@link LibraryField} or a {@link LibraryMethod}, each with its oldest
 * supported release.
 */
public enum Library {
  PLATFORM_LAUNCHER("JUnit", "org.junit.platform:junit-platform-launcher", "1.4"),
  PLATFORM_ENGINE("JUnit", "org.junit.platform:junit-platform-engine", "1.4"),
  JUPITER("JUnit", "org.junit.jupiter:junit-jupiter-engine", "5.4"),
  JUPITER_PARAMS("JUnit", "org.junit.jupiter:junit-jupiter-params", "5.4"),
  JUNIT4("JUnit", "junit:junit", "4.12"),
  TESTNG("TestNG", "org.testng:testng", "6.14"),
  MOCKITO("Mockito", "org.mockito:mockito-core", "2.23"),
  SPRING_TEST("Spring", "org.springframework:spring-test", "5.1"),
  QUARKUS("Quarkus", "io.quarkus.arc:arc", "1.0"),
  RESTEASY("RESTEasy", "org.jboss.resteasy:resteasy-core", "4.0"),
  NARAYANA("Narayana", "org.jboss.narayana.jta:narayana-jta", "5.9"),
  MYBATIS("MyBatis", "org.mybatis:mybatis", "3.5"),
  POSTGRESQL("the driver of PostgreSQL", "org.postgresql:postgresql", "42.2");

  private final String title;

  /** The group and the artifact in a Maven repository. */
  public final String artifact;

  /** The major and the minor version. */
  public final String oldest;

  Library(String title, String artifact, String oldest) {
    this.title = title;
    this.artifact = artifact;
    this.oldest = oldest;
  }

  /** Adds the one line of this JVM about a release that lacks a field or a method. */
  public void reportUnsupported() {
    RunNotices.add(
        Notice.Kind.UNSUPPORTED, unsupported() + ", and leaves out what needs its private names.");
  }

  /** Returns the clause for a release that lacks a field. */
  public String unsupported() {
    return "Redflag does not support this version of " + title;
  }
}
