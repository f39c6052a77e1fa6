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

  <artifactId>redflag-cli</artifactId>
  <description>The redflag command, target/redflag-cli.jar.</description>

  <properties>
    <excluded>postgresql</excluded>
    <frameworks>${project.build.directory}/frameworks</frameworks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-agent</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-scan</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-trace</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-pairs</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-fleet</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-testkit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-api</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-junit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <!-- Later releases print unrelated text into the output of the tests. -->
      <version>1.9.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The test frameworks under which the tests of twins run their samples. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>frameworks</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <artifactItems>
                <artifactItem><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version><outputDirectory>${frameworks}/h2</outputDirectory></artifactItem>
                <artifactItem><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version><outputDirectory>${frameworks}/jdbc</outputDirectory></artifactItem>
                <artifactItem><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>7.1.0</version><outputDirectory>${frameworks}/jdbc</outputDirectory></artifactItem>
                <artifactItem><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId><version>4.0.7</version><outputDirectory>${frameworks}/queues</outputDirectory></artifactItem>
                <artifactItem><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>7.3.4.Final</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId><version>2.0.1</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>3.6.3.Final</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId><version>8.0.0.Final</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-api</artifactId><version>3.2.1</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>3.2.1</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>io.agroal</groupId><artifactId>agroal-narayana</artifactId><version>3.2.1</version><outputDirectory>${frameworks}/jta</outputDirectory></artifactItem>
                <artifactItem><groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent</artifactId><version>2.34.0</version><outputDirectory>${frameworks}/agents</outputDirectory><destFileName>opentelemetry.jar</destFileName></artifactItem>
                <artifactItem><groupId>co.elastic.apm</groupId><artifactId>elastic-apm-agent</artifactId><version>1.55.1</version><outputDirectory>${frameworks}/agents</outputDirectory><destFileName>elastic.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><version>0.8.16</version><classifier>runtime</classifier><outputDirectory>${frameworks}/agents</outputDirectory><destFileName>jacoco.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.aspectj</groupId><artifactId>aspectjweaver</artifactId><version>1.9.27</version><outputDirectory>${frameworks}/agents</outputDirectory><destFileName>aspectj.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.clojure</groupId><artifactId>clojure</artifactId><version>1.12.8</version><outputDirectory>${frameworks}/clojure</outputDirectory></artifactItem>
                <artifactItem><groupId>org.clojure</groupId><artifactId>spec.alpha</artifactId><version>0.6.249</version><outputDirectory>${frameworks}/clojure</outputDirectory></artifactItem>
                <artifactItem><groupId>org.clojure</groupId><artifactId>core.specs.alpha</artifactId><version>0.5.81</version><outputDirectory>${frameworks}/clojure</outputDirectory></artifactItem>
                <artifactItem><groupId>net.jodah</groupId><artifactId>typetools</artifactId><version>0.7.0</version><outputDirectory>${frameworks}/inspecting</outputDirectory></artifactItem>
                <artifactItem><groupId>org.modelmapper</groupId><artifactId>modelmapper</artifactId><version>3.2.8</version><outputDirectory>${frameworks}/inspecting</outputDirectory></artifactItem>
                <artifactItem><groupId>org.openjdk.jol</groupId><artifactId>jol-core</artifactId><version>0.17</version><outputDirectory>${frameworks}/inspecting</outputDirectory></artifactItem>
                <artifactItem><groupId>junit</groupId><artifactId>junit</artifactId><version>3.8.2</version><outputDirectory>${frameworks}/junit3</outputDirectory></artifactItem>
                <artifactItem><groupId>junit</groupId><artifactId>junit</artifactId><version>4.5</version><outputDirectory>${frameworks}/junit4-oldest</outputDirectory></artifactItem>
                <artifactItem><groupId>junit</groupId><artifactId>junit</artifactId><version>4.11</version><outputDirectory>${frameworks}/junit4-old</outputDirectory></artifactItem>
                <artifactItem><groupId>org.hamcrest</groupId><artifactId>hamcrest-core</artifactId><version>1.3</version><outputDirectory>${frameworks}/junit4-old</outputDirectory></artifactItem>
                <artifactItem><groupId>org.junit.platform</groupId><artifactId>junit-platform-console-standalone</artifactId><version>1.4.2</version><outputDirectory>${frameworks}/junit5-old</outputDirectory></artifactItem>
                <artifactItem><groupId>org.junit.platform</groupId><artifactId>junit-platform-console-standalone</artifactId><version>${junit.version}</version><outputDirectory>${frameworks}/junit6</outputDirectory></artifactItem>
                <artifactItem><groupId>org.testng</groupId><artifactId>testng</artifactId><version>6.14.3</version><outputDirectory>${frameworks}/testng6</outputDirectory></artifactItem>
                <artifactItem><groupId>com.beust</groupId><artifactId>jcommander</artifactId><version>1.72</version><outputDirectory>${frameworks}/testng6</outputDirectory></artifactItem>
                <artifactItem><groupId>org.testng</groupId><artifactId>testng</artifactId><version>7.13.0</version><outputDirectory>${frameworks}/testng7</outputDirectory></artifactItem>
                <artifactItem><groupId>org.jcommander</groupId><artifactId>jcommander</artifactId><version>2.0</version><outputDirectory>${frameworks}/testng7</outputDirectory></artifactItem>
                <artifactItem><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><outputDirectory>${frameworks}/testng7</outputDirectory></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version><outputDirectory>${frameworks}/testng7</outputDirectory></artifactItem>
                <artifactItem><groupId>org.junit.support</groupId><artifactId>testng-engine</artifactId><version>1.1.1</version><outputDirectory>${frameworks}/testng-engine</outputDirectory></artifactItem>
                <artifactItem><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>5.25.0</version><outputDirectory>${frameworks}/mockito</outputDirectory></artifactItem>
                <artifactItem><groupId>org.mockito</groupId><artifactId>mockito-junit-jupiter</artifactId><version>5.25.0</version><outputDirectory>${frameworks}/mockito</outputDirectory></artifactItem>
                <artifactItem><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>1.18.18</version><outputDirectory>${frameworks}/mockito</outputDirectory></artifactItem>
                <artifactItem><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>1.18.18</version><outputDirectory>${frameworks}/mockito</outputDirectory></artifactItem>
                <artifactItem><groupId>org.objenesis</groupId><artifactId>objenesis</artifactId><version>3.7</version><outputDirectory>${frameworks}/mockito</outputDirectory></artifactItem>
                <artifactItem><groupId>com.google.inject</groupId><artifactId>guice</artifactId><version>7.0.0</version><outputDirectory>${frameworks}/guice</outputDirectory></artifactItem>
                <artifactItem><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>31.0.1-jre</version><outputDirectory>${frameworks}/guice</outputDirectory></artifactItem>
                <artifactItem><groupId>com.google.guava</groupId><artifactId>failureaccess</artifactId><version>1.0.1</version><outputDirectory>${frameworks}/guice</outputDirectory></artifactItem>
                <artifactItem><groupId>jakarta.inject</groupId><artifactId>jakarta.inject-api</artifactId><version>2.0.1</version><outputDirectory>${frameworks}/guice</outputDirectory></artifactItem>
                <artifactItem><groupId>aopalliance</groupId><artifactId>aopalliance</artifactId><version>1.0</version><outputDirectory>${frameworks}/guice</outputDirectory></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- The oracle and the trace writer, which only tests need. -->
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/../features/trace/src/test/fixtures</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>--add-exports</arg>
            <arg>java.base/jdk.internal.misc=ALL-UNNAMED</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>command-jar</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/redflag-cli.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>com.google.errorprone:*</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/*</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>META-INF/licenses/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>java/redflag/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${maven.multiModuleProjectDirectory}/NOTICE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.redflag.cli.Main</mainClass>
                  <manifestEntries>
                    <!-- SQLite loads native code, of which JDK 24 and newer would warn. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Implementation-Title>Redflag</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Add-Exports>java.base/jdk.internal.misc java.base/jdk.internal.vm.annotation</Add-Exports>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Commands that tests run save their results, which must not displace the user's. -->
          <environmentVariables>
            <XDG_CACHE_HOME>${project.build.directory}/user-cache</XDG_CACHE_HOME>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <excludedGroups>${excluded} | ${full.excluded} | ${databases.excluded}</excludedGroups>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn -P postgresql verify -pl redflag-cli -am: fetches a PostgreSQL and starts it. -->
      <id>postgresql</id>
      <properties>
        <it.classes>*IT</it.classes>
        <excluded>no-such-tag</excluded>
      </properties>
    </profile>
    <profile>
      <!--
        Fuzzes one parser with Jazzer. The formats are the constants of the test class Format.
        mvn -P fuzz -pl redflag-cli -am process-test-classes -Dfuzz.format=rules -Dfuzz.seconds=600
        An input that fails is saved in redflag-cli/target/fuzz/FORMAT.
      -->
      <id>fuzz</id>
      <properties>
        <fuzz.format>options</fuzz.format>
        <fuzz.seconds>600</fuzz.seconds>
        <fuzz.directory>${project.build.directory}/fuzz/${fuzz.format}</fuzz.directory>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>0.30.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>fuzz</id>
                <phase>process-test-classes</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <mkdir dir="${fuzz.directory}/corpus"/>
                    <java classname="com.code_intelligence.jazzer.Jazzer" fork="true"
                          failonerror="true" dir="${project.basedir}" classpathref="maven.test.classpath">
                      <jvmarg line="-Xmx512m -XX:+UseSerialGC ${boot.opens}"/>
                      <arg value="--target_class=dev.redflag.cli.formats.FormatFuzzer"/>
                      <arg value="--target_args=${fuzz.format} ${fuzz.directory}"/>
                      <arg value="--instrumentation_includes=dev.redflag.**"/>
                      <arg value="--reproducer_path=${fuzz.directory}"/>
                      <arg value="-artifact_prefix=${fuzz.directory}/"/>
                      <arg value="-max_total_time=${fuzz.seconds}"/>
                      <arg value="-timeout=10"/>
                      <arg value="${fuzz.directory}/corpus"/>
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
