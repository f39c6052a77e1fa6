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

  <artifactId>redflag-agent</artifactId>
  <description>The agent: one jar that a user handles, target/redflag.jar.</description>

  <dependencies>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-record</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-detectors</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-agent-core</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-predict</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-explore</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-twins</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-rehearsals</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-production</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-deep</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.redflag</groupId>
      <artifactId>redflag-testkit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.felix</groupId>
      <artifactId>org.apache.felix.framework</artifactId>
      <version>8.1.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-loader</artifactId>
      <version>4.2.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.agent</artifactId>
      <version>0.8.16</version>
      <classifier>runtime</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- This code runs while the agent starts, when bootstrap methods are expensive. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- The part for the agent's own loader, with the libraries under names of ours. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>hidden-part</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/hidden.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>dev.redflag:redflag-runtime</exclude>
                  <exclude>dev.redflag:redflag-detectors</exclude>
                  <exclude>dev.redflag:redflag-*-runtime</exclude>
                  <exclude>com.google.errorprone:*</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>dev.redflag:redflag-agent-core</artifact>
                  <excludes>
                    <exclude>dev/redflag/agent/boot/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <!-- Each feature names itself in a file of this name. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>dev/redflag/agent/mode/features.txt</resource>
                </transformer>
              </transformers>
              <relocations>
                <relocation>
                  <pattern>org.apache.commons.io</pattern>
                  <shadedPattern>dev.redflag.shaded.io</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.objectweb.asm</pattern>
                  <shadedPattern>dev.redflag.shaded.asm</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.gson</pattern>
                  <shadedPattern>dev.redflag.shaded.gson</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The jar: the boot loader's part as classes, the rest where no other loader looks for it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>agent-jar</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- Unpacked first, because Ant would read the archive's index again for each mapped entry. -->
                <delete dir="${project.build.directory}/hidden"/>
                <unzip src="${project.build.directory}/hidden.jar" dest="${project.build.directory}/hidden">
                  <patternset excludes="META-INF/**"/>
                  <firstmatchmapper>
                    <globmapper from="*.class" to="*.classdata"/>
                    <identitymapper/>
                  </firstmatchmapper>
                </unzip>
                <!-- Maven gives all entries one fixed date, so Ant would take an old jar for up to date. -->
                <delete file="${project.build.directory}/redflag.jar"/>
                <!-- Uncompressed, because every JVM would inflate several hundred classes at its start. -->
                <jar destfile="${project.build.directory}/redflag.jar" update="false" filesetmanifest="skip" compress="false">
                  <manifest>
                    <attribute name="Implementation-Title" value="Redflag"/>
                    <attribute name="Implementation-Version" value="${project.version}"/>
                    <attribute name="Premain-Class" value="dev.redflag.agent.boot.PreMain"/>
                    <attribute name="Agent-Class" value="dev.redflag.agent.boot.PreMain"/>
                    <attribute name="Boot-Class-Path" value="redflag.jar"/>
                    <attribute name="Can-Retransform-Classes" value="true"/>
                    <attribute name="Can-Redefine-Classes" value="true"/>
                  </manifest>
                  <metainf dir="${maven.multiModuleProjectDirectory}" includes="LICENSE,NOTICE"/>
                  <zipfileset src="${dev.redflag:redflag-runtime:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${dev.redflag:redflag-detectors:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${dev.redflag:redflag-production-runtime:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${dev.redflag:redflag-explore-runtime:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${dev.redflag:redflag-predict-runtime:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${dev.redflag:redflag-record-runtime:jar}" excludes="META-INF/**"/>
                  <zipfileset src="${dev.redflag:redflag-agent-core:jar}" includes="dev/redflag/agent/boot/**"/>
                  <zipfileset dir="${project.build.directory}/hidden" prefix="redflag-agent"/>
                </jar>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Names the dependencies' files for the tests. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>properties</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <felix>${org.apache.felix:org.apache.felix.framework:jar}</felix>
            <jacoco>${org.jacoco:org.jacoco.agent:jar:runtime}</jacoco>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
