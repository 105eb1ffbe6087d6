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

  <artifactId>backstop-wire-it</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: On the wire</name>
  <description>Tests only: what goes between IBM's client and the queue manager, decoded by Wireshark. Only with -Pwire: it
    needs tshark.</description>

  <properties>
    <maven.compiler.release>${java.current}</maven.compiler.release>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- the profile leaves the tests of all other modules out -->
    <maven.test.skip>false</maven.test.skip>
    <excludedGroups/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-queue-manager</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-reports</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.ibm.mq</groupId>
      <artifactId>com.ibm.mq.jakarta.client</artifactId>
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
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <systemPropertyVariables>
            <it.target>${project.build.directory}</it.target>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
