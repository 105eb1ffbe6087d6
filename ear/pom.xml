<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.backstop</groupId>
    <artifactId>backstop</artifactId>
    <version>0.15.0</version>
  </parent>

  <artifactId>backstop-ear</artifactId>
  <packaging>ear</packaging>
  <name>Backstop :: EAR</name>
  <description>Two layouts: backstop.ear holds everything, the resource adapter too (its name for MDBs in the same EAR is
    backstop#backstop); backstop-no-rar.ear is for administrators who deploy backstop.rar on its own.</description>

  <dependencies>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-rar-overlay</artifactId>
      <type>rar</type>
      <exclusions>
        <!-- what the adapter needs travels inside it, not in the EAR's lib -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-console</artifactId>
      <type>war</type>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-ejb-module</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>backstop</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <displayName>Backstop</displayName>
          <applicationName>backstop</applicationName>
          <defaultLibBundleDir>lib</defaultLibBundleDir>
          <skinnyWars>false</skinnyWars>
          <modules>
            <rarModule>
              <groupId>io.github.backstop</groupId>
              <artifactId>backstop-rar-overlay</artifactId>
              <bundleFileName>backstop.rar</bundleFileName>
            </rarModule>
            <webModule>
              <groupId>io.github.backstop</groupId>
              <artifactId>backstop-console</artifactId>
              <bundleFileName>backstop-console.war</bundleFileName>
              <contextRoot>/backstop</contextRoot>
            </webModule>
            <jarModule>
              <groupId>io.github.backstop</groupId>
              <artifactId>backstop-ejb-module</artifactId>
              <bundleFileName>backstop-ejb-module.jar</bundleFileName>
            </jarModule>
          </modules>
        </configuration>
        <executions>
          <execution>
            <id>no-rar</id>
            <goals>
              <goal>generate-application-xml</goal>
              <goal>ear</goal>
            </goals>
            <configuration>
              <classifier>no-rar</classifier>
              <!-- backstop is the name of the adapter that is deployed on its own -->
              <applicationName>backstop-no-rar</applicationName>
              <workDirectory>${project.build.directory}/no-rar</workDirectory>
              <generatedDescriptorLocation>${project.build.directory}/no-rar-descriptor</generatedDescriptorLocation>
              <modules>
                <rarModule>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-rar-overlay</artifactId>
                  <excluded>true</excluded>
                </rarModule>
                <webModule>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-console</artifactId>
                  <bundleFileName>backstop-console.war</bundleFileName>
                  <contextRoot>/backstop</contextRoot>
                </webModule>
                <jarModule>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-ejb-module</artifactId>
                  <bundleFileName>backstop-ejb-module.jar</bundleFileName>
                </jarModule>
              </modules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The EAR plugin keeps this file's mode, so the builder's umask would change the checksum. -->
          <execution>
            <id>descriptor-mode</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <chmod dir="${project.build.directory}" includes="**/application.xml" perm="644"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
