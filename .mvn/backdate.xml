<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The compiler plugin goes by file times. These targets keep it from compiling what has not changed. -->
<project xmlns:if="ant:if" xmlns:unless="ant:unless">
  <!-- For a shaded jar, which each build writes again: it gets the time at which its content last changed. -->
  <target name="jar">
    <property name="previous" value="${target}/maven-status/previous-jar"/>
    <condition property="unchanged">
      <filesmatch file1="${jar}" file2="${previous}"/>
    </condition>
    <copy if:set="unchanged" file="${previous}" tofile="${jar}" preservelastmodified="true" overwrite="true"/>
    <copy unless:set="unchanged" file="${jar}" tofile="${previous}" preservelastmodified="true" overwrite="true"/>
  </target>

  <!-- For a generator that writes every file again: each gets the time at which its text last changed. -->
  <target name="sources">
    <sync todir="${target}/previous-sources" overwrite="true">
      <fileset dir="${sources}">
        <different targetdir="${target}/previous-sources"/>
      </fileset>
      <preserveintarget>
        <present targetdir="${sources}"/>
      </preserveintarget>
    </sync>
    <touch>
      <fileset dir="${target}/previous-sources" includes="**/*.java"/>
      <globmapper from="*" to="${sources}/*"/>
    </touch>
  </target>
</project>
