<?xml version="1.0" encoding="UTF-8"?>
<!--
  Writes the arguments that compile the new source files of one module a second time, with Error
  Prone, against the classes that Maven has built. The compiler plugin cannot read a list of files to
  leave out; Ant can.
-->
<project name="lint" default="lint">
  <macrodef name="arguments">
    <attribute name="kind"/>
    <attribute name="checks"/>
    <sequential>
      <pathconvert property="@{kind}.files" dirsep="/" pathsep="${line.separator}" setonempty="false">
        <fileset dir="${lint.root}" excludesfile="${lint.root}/.ci/lint-exempt.txt">
          <include name="${module.path}/src/@{kind}/java/**/*.java"/>
          <!-- Programs that race on purpose. -->
          <exclude name="testing/corpus/src/main/**"/>
          <exclude name="**/src/test/java/programs/**"/>
          <exclude name="**/src/test/java/subject/**"/>
        </fileset>
        <map from="${lint.root}/" to=""/>
      </pathconvert>
      <echo xmlns:if="ant:if" if:set="@{kind}.files" file="${lint.output}/@{kind}.args">
        -d "${lint.output}/@{kind}" -classpath "${class.path}" -sourcepath ""
        -source 17 -target 17 -Xlint:-options -encoding UTF-8 -Werror -proc:none -XDcompilePolicy=simple --should-stop=ifError=FLOW
        --add-exports=java.base/jdk.internal.access=ALL-UNNAMED
        --add-exports=java.base/jdk.internal.misc=ALL-UNNAMED
        --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED
        --add-exports=java.base/jdk.internal.reflect=ALL-UNNAMED
        --add-exports=java.base/jdk.internal.vm=ALL-UNNAMED
        --add-exports=java.base/jdk.internal.vm.annotation=ALL-UNNAMED
        -processorpath "${checkers.path}"
        "-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true @{checks}"
        ${@{kind}.files}
      </echo>
    </sequential>
  </macrodef>

  <target name="lint">
    <property name="module.path" location="${lint.module}" basedir="${lint.root}" relative="true"/>
    <pathconvert property="class.path" refid="maven.test.classpath" dirsep="/"/>
    <pathconvert property="checkers.path" refid="maven.plugin.classpath" dirsep="/"/>
    <arguments kind="main" checks="-Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR"/>
    <arguments kind="test" checks="-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF"/>
    <echo file="${lint.output}/checkers.path" message="${checkers.path}"/>
  </target>
</project>
