<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.backstop</groupId>
    <artifactId>backstop</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>backstop-migration</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: Migration</name>
  <description>Reads the configuration of a WebSphere cell and writes what gives the same listener ports on Payara, WildFly
    and Liberty. Needs nothing but Java.</description>

  <dependencies>
    <!-- the tests compare the names that are written with those that the adapter has -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-rar-overlay</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-listener-port</artifactId>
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

  <build>
    <finalName>backstop-migration</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.github.backstop.migration.Main</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
