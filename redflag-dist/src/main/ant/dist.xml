<?xml version="1.0" encoding="UTF-8"?>
<!-- Assembles the archives. The POM passes root, out, version and the path of each dependency. -->
<project name="dist" default="archives">
  <property name="name" value="redflag-${version}"/>
  <property name="stage" location="${out}/stage/${name}"/>
  <property name="group" location="${stage}/repository/dev/redflag"/>

  <!-- Puts a module's POM and jars into the Maven repository. -->
  <macrodef name="publish">
    <attribute name="module"/>
    <attribute name="artifact" default="@{module}"/>
    <sequential>
      <copy file="${root}/@{module}/target/flattened-pom.xml"
            tofile="${group}/@{artifact}/${version}/@{artifact}-${version}.pom"/>
      <copy todir="${group}/@{artifact}/${version}">
        <fileset dir="${root}/@{module}/target" includes="@{artifact}-${version}*.jar" excludes="*-shaded.jar"/>
      </copy>
      <echo file="${group}/@{artifact}/maven-metadata.xml"><![CDATA[<metadata>
  <groupId>dev.redflag</groupId>
  <artifactId>@{artifact}</artifactId>
  <versioning>
    <latest>${version}</latest>
    <release>${version}</release>
    <versions><version>${version}</version></versions>
  </versioning>
</metadata>
]]></echo>
    </sequential>
  </macrodef>

  <macrodef name="completion">
    <attribute name="shell"/>
    <attribute name="file"/>
    <sequential>
      <java jar="${stage}/lib/redflag-cli.jar" fork="true" failonerror="true" logError="true"
            output="${stage}/completion/@{file}">
        <arg line="completion @{shell}"/>
      </java>
    </sequential>
  </macrodef>

  <target name="stage">
    <delete dir="${out}/stage"/>
    <copy todir="${stage}">
      <fileset dir="${root}" includes="README.md,CHANGELOG.md,CONTRIBUTING.md,LICENSE,NOTICE,docs/**,examples/**"/>
      <fileset dir="${root}/redflag-dist/src/main" includes="bin/*"/>
    </copy>
    <fixcrlf srcdir="${stage}/bin" includes="*.cmd" eol="crlf"/>
    <copy todir="${stage}/lib" file="${root}/redflag-agent/target/redflag.jar"/>
    <copy todir="${stage}/lib" file="${root}/redflag-cli/target/redflag-cli.jar"/>

    <mkdir dir="${stage}/completion"/>
    <completion shell="bash" file="redflag.bash"/>
    <completion shell="zsh" file="_redflag"/>

    <publish module="redflag-api"/>
    <publish module="redflag-junit"/>
    <publish module="redflag-maven-plugin"/>
    <publish module="redflag-gradle-plugin"/>
    <publish module="redflag-gradle-marker" artifact="dev.redflag.gradle.plugin"/>
    <echo file="${group}/maven-metadata.xml"><![CDATA[<metadata>
  <plugins>
    <plugin><name>Redflag</name><prefix>redflag</prefix><artifactId>redflag-maven-plugin</artifactId></plugin>
  </plugins>
</metadata>
]]></echo>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${stage}/repository"/>
    </checksum>
  </target>

  <!-- The licence texts that the libraries in redflag-cli.jar ship. NOTICE lists all libraries. -->
  <macrodef name="licence">
    <attribute name="of"/>
    <attribute name="jar"/>
    <sequential>
      <unzip src="@{jar}" dest="${stage}/licenses/@{of}" failOnEmptyArchive="true">
        <patternset includes="META-INF/**/LICENSE*"/>
        <regexpmapper from="^META-INF/(?:maven/.*/|licenses/)?(.*)$$" to="\1" handledirsep="true"/>
      </unzip>
    </sequential>
  </macrodef>

  <target name="licences" depends="stage">
    <licence of="postgresql-jdbc" jar="${org.postgresql:postgresql:jar}"/>
    <licence of="sqlite-jdbc" jar="${org.xerial:sqlite-jdbc:jar}"/>
    <licence of="flyway" jar="${org.flywaydb:flyway-core:jar}"/>
    <licence of="slf4j" jar="${org.slf4j:slf4j-api:jar}"/>
    <licence of="checker-qual" jar="${org.checkerframework:checker-qual:jar}"/>
  </target>

  <target name="archives" depends="licences">
    <delete>
      <fileset dir="${out}" includes="redflag-*.zip,redflag-*.tar.gz"/>
    </delete>
    <zip destfile="${out}/${name}.zip">
      <zipfileset dir="${stage}" prefix="${name}" excludes="bin/redflag,examples/*.sh"/>
      <zipfileset dir="${stage}" prefix="${name}" includes="bin/redflag,examples/*.sh" filemode="755"/>
    </zip>
    <tar destfile="${out}/${name}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${stage}" prefix="${name}" excludes="bin/redflag,examples/*.sh"/>
      <tarfileset dir="${stage}" prefix="${name}" includes="bin/redflag,examples/*.sh" filemode="755"/>
    </tar>
  </target>
</project>
