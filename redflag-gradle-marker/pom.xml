<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.redflag</groupId>
    <artifactId>redflag</artifactId>
    <version>0.12.0</version>
  </parent>

  <artifactId>dev.redflag.gradle.plugin</artifactId>
  <packaging>pom</packaging>
  <name>Redflag Gradle Plugin Marker</name>
  <description>Lets Gradle find the plugin by its id, dev.redflag.</description>

  <dependencies>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-gradle-plugin</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
