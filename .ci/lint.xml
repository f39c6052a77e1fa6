<?xml version="1.0" encoding="UTF-8"?>
<!--
  Compiles the new source files of one module a second time, with Error Prone, against the classes
  that Maven has built. The compiler plugin cannot read a list of files to leave out; Ant can.
-->
<project name="lint" default="lint">
  <macrodef name="check">
    <attribute name="sources"/>
    <attribute name="checks"/>
    <sequential>
      <javac srcdir="${lint.root}" sourcepath="" destdir="${lint.output}" fork="true"
             encoding="UTF-8" includeantruntime="false" classpathref="maven.test.classpath"
             createMissingPackageInfoClass="false" excludesfile="${lint.root}/.ci/lint-exempt.txt">
        <include name="${lint.module}/@{sources}/**/*.java"/>
        <!-- Programs that race on purpose. -->
        <exclude name="redflag-corpus/src/main/**"/>
        <exclude name="*/src/test/java/programs/**"/>
        <exclude name="*/src/test/java/subject/**"/>
        <compilerarg line="-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC"/>
        <compilerarg line="-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
                           -J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
                           -J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
                           -J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED"/>
        <compilerarg line="--add-exports=java.base/jdk.internal.access=ALL-UNNAMED
                           --add-exports=java.base/jdk.internal.misc=ALL-UNNAMED
                           --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED
                           --add-exports=java.base/jdk.internal.reflect=ALL-UNNAMED
                           --add-exports=java.base/jdk.internal.vm=ALL-UNNAMED
                           --add-exports=java.base/jdk.internal.vm.annotation=ALL-UNNAMED"/>
        <compilerarg line="-Werror -proc:none -XDcompilePolicy=simple --should-stop=ifError=FLOW"/>
        <compilerarg value="-processorpath"/>
        <compilerarg pathref="maven.plugin.classpath"/>
        <compilerarg value="-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true @{checks}"/>
      </javac>
    </sequential>
  </macrodef>

  <target name="lint">
    <mkdir dir="${lint.output}"/>
    <check sources="src/main/java" checks="-Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR"/>
    <check sources="src/test/java" checks="-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF"/>
  </target>
</project>
