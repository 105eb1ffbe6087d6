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

  <artifactId>backstop-reports</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: Reports for applications</name>
  <description>Tells from reports what became of a message. IBM's client, which its user brings, is needed where reports
    are read from and put on queues.</description>

  <properties>
    <!-- Random journeys of messages that the tracker has to tell the truth about: 10000 take some seconds. -->
    <journeys>10000</journeys>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-mq-formats</artifactId>
    </dependency>
    <dependency>
      <groupId>com.ibm.mq</groupId>
      <artifactId>com.ibm.mq.jakarta.client</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-queue-manager-junit5</artifactId>
      <version>${project.version}</version>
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
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- What the IBM client writes about itself stays below target. -->
          <workingDirectory>${project.build.directory}</workingDirectory>
          <systemPropertyVariables>
            <journeys>${journeys}</journeys>
            <com.ibm.msg.client.commonservices.log.outputName>${project.build.directory}/mqjms.log</com.ibm.msg.client.commonservices.log.outputName>
            <com.ibm.msg.client.commonservices.ffst.outputName>${project.build.directory}/FFDC</com.ibm.msg.client.commonservices.ffst.outputName>
            <com.ibm.msg.client.commonservices.trace.outputName>${project.build.directory}/mqjms_%PID%.trc</com.ibm.msg.client.commonservices.trace.outputName>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <!-- Tests tagged "client" run once with each version of the IBM client; all others run with the first. -->
          <execution>
            <id>default-test</id>
            <configuration>
              <systemPropertyVariables>
                <backstop.client.version>${ibm-mq-client.version}</backstop.client.version>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <id>next-client</id>
            <phase>${next-client.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>client</groups>
              <reportNameSuffix>client-${ibm-mq-client.next.version}</reportNameSuffix>
              <classpathDependencyExcludes>
                <classpathDependencyExclude>com.ibm.mq:com.ibm.mq.jakarta.client</classpathDependencyExclude>
              </classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <additionalClasspathDependency>
                  <groupId>com.ibm.mq</groupId>
                  <artifactId>com.ibm.mq.jakarta.client</artifactId>
                  <version>${ibm-mq-client.next.version}</version>
                  <exclusions>
                    <exclusion>
                      <groupId>*</groupId>
                      <artifactId>*</artifactId>
                    </exclusion>
                  </exclusions>
                </additionalClasspathDependency>
              </additionalClasspathDependencies>
              <systemPropertyVariables>
                <backstop.client.version>${ibm-mq-client.next.version}</backstop.client.version>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
