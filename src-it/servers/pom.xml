<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.backstop</groupId>
    <artifactId>backstop</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>backstop-servers-it</artifactId>
  <packaging>jar</packaging>
  <name>Backstop :: Tests on application servers</name>
  <description>One contract on servers in processes of their own: mvn -Pservers -pl src-it/servers -am. The main
    sources are the beans, orders.jar, the same file on every server.</description>

  <properties>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- password hashing is many times slower without the optimizing compiler -->
    <test.jvm>${test.jvm.hot-loops}</test.jvm>
    <!-- the profile skips the tests of the other modules only -->
    <maven.test.skip>false</maven.test.skip>
    <excludedGroups/>
    <archives.directory>${project.build.directory}/archives</archives.directory>
    <servers.directory>${project.build.directory}/servers</servers.directory>
    <wildfly-javax.version>26.1.3.Final</wildfly-javax.version>
    <h2.version>2.3.232</h2.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-queue-manager</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-migration</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.ibm.mq</groupId>
      <artifactId>com.ibm.mq.jakarta.client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- so that the archive is built before -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-rar-overlay</artifactId>
      <type>rar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- the console, with its timer -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-ear</artifactId>
      <version>${project.version}</version>
      <type>ear</type>
      <classifier>no-rar</classifier>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>fish.payara.extras</groupId>
      <artifactId>payara-embedded-all</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- the order example and its database -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-example-orders</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <version>${h2.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <version>42.7.13</version>
      <scope>test</scope>
    </dependency>
    <!-- applications for the javax edition -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-javax-edition</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-ejb-module</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- a javax application and its converter -->
    <dependency>
      <groupId>javax.jms</groupId>
      <artifactId>javax.jms-api</artifactId>
      <version>2.0.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>javax.ejb</groupId>
      <artifactId>javax.ejb-api</artifactId>
      <version>3.2.2</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.tomcat</groupId>
      <artifactId>jakartaee-migration</artifactId>
      <version>1.0.9</version>
      <scope>test</scope>
    </dependency>
    <!-- builds the archives of the other providers -->
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-rar-builder</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- the brokers of the other providers, outside the server -->
    <dependency>
      <groupId>org.apache.activemq</groupId>
      <artifactId>activemq-broker</artifactId>
      <version>${activemq.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.artemis</groupId>
      <artifactId>artemis-jakarta-server</artifactId>
      <version>${artemis-journal.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.artemis</groupId>
      <artifactId>artemis-jakarta-ra</artifactId>
      <version>${artemis-journal.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-jms</artifactId>
      <version>${spring.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-context</artifactId>
      <version>${spring.version}</version>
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
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.backstop</groupId>
      <artifactId>backstop-distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>orders</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Payara's jar brings annotation processors of its own -->
          <proc>none</proc>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>announcement</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <echo level="warning">The first run downloads application servers: WildFly ${wildfly.version} (260 MB),
                  WildFly ${wildfly-javax.version} (210 MB),
Open Liberty ${openliberty.version} (340 MB), Payara ${payara.version} (170 MB), Payara Micro
${payara-micro.version} (100 MB), Payara embedded ${payara-embedded.version} (140 MB).
They are unpacked below ${servers.directory} and run on free ports of the loopback address.</echo>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>archives</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- zip compares the times of entries, which are all the same -->
                <delete file="${archives.directory}/next-client/backstop.rar"/>
                <delete file="${archives.directory}/providers/artemis.rar"/>
                <!-- the same adapter with the other version of IBM's client -->
                <zip compress="false" destfile="${archives.directory}/next-client/backstop.rar">
                  <zipfileset src="${archives.directory}/backstop.rar" excludes="com.ibm.mq.jakarta.client-*.jar"/>
                  <fileset dir="${archives.directory}/next-client" includes="com.ibm.mq.jakarta.client-*.jar"/>
                </zip>
                <!-- Artemis has an adapter, and no archive of it -->
                <zip compress="false" destfile="${archives.directory}/providers/artemis.rar">
                  <fileset dir="${archives.directory}/artemis" includes="*.jar"/>
                  <fileset dir="${project.basedir}/src/test/resources/artemis" includes="META-INF/ra.xml"/>
                </zip>
                <java classname="io.github.backstop.ra.builder.OverlayBuild" classpathref="maven.test.classpath"
                      fork="true" failonerror="true">
                  <arg value="${archives.directory}/providers/activemq.rar"/>
                  <arg value="${archives.directory}/backstop.rar"/>
                  <arg value="${archives.directory}/activemq.rar"/>
                </java>
                <java classname="io.github.backstop.ra.builder.OverlayBuild" classpathref="maven.test.classpath"
                      fork="true" failonerror="true">
                  <arg value="${archives.directory}/providers/artemis.rar"/>
                  <arg value="${archives.directory}/backstop.rar"/>
                  <arg value="${archives.directory}/artemis.rar"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>servers</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <markersDirectory>${servers.directory}/markers</markersDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.wildfly</groupId>
                  <artifactId>wildfly-dist</artifactId>
                  <version>${wildfly.version}</version>
                  <type>zip</type>
                  <outputDirectory>${servers.directory}</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^wildfly-[^/\\]*</pattern>
                      <replacement>wildfly</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.wildfly</groupId>
                  <artifactId>wildfly-dist</artifactId>
                  <version>${wildfly-javax.version}</version>
                  <type>zip</type>
                  <outputDirectory>${servers.directory}</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^wildfly-[^/\\]*</pattern>
                      <replacement>wildfly-javax</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>io.openliberty</groupId>
                  <artifactId>openliberty-runtime</artifactId>
                  <version>${openliberty.version}</version>
                  <type>zip</type>
                  <outputDirectory>${servers.directory}</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^wlp(?=[/\\]|$)</pattern>
                      <replacement>liberty</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>fish.payara.distributions</groupId>
                  <artifactId>payara</artifactId>
                  <version>${payara.version}</version>
                  <type>zip</type>
                  <outputDirectory>${servers.directory}</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^payara6(?=[/\\]|$)</pattern>
                      <replacement>payara</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>payara-micro</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${servers.directory}</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>fish.payara.extras</groupId>
                  <artifactId>payara-micro</artifactId>
                  <version>${payara-micro.version}</version>
                  <destFileName>payara-micro.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>fish.payara.extras</groupId>
                  <artifactId>payara-embedded-all</artifactId>
                  <version>${payara-embedded.version}</version>
                  <destFileName>payara-embedded.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${archives.directory}</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-rar-overlay</artifactId>
                  <version>${project.version}</version>
                  <type>rar</type>
                  <destFileName>backstop.rar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-ear</artifactId>
                  <version>${project.version}</version>
                  <type>ear</type>
                  <classifier>no-rar</classifier>
                  <destFileName>backstop-no-rar.ear</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-example-orders</artifactId>
                  <version>${project.version}</version>
                  <destFileName>order-service.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>com.h2database</groupId>
                  <artifactId>h2</artifactId>
                  <version>${h2.version}</version>
                  <destFileName>h2.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.github.backstop</groupId>
                  <artifactId>backstop-console</artifactId>
                  <version>${project.version}</version>
                  <type>war</type>
                  <destFileName>backstop-console.war</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>com.ibm.mq</groupId>
                  <artifactId>com.ibm.mq.jakarta.client</artifactId>
                  <version>${ibm-mq-client.next.version}</version>
                  <outputDirectory>${archives.directory}/next-client</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.activemq</groupId>
                  <artifactId>activemq-rar</artifactId>
                  <version>${activemq.version}</version>
                  <type>rar</type>
                  <outputDirectory>${archives.directory}/providers</outputDirectory>
                  <destFileName>activemq.rar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.activemq</groupId>
                  <artifactId>activemq-rar</artifactId>
                  <version>5.18.3</version>
                  <type>rar</type>
                  <outputDirectory>${archives.directory}/providers</outputDirectory>
                  <destFileName>activemq-javax.rar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>javax</groupId>
                  <artifactId>javaee-api</artifactId>
                  <version>7.0</version>
                  <destFileName>javaee-api-7.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>artemis</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${archives.directory}/artemis</outputDirectory>
              <includeGroupIds>org.apache.artemis,io.netty,org.jctools,org.jgroups,org.slf4j,org.apache.commons,commons-beanutils,commons-collections,commons-logging</includeGroupIds>
              <excludeArtifactIds>artemis-jakarta-server,artemis-server,slf4j-jdk14</excludeArtifactIds>
            </configuration>
          </execution>
        </executions>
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
          <!-- one JVM starts all the servers in turn -->
          <forkedProcessTimeoutInSeconds>3600</forkedProcessTimeoutInSeconds>
          <!-- the beans are in the servers only -->
          <classesDirectory>${project.build.directory}/beans-come-from-archives-only</classesDirectory>
          <classpathDependencyExcludes>
            <!-- in a process of its own only -->
            <classpathDependencyExclude>fish.payara.extras:payara-embedded-all</classpathDependencyExclude>
            <classpathDependencyExclude>io.github.backstop:backstop-ear</classpathDependencyExclude>
          </classpathDependencyExcludes>
          <systemPropertyVariables>
            <servers.target>${project.build.directory}</servers.target>
            <servers.version>${project.version}</servers.version>
            <servers.client>${ibm-mq-client.version}</servers.client>
            <servers.next.client>${ibm-mq-client.next.version}</servers.next.client>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
