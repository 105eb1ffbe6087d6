<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The compiler plugin goes by file times. This keeps it from compiling what has not changed. -->
<project>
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
