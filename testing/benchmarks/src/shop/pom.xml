<?xml version="1.0" encoding="UTF-8"?>
<!-- The project that the benchmark of the features generates. The profile adds the plugin. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>shop</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>5.11.4</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <version>2.3.232</version>
    </dependency>
  </dependencies>

  <!-- The build has a local repository of its own, which the user's fills without a download. -->
  <repositories>
    <repository><id>user</id><url>file://${user.home}/.m2/repository</url></repository>
  </repositories>
  <pluginRepositories>
    <pluginRepository><id>redflag</id><url>@REPOSITORY@</url></pluginRepository>
    <pluginRepository><id>user</id><url>file://${user.home}/.m2/repository</url></pluginRepository>
  </pluginRepositories>

  <build>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version></plugin>
      <plugin><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>checked</id>
      <build>
        <plugins>
          <plugin>
            <groupId>dev.redflag</groupId>
            <artifactId>redflag-maven-plugin</artifactId>
            <version>@VERSION@</version>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
