<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Writes the version and the commit to ${file}. It has no time or branch, so that builds stay reproducible. -->
<project default="write">
  <target name="write">
    <dirname property="mvn" file="${ant.file}"/>
    <!-- "git archive" replaces this placeholder: see .gitattributes -->
    <property name="exported" value="$Format:%H$"/>
    <!-- An explicit repository, or sources unpacked inside another project would get that one's commit. -->
    <exec executable="git" dir="${mvn}/.." failifexecutionfails="false" outputproperty="described"
          errorproperty="no-repository">
      <arg line="--git-dir=.git describe --always --abbrev=12 --exclude=* --dirty"/>
    </exec>
    <loadresource property="commit">
      <string value="${exported} ${described} unknown"/>
      <filterchain>
        <replaceregex pattern=".*?(?:(\p{XDigit}{12})\p{XDigit}*(-dirty)?|(unknown)).*" replace="\1\2\3"/>
      </filterchain>
    </loadresource>
    <!-- A file that is written again would make every dependent module compile again. -->
    <condition property="current">
      <resourcesmatch>
        <file file="${file}"/>
        <string value="${version} (commit ${commit})"/>
      </resourcesmatch>
    </condition>
    <echo xmlns:unless="ant:unless" unless:set="current" file="${file}" message="${version} (commit ${commit})"/>
  </target>
</project>
