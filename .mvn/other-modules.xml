<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.backstop</groupId>
    <artifactId>backstop</artifactId>
    <version>0.6.0</version>
  </parent>

  <artifactId>backstop-other-modules</artifactId>
  <packaging>pom</packaging>
  <name>Backstop :: Modules that the demo does not need</name>

  <modules>
    <module>../libraries/bom</module>
    <module>../src-it/javax-client</module>
    <module>../libraries/jdbc</module>
    <module>../libraries/postgresql</module>
    <module>../spring/spring-boot-starter</module>
    <module>../tools/migration</module>
    <module>../tools/rar-builder</module>
    <module>../spring/spring-boot-fleet</module>
    <module>../ear</module>
    <module>../tools/command</module>
    <module>../examples/sample-bean</module>
    <module>../examples/orders</module>
    <module>../tools/javax-edition</module>
    <module>../tools/distribution</module>
    <module>../examples/demo</module>
    <module>../bench</module>
    <module>../src-it/acceptance</module>
    <module>../src-it/fuzz</module>
    <module>../src-it/arquillian</module>
  </modules>
</project>
