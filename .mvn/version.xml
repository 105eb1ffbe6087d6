<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Writes the version and the commit to ${file}. It has no time or branch, so that builds stay reproducible. -->
<project default="write" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <target name="write">
    <dirname property="mvn" file="${ant.file}"/>
    <!-- "git archive" replaces this placeholder: see .gitattributes -->
    <property name="exported" value="$Format:%H$"/>
    <!-- Sources that are unpacked inside another project must not get that one's commit. -->
    <available property="repository" file="${mvn}/../.git"/>
    <exec if:set="repository" executable="git" dir="${mvn}/.." failifexecutionfails="false" outputproperty="described"
          logError="true">
      <arg line="describe --always --abbrev=12 --exclude=* --dirty"/>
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
    <echo unless:set="current" file="${file}" message="${version} (commit ${commit})"/>
  </target>
</project>
