<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.backstop</groupId>
  <artifactId>backstop-checks</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <description>The versions of the checking tools. Each has a profile, because their dependencies conflict.</description>

  <profiles>
    <profile>
      <id>checkstyle</id>
      <dependencies>
        <dependency>
          <groupId>com.puppycrawl.tools</groupId>
          <artifactId>checkstyle</artifactId>
          <version>14.6.0</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>error-prone</id>
      <dependencies>
        <dependency>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_core</artifactId>
          <version>2.54.0</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>japicmp</id>
      <dependencies>
        <dependency>
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp</artifactId>
          <version>1.1.0</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
