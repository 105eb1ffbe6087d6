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

  <artifactId>backstop-fuzz</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: Fuzzing</name>
  <description>Tests only: whatever reads what others wrote is fed with what nobody would write. A module of its own,
    because the fuzzer changes the classes of the JVM it runs in.</description>

  <properties>
    <maven.compiler.release>${java.current}</maven.compiler.release>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- For each target, which takes about six seconds more to start: all of them together less than a minute. -->
    <fuzz.duration>2s</fuzz.duration>
    <!-- Targets at the same time. -->
    <fuzz.forks>2</fuzz.forks>
    <!-- A JVM that lives for seconds is done before the better compiler is; empty for a long run. -->
    <fuzz.compiler>-XX:TieredStopAtLevel=1</fuzz.compiler>
    <!-- 1 = each input that is kept is told. -->
    <fuzz.verbosity>0</fuzz.verbosity>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-queue-manager</artifactId>
      <version>${project.version}</version>
      <classifier>unshaded</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <version>${jazzer.version}</version>
      <scope>test</scope>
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
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>../../queue-manager/src/test/resources</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- A JVM fuzzes one target. -->
          <forkCount>${fuzz.forks}</forkCount>
          <reuseForks>false</reuseForks>
          <argLine>-Xmx512m -XX:+UseSerialGC ${fuzz.compiler} -XX:-OmitStackTraceInFastThrow
            -Djava.io.tmpdir="${project.build.directory}"</argLine>
          <includes>
            <include>**/*FuzzTest.java</include>
          </includes>
          <environmentVariables>
            <JAZZER_FUZZ>1</JAZZER_FUZZ>
          </environmentVariables>
          <systemPropertyVariables>
            <jazzer.max_duration>${fuzz.duration}</jazzer.max_duration>
            <!-- What it finds, and the inputs that it builds on. -->
            <jazzer.internal.basedir>${project.build.directory}/fuzzing</jazzer.internal.basedir>
            <jazzer.instrument>io.github.backstop.**</jazzer.instrument>
            <jazzer.internal.arg.0>fuzz</jazzer.internal.arg.0>
            <!-- Seconds: an input that takes longer is a finding. -->
            <jazzer.internal.arg.1>-timeout=30</jazzer.internal.arg.1>
            <jazzer.internal.arg.2>-verbosity=${fuzz.verbosity}</jazzer.internal.arg.2>
            <jazzer.internal.arg.3>-print_final_stats=1</jazzer.internal.arg.3>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
