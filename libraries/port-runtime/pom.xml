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

  <artifactId>backstop-port-runtime</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: Running port</name>

  <dependencies>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-listener-port</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-test-support</artifactId>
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
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${test.forks}</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Mutation tests of the code that decides about failed messages; see CONTRIBUTING.md. -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>test-compile</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <crossModule>true</crossModule>
              <targetClasses>
                <class>io.github.backstop.port.verdict.*</class>
                <class>io.github.backstop.runtime.retry.*</class>
                <class>io.github.backstop.runtime.strategy.*</class>
                <class>io.github.backstop.runtime.Judgement</class>
                <class>io.github.backstop.runtime.Pause</class>
                <class>io.github.backstop.runtime.PortOutages</class>
              </targetClasses>
              <targetTests>
                <class>io.github.backstop.runtime.*Test</class>
              </targetTests>
              <!-- These are long tests, which every surviving mutant would have to pass. -->
              <excludedGroups>deep</excludedGroups>
              <excludedTestClasses>
                <class>*.SimulationTest</class>
                <class>*.FlowTest</class>
                <class>*.GeneratedFlowTest</class>
                <class>*.StarvationTest</class>
                <class>*.OutageMixTest</class>
              </excludedTestClasses>
              <mutationThreshold>90</mutationThreshold>
              <threads>2</threads>
              <!-- Each simulated failure would spend most of its time on JUnit's stack frames. -->
              <jvmArgs>
                <arg>-XX:MaxJavaStackTraceDepth=12</arg>
              </jvmArgs>
              <outputFormats>HTML,CSV</outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
