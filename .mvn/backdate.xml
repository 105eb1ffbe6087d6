<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The compiler plugin goes by file times. These targets keep it from compiling what has not changed. -->
<project xmlns:if="ant:if" xmlns:unless="ant:unless">
  <!-- A module is compiled if a jar that it uses is newer than the build's start, as a stamped or shaded one would be.
       With the time of that start, the jar is still newer than the copies and archives of earlier builds. -->
  <target name="jars">
    <uptodate property="unchanged" targetfile="${target}/maven-status/packaged">
      <srcfiles dir="${target}" includes="classes/**/*.class"/>
    </uptodate>
    <touch if:set="unchanged" datetime="${start}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
      <fileset dir="${target}" includes="*.jar"/>
    </touch>
    <touch unless:set="unchanged" file="${target}/maven-status/packaged" mkdirs="true" verbose="false"/>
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
