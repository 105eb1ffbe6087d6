<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.backstop</groupId>
    <artifactId>backstop</artifactId>
    <version>0.15.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>backstop-description</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: Description</name>
  <description>Reads backstop.yaml, writes each server's own files from it, converts applications, and installs all that on a
    server.</description>

  <properties>
    <!-- The commands and the file are its API. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-listener-port</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-mq-formats</artifactId>
    </dependency>
    <!-- the adapter validates a description, outside a server -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-rar-overlay</artifactId>
    </dependency>
    <dependency>
      <groupId>com.ibm.mq</groupId>
      <artifactId>com.ibm.mq.jakarta.client</artifactId>
      <exclusions>
        <!-- older than the platform's, which it would hide -->
        <exclusion>
          <groupId>jakarta.jms</groupId>
          <artifactId>jakarta.jms-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
      <scope>compile</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <version>3.2</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- converts javax to jakarta; we also use the BCEL, Commons Compress and Commons IO that it brings -->
    <dependency>
      <groupId>org.apache.tomcat</groupId>
      <artifactId>jakartaee-migration</artifactId>
      <version>1.0.9</version>
    </dependency>
    <dependency>
      <groupId>org.json</groupId>
      <artifactId>json</artifactId>
    </dependency>
    <!-- the tests give what is written to the adapter's validation -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-rar-overlay</artifactId>
      <version>${project.version}</version>
      <type>${test-fixtures.type}</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-queue-manager</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
